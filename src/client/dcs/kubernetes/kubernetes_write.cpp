#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

using WriteKind = StoreWrite::Kind;

std::optional<Value> wanted_annotations(const StoreWrite& write) {
    return annotations_of(parse_key(write.key),
                          write.kind == WriteKind::put ? std::optional(write.value) : std::nullopt);
}

}  // namespace

std::optional<Error> WriteKey::check(const StoreWrite& write) {
    if (write.kind == WriteKind::remove_prefix || wanted_annotations(write)) {
        return std::nullopt;
    }
    return Error{.kind = ErrorKind::unsupported,
                 .message = "Patroni does not have this key in Kubernetes: " + write.key};
}

WriteKey::WriteKey(StoreWrite write, const Access& access)
    : write_(std::move(write)),
      path_(parse_key(write_.key)),
      access_(access.found_for(path_.name_space, path_.scope).value_or(access)),
      object_(object_of(path_, access_)),
      annotations_(wanted_annotations(write_).value_or(Value())),
      labels_(Value::object({{access_.layout().scope_label, path_.scope}})) {
    for (const auto& [name, value] : access_.layout().labels) {
        labels_.set(name, value);
    }
    if (path_.group) {
        labels_.set(k_group_label, std::to_string(*path_.group));
    }
}

http_protocol::Request WriteKey::start() {
    // An object can exist without this key.
    return write_.expected == 0U ? read_object() : patch(write_.expected);
}

http_protocol::Request WriteKey::read_object() {
    step_ = Step::read;
    return access_.request("GET", path(object_.name), Access::Form::single);
}

Value WriteKey::document(std::optional<std::uint64_t> expected) const {
    Value metadata = Value::object({{"namespace", path_.name_space},
                                    {"name", object_.name},
                                    {"labels", labels_},
                                    {"annotations", annotations_}});
    if (expected) {
        metadata.set("resourceVersion", std::to_string(*expected));
    }
    return Value::object({{"metadata", std::move(metadata)}});
}

http_protocol::Request WriteKey::patch(std::optional<std::uint64_t> expected) {
    step_ = Step::patch;
    auto request = access_.request("PATCH", path(object_.name), Access::Form::single);
    request.headers.emplace_back("Content-Type", "application/strategic-merge-patch+json");
    request.body = codec::to_json(document(expected));
    return request;
}

/// Patroni finds an object only by its labels, and operators have their own. Every cluster has an
/// object with its configuration and one with its leader.
http_protocol::Request WriteKey::read_labels() {
    step_ = Step::read_labels;
    KeyPath other = path_;
    other.name = path_.name == "config" ? "leader" : "config";
    return access_.request("GET", path(object_of(other, access_).name), Access::Form::single);
}

http_protocol::Request WriteKey::create() {
    step_ = Step::create;
    auto request = access_.request("POST", path(), Access::Form::single);
    request.headers.emplace_back("Content-Type", "application/json");
    request.body = codec::to_json(document(std::nullopt));
    return request;
}

WriteStep WriteKey::resume(const http_protocol::Response& response) {
    if (step_ == Step::read && response.status == 200) {
        return on_object(response);
    }
    if (step_ == Step::read_labels && response.status == 200) {
        const auto object = codec::parse_json(response.body);
        const Value metadata = object ? codec::object_field(*object, "metadata") : Value();
        labels_ = codec::object_field(metadata, "labels");
        return create();
    }
    if (response.status == 200 || response.status == 201) {
        return done(response);
    }
    if (response.status == 404 && reason_of(response) == "NotFound") {
        return on_missing(response);
    }
    if (response.status == 409 && is_write() && ++conflicts_ <= k_max_conflicts) {
        return read_object();
    }
    Refusal refusal = access_.explain(response, "write", object_.kind, path_.name_space);
    // A patch with status 504 was executed half a minute later.
    if (is_write() && may_have_acted(response)) {
        return Lost{std::move(refusal.error)};
    }
    return refusal;
}

WriteStep WriteKey::on_object(const http_protocol::Response& response) {
    const auto object = codec::parse_json(response.body);
    const auto entries =
        object ? keys_of(*object, object_.kind, access_).entries : std::vector<Entry>();
    const auto current = std::ranges::find(entries, write_.key, &Entry::key);
    const std::uint64_t revision = object ? revision_of(*object) : 0;
    if ((write_.expected == 0U && current == entries.end()) || !write_.expected) {
        return patch(write_.expected ? std::optional(revision) : std::nullopt);
    }
    return conflict_outcome(write_, 409, true,
                            current != entries.end()
                                ? std::optional(StoredKey{current->value, current->revision})
                                : std::nullopt);
}

