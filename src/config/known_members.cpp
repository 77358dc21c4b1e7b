#include "config/known_members.hpp"

#include "base/wall_now.hpp"
#include "codec/document_values.hpp"
#include "codec/fields.hpp"
#include "codec/gone_members.hpp"
#include "codec/source_name.hpp"
#include "config/cache_files.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace patroni::config {
namespace {

using codec::list_field;
using codec::or_null;
using codec::text_field;

constexpr const char* k_synchronous_mode = "synchronous_mode";

/// The file has the whole name, so a collision is detected.
std::string file_name_of(std::string_view name) {
    return codec::name_hash(name) + ".json";
}

/// False for a fixed list of members, for members that are only reachable through the source, and
/// for a selection of its clusters.
bool is_kept(const Seeds& source) {
    return source.kind != Seeds::Kind::members && !source.kubernetes.through_api_server &&
           source.kubernetes.selector.empty();
}

/// Returns the leader that the member itself reports; may be empty. `GET /cluster` reports every
/// member without the lock as a replica.
std::string leader_of(const ClusterStatus& cluster, const MemberHealth& member) {
    if (member.role == Role::gone || member.role_source == FactSource::cluster) {
        return {};
    }
    return parse_role(member.role_reported) == Role::primary ? member.name
                                                             : cluster.lock_holder.value_or("");
}

void add_members(std::vector<DiscoveredMember>& members, const Topology& cluster) {
    const TopologyMember* holder = cluster.lock_holder();
    const std::string leader = holder != nullptr ? holder->name : "";
    for (const TopologyMember& member : cluster.members) {
        if (member.role != Role::gone) {
            members.push_back({.name = member.name,
                               .scope = cluster.scope,
                               .api = member.api,
                               .postgres = member.postgres,
                               .registrator = {},
                               .led_by = member.role == Role::primary ? member.name : leader});
        }
    }
}

/// Returns nullopt if the file is unusable.
std::optional<Value> read(const std::filesystem::path& file, const std::string& source) {
    Value document = read_cache_file(file);
    if (text_field(document, "source") != source) {
        return std::nullopt;
    }
    return document;
}

/// Files of the first releases have no "clusters". They are read if their name can only mean this
/// source.
std::optional<Value> read_first_release(const std::filesystem::path& cache_directory,
                                        const Seeds& source) {
    const std::string name = codec::short_source_name(source);
    auto document = source.kubernetes.path.empty()
                        ? read(cache_directory / file_name_of(name), name)
                        : std::nullopt;
    return document && document->find("clusters") == nullptr ? std::move(document) : std::nullopt;
}

Discovery known_of(const Value& document) {
    Discovery known;
    const auto found_at = Timestamp::parse(text_field(document, "found_at"));
    if (!found_at || !found_at->time) {
        return known;
    }
    // A wrong clock must not keep members for years.
    const auto now = wall_now();
    known.found_at = std::min(*found_at->time, now);
    for (const Value& row : list_field(document, "members")) {
        DiscoveredMember member = member_of(row);
        if (member.seen_at) {
            member.seen_at = std::min(*member.seen_at, now);
        }
        if (member.api || member.is_forgotten) {
            known.members.push_back(std::move(member));
        }
    }
    for (const Value& cluster : list_field(document, "clusters")) {
        known.configs[text_field(cluster, "scope")] = cluster;
    }
    for (const Value& due : list_field(document, "promotions_due")) {
        if (const auto since = codec::timestamp_field(due, "since"); since && since->time) {
            known.promotions_due[text_field(due, "scope")] = *since->time;
        }
    }
    known.store.id = text_field(document, "store_id");
    for (const Value& node : list_field(document, "store_nodes")) {
        const std::string* url = node.if_string();
        if (auto origin = parse_origin(url != nullptr ? *url : "", 2379)) {
            known.store.nodes.push_back(*std::move(origin));
        }
    }
    return known;
}

Value document_of(const std::string& source, const Discovery& known) {
    Value rows = Value::array();
    std::set<std::string> scopes;
    for (const DiscoveredMember& member : known.members) {
        rows.push_back(row_of(member));
        scopes.insert(member.scope.value_or(""));
    }
    Value clusters = Value::array();
    for (const auto& [scope, config] : known.configs) {
        // Other settings are not needed, and can be secret.
        const Value* mode = config.find(k_synchronous_mode);
        if (mode != nullptr && scopes.contains(scope)) {
            clusters.push_back(Value::object({{"scope", scope}, {k_synchronous_mode, *mode}}));
        }
    }
    Value nodes = Value::array();
    for (const Origin& node : known.store.nodes) {
        nodes.push_back(node.text());
    }
    Value due = Value::array();
    for (const auto& [scope, since] : known.promotions_due) {
        due.push_back(Value::object({{"scope", scope}, {"since", to_iso(since)}}));
    }
    return Value::object({{"source", source},
                          {"found_at", to_iso(known.found_at)},
                          {"members", std::move(rows)},
                          {"clusters", std::move(clusters)},
                          {"promotions_due", std::move(due)},
                          {"store_id", known.store.id},
                          {"store_nodes", std::move(nodes)}});
}

void save(const Seeds& source, const Discovery& known, const Environment& environment) {
    const auto where = cache_directory(environment);
    if (!where || !is_kept(source)) {
        return;
    }
    if (read_first_release(*where, source)) {
        std::error_code failed;
        std::filesystem::remove(*where / file_name_of(codec::short_source_name(source)), failed);
    }
    const std::string name = codec::source_name(source);
    write_cache_file(*where / file_name_of(name), document_of(name, known));
}

/// True if the last report does not list the member.
bool is_missing(const DiscoveredMember& member, const StatusReport& report) {
    const auto cluster =
        std::ranges::find(report.clusters, member.scope.value_or(""), &ClusterStatus::scope);
    const MemberHealth* row =
        cluster == report.clusters.end() ? nullptr : cluster->find(*member.name);
    return row == nullptr || row->role == Role::gone || (report.is_remembered && !row->observed_at);
}

/// Several sources can have the same cluster.
void forget_everywhere(const std::vector<DiscoveredMember>& forgotten,
                       const Environment& environment) {
    std::error_code failed;
    const auto where = cache_directory(environment).value_or(std::filesystem::path());
    for (const auto& file : std::filesystem::directory_iterator(where, failed)) {
        Value document = read_cache_file(file.path());
        Value* members = document.find("members");
        if (members == nullptr || members->if_array() == nullptr) {
            continue;
        }
        bool is_changed = false;
        for (Value& row : *members->if_array()) {
            const DiscoveredMember known = member_of(row);
            if (!known.is_forgotten && std::ranges::any_of(forgotten, [&](const auto& one) {
                    return one.api && one.api == known.api && one.name == known.name &&
                           one.scope == known.scope;
                })) {
                row.set("forgotten", true);
                is_changed = true;
            }
        }
        if (is_changed) {
            write_cache_file(file.path(), document);
        }
    }
}

std::optional<std::string> if_any(std::string text) {
    return text.empty() ? std::nullopt : std::optional(std::move(text));
}

}  // namespace

