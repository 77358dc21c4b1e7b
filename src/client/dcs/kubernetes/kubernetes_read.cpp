#include "base/clock.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"
#include "dcs/kubernetes/object_table.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

/// The clocks of the leader and the API server may differ by this.
constexpr std::chrono::seconds k_skew{5};

bool has_expired(const Lease& lease, const std::optional<WallTime>& now) {
    return lease.renewed && now && *now - *lease.renewed > lease.ttl + k_skew;
}

}  // namespace

ReadObjects::ReadObjects(std::string prefix, Listing listing, std::shared_ptr<SeenObjects> seen,
                         std::uint64_t moment)
    : prefix_(std::move(prefix)),
      path_(parse_key(prefix_)),
      access_(std::move(listing.access)),
      kind_(listing.kind),
      seen_(std::move(seen)),
      moment_(moment) {
    if (!listing.name_space.empty()) {
        path_.name_space = std::move(listing.name_space);
    }
}

http_protocol::Request ReadObjects::start() {
    continue_.clear();
    snapshot_ = {};
    objects_ = {};
    if (seen_) {
        seen_->on_read_started(steady_now());
    }
    return next_page();
}

http_protocol::Request ReadObjects::next_page() {
    std::string query =
        access_.selector(path_.scope, path_.group, kind_) + "&limit=" + std::to_string(k_page_size);
    if (!continue_.empty()) {
        query += "&continue=" + percent_encode_query(continue_);
    } else if (moment_ > 0 && !is_expired_) {
        query += "&resourceVersion=" + std::to_string(moment_) + "&resourceVersionMatch=Exact";
    }
    return access_.read(kind_, access_.path(path_.name_space, kind_) + query, Access::Form::list);
}

Step ReadObjects::resume(const http_protocol::Response& response) {
    if (response.status == 200) {
        return on_list(response);
    }
    // Without the requested revision, the current one is read.
    if (response.status == 410 && !std::exchange(is_expired_, true)) {
        return start();
    }
    return access_.explain(response, "list", kind_, path_.name_space);
}

Step ReadObjects::on_list(const http_protocol::Response& response) {
    const auto document = codec::parse_json(response.body);
    const Value metadata = document ? codec::object_field(*document, "metadata") : Value();
    if (metadata.is_null() || codec::text_field(*document, "kind") == "Status") {
        return Refusal{
            answered_error(ErrorKind::decode, response, "not a Kubernetes list", response.body),
            true};
    }
    const auto now = date_of(response);
    for (const Value& object : ObjectTable().objects_in(*document)) {
        add_object(object, now);
    }
    snapshot_.revision = std::max(snapshot_.revision, revision_of(*document));
    continue_ = codec::text_field(metadata, "continue");
    return continue_.empty() ? finish() : next_page();
}

void ReadObjects::add_object(const Value& object, const std::optional<WallTime>& now) {
    const auto lease = lease_of(object, access_);
    if (seen_) {
        seen_->add(object, lease, steady_now());
    }
    ObjectKeys keys = keys_of(object, kind_, access_);
    if (kind_ == Kind::state) {
        objects_.add(object, keys, access_);
    }
    for (Entry& entry : keys.entries) {
        const bool is_dead = lease && entry.key == lease->key && has_expired(*lease, now);
        if (entry.key.starts_with(prefix_) && !is_dead) {
            snapshot_.entries.push_back(std::move(entry));
        }
    }
}

Step ReadObjects::finish() {
    for (const auto& [path, objects] : objects_.finish()) {
        for (const auto& object : objects) {
            snapshot_.objects[path].push_back(object.shown);
        }
    }
    std::ranges::sort(snapshot_.entries, {}, &Entry::key);
    return std::move(snapshot_);
}

}  // namespace patroni::dcs::kubernetes
