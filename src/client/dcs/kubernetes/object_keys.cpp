#include "dcs/kubernetes/object_keys.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/pod_text.hpp"
#include "codec/seeds_url.hpp"
#include "dcs/kubernetes/object_table.hpp"
#include "dcs/kubernetes/pod_route.hpp"
#include "dcs/kubernetes/pod_status.hpp"

#include <algorithm>
#include <array>

namespace patroni::dcs::kubernetes {
namespace {

using codec::ObjectFacts;

/// The value of a key in other DCSs.
enum class Form {
    text,     ///< The annotation itself.
    texts,    ///< A JSON object of texts.
    numbers,  ///< A JSON object of texts and numbers.
};

struct KeyPlace {
    std::string_view key;
    std::string_view object;  ///< The last part of its name.
    Form form;
    std::array<std::string_view, 4> annotations;  ///< Unused ones are empty.
};
constexpr std::string_view k_leader = "leader";
constexpr std::array k_places{
    KeyPlace{k_leader, k_leader, Form::text, {"leader"}},
    KeyPlace{
        "status", k_leader, Form::numbers, {"optime", "slots", "retain_slots", "current_site"}},
    KeyPlace{"failsafe", k_leader, Form::text, {"failsafe"}},
    KeyPlace{"config", "config", Form::text, {"config"}},
    KeyPlace{"initialize", "config", Form::text, {"initialize"}},
    KeyPlace{"history", "config", Form::text, {"history"}},
    KeyPlace{"failover", "failover", Form::texts, {"leader", "member", "scheduled_at", "site"}},
    KeyPlace{"sync", "sync", Form::numbers, {"leader", "sync_standby", "quorum"}},
};
constexpr std::string_view k_members = "members/";

const KeyPlace* find_place(std::string_view key) {
    const auto* const place = std::ranges::find(k_places, key, &KeyPlace::key);
    return place == k_places.end() ? nullptr : &*place;
}

/// "demo", or "demo-0" in a cluster of Citus.
std::string begin_of_names(const std::string& scope, const std::string& group) {
    return scope + (group.empty() ? "" : "-" + group);
}

/// With Endpoints the leader's object has the name of the cluster, so that the Service of that name
/// finds it.
std::string object_name(const std::string& begin, std::string_view object, const Access& access) {
    return access.layout().uses_endpoints && object == k_leader ? begin
                                                                : begin + "-" + std::string(object);
}

/// The value of a key; nullopt if the object does not have it.
std::optional<std::string> value_at(const KeyPlace& place, const Value& annotations) {
    if (place.form == Form::text) {
        return codec::string_field(annotations, place.annotations.front());
    }
    Value value = Value::object();
    for (const std::string_view name : place.annotations) {
        const std::string* text = codec::find_text(annotations, name);
        if (text == nullptr) {
            continue;
        }
        const bool is_json = place.form == Form::numbers && name != "leader" &&
                             name != "sync_standby" && name != "current_site";
        auto parsed = is_json ? codec::parse_json(*text) : Result<Value>(*text);
        value.set(name, parsed ? *std::move(parsed) : Value(*text));
    }
    // An object of its own without annotations, such as "failover", means that there is no request.
    const bool exists = !value.if_object()->empty() || place.object == place.key;
    return exists ? std::optional(codec::to_json(value)) : std::nullopt;
}

/// A pod without a status mostly belongs to a member that cannot start. With unknown labels it can
/// be the pod of a pooler; members belong to a StatefulSet.
std::optional<std::string> member_status(const Value& metadata, const Access& access) {
    auto status = codec::string_field(codec::object_field(metadata, "annotations"), "status");
    const bool is_member = !access.layout().labels.empty() ||
                           codec::find_text(codec::object_field(metadata, "labels"),
                                            "statefulset.kubernetes.io/pod-name") != nullptr;
    return status || !is_member ? status : std::optional<std::string>("{}");
}

struct Owner {
    std::string prefix;  ///< "/default/demo/".
    std::string begin;   ///< The beginning of its object names.
};
std::optional<Owner> owner_of(const Value& metadata, const Access& access) {
    const Value labels = codec::object_field(metadata, "labels");
    const std::string scope = codec::text_field(labels, access.layout().scope_label);
    const std::string group = codec::text_field(labels, k_group_label);
    if (scope.empty()) {
        return std::nullopt;
    }
    const std::string name_space = codec::text_field(metadata, "namespace");
    return Owner{access.prefix(name_space, scope) + (group.empty() ? "" : group + "/"),
                 begin_of_names(scope, group)};
}

/// True if a ConfigMap has more than metadata. If the API server has left that out, `managedFields`
/// lists it.
bool holds_data(const Value& object) {
    const auto has = [](const Value& fields, const char* data, const char* binary) {
        return fields.find(data) != nullptr || fields.find(binary) != nullptr;
    };
    const Value metadata = codec::object_field(object, "metadata");
    return has(object, "data", "binaryData") ||
           std::ranges::any_of(
               codec::list_field(metadata, "managedFields"), [&](const Value& manager) {
                   return has(codec::object_field(manager, "fieldsV1"), "f:data", "f:binaryData");
               });
}

std::map<std::string, std::string> labels_in(const Value& metadata) {
    const Value object = codec::object_field(metadata, "labels");
    std::map<std::string, std::string> labels;
    for (const auto& [label, value] : *object.if_object()) {
        labels.emplace(label, codec::text_field(object, label));
    }
    return labels;
}

std::chrono::seconds ttl_in(const Value& annotations) {
    const auto ttl = parse_integer<std::int64_t>(codec::text_field(annotations, "ttl"));
    return std::chrono::seconds(std::clamp<std::int64_t>(ttl.value_or(30), 1, 86'400));
}

/// A leader that releases its lock leaves the time of its last renewal.
std::shared_ptr<const ObjectFacts> lock_facts(const Value& annotations) {
    const auto renewed = codec::timestamp_field(annotations, "renewTime");
    return renewed && renewed->time ? std::make_shared<const ObjectFacts>(ObjectFacts{
                                          .lock_expires_at = *renewed->time + ttl_in(annotations),
                                          .lock_renewed_at = renewed->time})
                                    : nullptr;
}

/// Endpoints in which Patroni once kept its lock may be left over, unless a controller of
/// Kubernetes has written them since.
std::shared_ptr<const ObjectFacts> service_facts(const Value& object, const Value& metadata) {
    const Value annotations = codec::object_field(metadata, "annotations");
    const bool is_routed =
        annotations.find("renewTime") == nullptr ||
        annotations.find("endpoints.kubernetes.io/last-change-trigger-time") != nullptr ||
        labels_in(metadata).contains("endpoints.kubernetes.io/managed-by");
    ObjectFacts facts{.service_addresses = addresses_of(object)};
    if (is_routed) {
        facts.missing_labels.emplace();
    }
    return std::make_shared<const ObjectFacts>(std::move(facts));
}

}  // namespace

std::string cluster_path(const std::string& key) {
    return key.substr(0, key.size() - parse_key(key).name.size());
}

KeyPath parse_key(std::string_view key) {
    KeyPath path;
    const auto take = [&key] {
        key.remove_prefix(key.starts_with('/') ? 1 : 0);
        const std::string_view part = key.substr(0, key.find('/'));
        key.remove_prefix(part.size());
        return std::string(part);
    };
    path.name_space = take();
    path.scope = take();
    if (const auto at = path.scope.rfind('@');
        at != std::string::npos && is_namespace_list(path.name_space)) {
        path.name_space = path.scope.substr(at + 1);
        path.scope.resize(at);
    } else if (path.name_space == "*") {
        path.name_space.clear();
    }
    const std::string_view rest = key;
    if (const auto group = parse_integer<int>(take())) {
        path.group = group;
    } else {
        key = rest;
    }
    path.name = key.substr(key.starts_with('/') ? 1 : 0);
    return path;
}

ObjectPath object_of(const KeyPath& key, const Access& access) {
    if (key.name.starts_with(k_members)) {
        return {Kind::pods, key.name.substr(k_members.size())};
    }
    const KeyPlace* place = find_place(key.name);
    return {
        Kind::state,
        place == nullptr
            ? ""
            : object_name(begin_of_names(key.scope, key.group ? std::to_string(*key.group) : ""),
                          place->object, access)};
}

std::optional<Value> annotations_of(const KeyPath& key, const std::optional<std::string>& value) {
    Value annotations = Value::object();
    if (key.name.starts_with(k_members)) {
        annotations.set("status", value ? Value(*value) : Value());
        return annotations;
    }
    const KeyPlace* place = find_place(key.name);
    if (place == nullptr) {
        return std::nullopt;
    }
    if (place->form == Form::text) {
        annotations.set(place->annotations.front(), value ? Value(*value) : Value());
        return annotations;
    }
    const auto document = codec::parse_json(value.value_or("{}"));
    if (!document || document->if_object() == nullptr) {
        return std::nullopt;
    }
    for (const std::string_view name : place->annotations) {
        if (name.empty()) {
            continue;
        }
        const Value* field = document->find(name);
        annotations.set(name, field == nullptr || field->is_null() ? Value()
                              : field->if_string() != nullptr      ? *field
                                                                   : Value(codec::to_json(*field)));
    }
    return annotations;
}

ObjectKeys keys_of(const Value& object, Kind kind, const Access& access) {
    ObjectKeys keys;
    const Value metadata = codec::object_field(object, "metadata");
    const auto owner = owner_of(metadata, access);
    if (!owner) {
        return keys;
    }
    keys.path = owner->prefix;
    const auto add = [&](const std::string& key, std::optional<std::string> value) {
        if (value) {
            keys.entries.push_back({owner->prefix + key, *std::move(value), revision_of(object)});
        } else {
            keys.missing.push_back(owner->prefix + key);
        }
    };
    const std::string name = codec::text_field(metadata, "name");
    if (kind == Kind::pods) {
        add(std::string(k_members) + name, member_status(metadata, access));
        if (!keys.entries.empty()) {
            ObjectFacts facts{
                .pod = pod_of(object),
                .managed_by = manager_of(metadata),
                .labels = labels_in(metadata),
                .uid = codec::text_field(metadata, "uid"),
                .subdomain = codec::text_field(codec::object_field(object, "spec"), "subdomain")};
            const std::string name_space = codec::text_field(metadata, "namespace");
            facts.proxy = make_pod_route(access.routes(), {name_space, name, facts.pod->container,
                                                           codec::is_down(facts.pod)});
            keys.entries.front().object = std::make_shared<const ObjectFacts>(std::move(facts));
        }
        return keys;
    }
    const Value annotations = codec::object_field(metadata, "annotations");
    const auto is_present = [&](std::string_view annotation) {
        return codec::find_text(annotations, annotation) != nullptr;
    };
    for (const KeyPlace& place : k_places) {
        if (access.layout().has_state && name == object_name(owner->begin, place.object, access)) {
            keys.is_written = keys.is_written || std::ranges::any_of(place.annotations, is_present);
            add(std::string(place.key), value_at(place, annotations));
        }
    }
    const auto lock = lock_facts(annotations);
    for (Entry& entry : keys.entries) {
        entry.object = lock;
    }
    if (access.layout().uses_endpoints && name == owner->begin) {
        add(std::string(k_service), "");
        keys.entries.back().object = service_facts(object, metadata);
    }
    return keys;
}

void PatronisObjects::add(const Value& object, const ObjectKeys& keys, const Access& access) {
    auto& found = found_[keys.path];
    if ((keys.entries.empty() && keys.missing.empty()) || holds_data(object)) {
        return;
    }
    const Value metadata = codec::object_field(object, "metadata");
    const auto labels = labels_in(metadata);
    found.push_back({.name = codec::text_field(metadata, "name"),
                     .version = codec::text_field(metadata, "resourceVersion"),
                     .shown = access.name_of(object),
                     .labels = {labels.begin(), labels.end()},
                     .is_written = keys.is_written});
}

/// An object without annotations must have all labels that Patroni's other objects share, and no
/// label that none of them has. Other programs may have added labels.
std::map<std::string, std::vector<PatronisObjects::Found>> PatronisObjects::finish() {
    for (auto& [path, found] : found_) {
        std::optional<std::set<std::pair<std::string, std::string>>> common;
        std::set<std::pair<std::string, std::string>> all;
        for (const Found& one : found) {
            if (one.is_written) {
                all.insert(one.labels.begin(), one.labels.end());
                if (!common) {
                    common = one.labels;
                }
                std::erase_if(*common,
                              [&](const auto& label) { return !one.labels.contains(label); });
            }
        }
        std::erase_if(found, [&](const Found& one) {
            return common && !one.is_written &&
                   !(std::ranges::includes(all, one.labels) &&
                     std::ranges::includes(one.labels, *common));
        });
    }
    return std::exchange(found_, {});
}

std::uint64_t revision_of(const Value& object) {
    const Value metadata = codec::object_field(object, "metadata");
    return parse_integer<std::uint64_t>(codec::text_field(metadata, "resourceVersion")).value_or(0);
}

std::optional<Lease> lease_of(const Value& object, const Access& access) {
    const Value metadata = codec::object_field(object, "metadata");
    const Value annotations = codec::object_field(metadata, "annotations");
    const auto owner = owner_of(metadata, access);
    const std::string leader = codec::text_field(annotations, k_leader);
    if (!owner || leader.empty() || !access.layout().has_state ||
        codec::text_field(metadata, "name") != object_name(owner->begin, k_leader, access)) {
        return std::nullopt;
    }
    Lease lease{.key = owner->prefix + std::string(k_leader), .state = leader};
    for (const char* part : {"acquireTime", "renewTime", "transitions"}) {
        lease.state += " " + codec::text_field(annotations, part);
    }
    lease.ttl = ttl_in(annotations);
    if (const auto renewed = codec::timestamp_field(annotations, "renewTime")) {
        lease.renewed = renewed->time;
    }
    return lease;
}

}  // namespace patroni::dcs::kubernetes