DiscoveredMember member_of(const Value& row) {
    DiscoveredMember member;
    member.name = if_any(text_field(row, "name"));
    member.scope = if_any(text_field(row, "scope"));
    if (auto api = parse_origin(text_field(row, "api_url"), 8008)) {
        member.api = *std::move(api);
    }
    if (auto postgres = parse_host_port(text_field(row, "postgres"), 5432)) {
        member.postgres = *std::move(postgres);
    }
    if (const auto seen_at = Timestamp::parse(text_field(row, "seen_at"))) {
        member.seen_at = seen_at->time;
    }
    member.led_by = text_field(row, "led_by");
    if (const auto silent = Timestamp::parse(text_field(row, "silent_since"))) {
        member.silent_since = silent->time;
    }
    member.system_identifier = text_field(row, "system_identifier");
    member.is_forgotten = codec::flag_field(row, "forgotten");
    return member;
}

Value row_of(const DiscoveredMember& member) {
    Value row =
        Value::object({{"name", member.display_name()},
                       {"scope", member.scope.value_or("")},
                       {"api_url", or_null(member.api)},
                       {"postgres", member.postgres ? Value(member.postgres->text()) : Value()},
                       {"seen_at", or_null(member.seen_at)},
                       {"led_by", member.led_by},
                       {"silent_since", or_null(member.silent_since)},
                       {"system_identifier", member.system_identifier}});
    if (member.is_forgotten) {
        row.set("forgotten", true);
    }
    return row;
}