WriteStep WriteKey::on_missing(const http_protocol::Response& response) {
    if (step_ == Step::read_labels || step_ == Step::create) {
        return Refusal{
            Error{.kind = ErrorKind::not_found,
                  .message = "there is no cluster " + path_.scope + " in " + path_.name_space},
            false};
    }
    if (write_.kind == WriteKind::remove && !write_.expected) {
        return done(response);
    }
    if (write_.kind == WriteKind::put && object_.kind == Kind::state &&
        write_.expected.value_or(0) == 0) {
        return access_.layout().labels.empty() ? read_labels() : create();
    }
    return conflict_outcome(write_, response.status, true);
}

StoreOutcome WriteKey::done(const http_protocol::Response& response) const {
    const auto object = codec::parse_json(response.body);
    return done_outcome(response.status, object ? revision_of(*object) : 0);
}

RemoveObjects::RemoveObjects(std::string prefix, const Access& access)
    : prefix_(std::move(prefix)),
      path_(parse_key(prefix_)),
      access_(access.found_for(path_.name_space, path_.scope).value_or(access)) {}

http_protocol::Request RemoveObjects::start() {
    is_deleting_ = false;
    return access_.request(
        "GET",
        access_.path(path_.name_space, Kind::state) + access_.selector(path_.scope, path_.group),
        Access::Form::list);
}

WriteStep RemoveObjects::resume(const http_protocol::Response& response) {
    if (response.status == 200 && !is_deleting_) {
        return on_list(response);
    }
    const bool is_done = response.status >= 200 && response.status < 300;
    if (is_deleting_ && (is_done || reason_of(response) == "NotFound")) {
        deleted_ += is_done ? 1 : 0;
        left_.pop_back();
        return delete_next();
    }
    if (response.status == 409 && ++conflicts_ <= k_max_conflicts) {
        return start();
    }
    Refusal refusal =
        access_.explain(response, is_deleting_ ? "delete" : "list", Kind::state, path_.name_space);
    if (is_deleting_ && response.status == 500) {
        failed_ = std::move(refusal);
        return start();
    }
    if (is_deleting_ && may_have_acted(response)) {
        return Lost{std::move(refusal.error)};
    }
    return with_progress(std::move(refusal));
}

Refusal RemoveObjects::with_progress(Refusal refusal) const {
    if (deleted_ > 0) {
        refusal.try_next = false;
        refusal.error.message = "only " + std::to_string(deleted_) + " of the objects of " +
                                path_.scope + " were deleted: " + refusal.error.message;
    }
    return refusal;
}

WriteStep RemoveObjects::on_list(const http_protocol::Response& response) {
    const auto document = codec::parse_json(response.body);
    if (!document || document->find("items") == nullptr) {
        return Refusal{answered_error(ErrorKind::decode, response, "not a Kubernetes list"),
                       deleted_ == 0};
    }
    PatronisObjects objects;
    for (const Value& object : codec::list_field(*document, "items")) {
        const ObjectKeys keys = keys_of(object, Kind::state, access_);
        if (keys.path.starts_with(prefix_)) {
            objects.add(object, keys, access_);
        }
    }
    const std::string tried = failed_ ? left_.back().name : std::string();
    left_.clear();
    for (auto& [path, found] : objects.finish()) {
        std::ranges::move(found, std::back_inserter(left_));
    }
    if (failed_ && std::ranges::count(left_, tried, &PatronisObjects::Found::name) > 0) {
        failed_->try_next = false;
        return with_progress(*std::exchange(failed_, std::nullopt));
    }
    deleted_ += failed_ ? 1 : 0;
    failed_.reset();
    is_deleting_ = true;
    return delete_next();
}

WriteStep RemoveObjects::delete_next() {
    if (left_.empty()) {
        return done_outcome(0);
    }
    const auto& object = left_.back();
    auto request = access_.request(
        "DELETE", access_.path(path_.name_space, Kind::state, object.name), Access::Form::single);
    request.headers.emplace_back("Content-Type", "application/json");
    request.body = codec::to_json(
        Value::object({{"apiVersion", "v1"},
                       {"kind", "DeleteOptions"},
                       {"preconditions", Value::object({{"resourceVersion", object.version}})}}));
    return request;
}

}  // namespace patroni::dcs::kubernetes