Discovery load_known_members(const Seeds& source, const Environment& environment) {
    const auto where = cache_directory(environment);
    if (!where || !is_kept(source)) {
        return {};
    }
    const std::string name = codec::source_name(source);
    auto document = read(*where / file_name_of(name), name);
    document = document ? std::move(document) : read_first_release(*where, source);
    if (document) {
        Discovery known = known_of(*document);
        if (source.kind == Seeds::Kind::registrator) {
            for (DiscoveredMember& member : known.members) {
                member.alias = member.display_name();
            }
        }
        return known;
    }
    if (source.scope.empty()) {
        return {};
    }
    // The members may be known from a run for all clusters of the source.
    Seeds all = source;
    all.scope.clear();
    Discovery known = load_known_members(all, environment);
    std::erase_if(known.members, [&](const DiscoveredMember& member) {
        return member.scope && member.scope != source.scope;
    });
    return known;
}

void save_known_members(const Seeds& source, const StatusReport& report,
                        const Environment& environment) {
    if (report.is_remembered) {
        return;
    }
    Discovery known = load_known_members(source, environment);
    if (codec::is_other_store(known.store, report.store)) {
        known = {};
    }
    std::vector<DiscoveredMember> members;
    for (const auto& cluster : report.clusters) {
        if (cluster.lock_source == FactSource::dcs) {
            known.configs[cluster.scope] =
                Value::object({{k_synchronous_mode, !cluster.sync               ? Value(false)
                                                    : cluster.sync->quorum_mode ? Value("quorum")
                                                                                : Value(true)}});
        }
        for (const auto& member : cluster.members) {
            // A member that is only known from this cache is not new.
            if (member.role != Role::gone ||
                (member.discovered.api && codec::is_key(member.named_in))) {
                members.push_back({.name = member.name,
                                   .scope = cluster.scope,
                                   .api = member.discovered.api,
                                   .postgres = member.postgres,
                                   .registrator = {},
                                   .led_by = leader_of(cluster, member),
                                   .silent_since = member.discovered.silent_since,
                                   .system_identifier = cluster.system_identifier.value_or("")});
            }
        }
    }
    known.remember(std::move(members), report.observed_at);
    known.promotions_due = codec::promotions_due(report);
    if (!report.store.nodes.empty() || known.store.id.empty()) {
        known.store = report.store;
    }
    save(source, known, environment);
}

void save_known_members(const Seeds& source,
                        std::span<const std::shared_ptr<const Topology>> clusters,
                        const Environment& environment) {
    std::vector<DiscoveredMember> members;
    std::set<std::string> scopes;
    for (const auto& cluster : clusters) {
        // Without the DCS the members may come from this cache.
        if (!cluster->store_lost && cluster->kind != Topology::Kind::unknown) {
            scopes.insert(cluster->scope);
            add_members(members, *cluster);
        }
    }
    if (members.empty()) {
        return;
    }
    Discovery known = load_known_members(source, environment);
    std::map<std::string, std::string> identifiers;
    for (const DiscoveredMember& member : known.members) {
        const std::string scope = member.scope.value_or("");
        if (!member.seen_at && !scopes.contains(scope)) {
            members.push_back(member);
        } else if (!member.seen_at) {
            identifiers[scope] = member.system_identifier;
        }
    }
    for (DiscoveredMember& member : members) {
        if (const auto found = identifiers.find(member.scope.value_or(""));
            found != identifiers.end()) {
            member.system_identifier = found->second;
        }
    }
    known.remember(std::move(members), wall_now());
    save(source, known, environment);
}

bool forget_member(std::string_view name, const std::optional<std::string>& scope,
                   const Seeds& source, const StatusReport& report,
                   const Environment& environment) {
    Discovery known = load_known_members(source, environment);
    std::vector<DiscoveredMember> forgotten;
    for (DiscoveredMember& member : known.members) {
        if (member.name == name && (!scope || member.scope == scope) &&
            is_missing(member, report)) {
            member.is_forgotten = true;
            forgotten.push_back(member);
        }
    }
    // A key such as that of a slot can name a member that was never in the cache.
    for (const ClusterStatus& cluster : report.clusters) {
        const MemberHealth* row = cluster.find(name);
        if (row != nullptr && row->role == Role::gone && (!scope || cluster.scope == *scope) &&
            std::ranges::count(forgotten, cluster.scope, &DiscoveredMember::scope) == 0) {
            forgotten.push_back(row->discovered);
            forgotten.back().is_forgotten = true;
            known.members.push_back(forgotten.back());
            known.found_at = report.observed_at;
        }
    }
    if (forgotten.empty()) {
        return false;
    }
    save(source, known, environment);
    forget_everywhere(forgotten, environment);
    return true;
}

}  // namespace patroni::config
