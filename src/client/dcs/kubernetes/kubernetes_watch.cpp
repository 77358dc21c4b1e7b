#include "base/clock.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

constexpr std::chrono::seconds k_min_stream{1};
constexpr int k_max_early_ends = 3;
/// A cluster has up to four objects for its state, and rarely more than ten pods.
constexpr int k_sample_size = 10;
/// The API server sends a bookmark about once a minute.
constexpr std::chrono::seconds k_max_silence{90};

/// Reads the metadata of objects with a quorum, and stores their revisions in the probe.
class ReadRevisions final : public ReadDialogue {
public:
    ReadRevisions(Access access, std::string target, std::shared_ptr<Probe> probe)
        : access_(std::move(access)), target_(std::move(target)), probe_(std::move(probe)) {}

    http_protocol::Request start() override {
        probe_->objects.clear();
        return access_.request("GET", target_, Access::Form::list);
    }

    Step resume(const http_protocol::Response& response) override {
        const auto list = codec::parse_json(response.body);
        if (response.status != 200 || !list) {
            return access_.server()->explain(response, "watch");
        }
        for (const Value& object : codec::list_field(*list, "items")) {
            probe_->objects.insert(id_of(object));
            probe_->newest_change = std::max(probe_->newest_change, revision_of(object));
        }
        const std::string next =
            codec::text_field(codec::object_field(*list, "metadata"), "continue");
        if (!next.empty() && probe_->extent == Probe::Extent::everything) {
            return access_.request("GET", target_ + "&continue=" + percent_encode_query(next),
                                   Access::Form::list);
        }
        probe_->has_all_objects = next.empty() && probe_->extent != Probe::Extent::one_lease;
        probe_->revision = revision_of(*list);
        return Snapshot{.revision = probe_->revision};
    }

private:
    Access access_;
    std::string target_;
    std::shared_ptr<Probe> probe_;
};

}  // namespace

WatchObjects::WatchObjects(std::string prefix, Listing listing, std::shared_ptr<SeenObjects> seen)
    : LineWatch(nullptr),
      prefix_(std::move(prefix)),
      path_(parse_key(prefix_)),
      access_(std::move(listing.access)),
      kind_(listing.kind),
      seen_(std::move(seen)) {
    if (!listing.name_space.empty()) {
        path_.name_space = std::move(listing.name_space);
    }
}

/// If a second stream lacks the same changes, the server does not have them as events.
WatchStep WatchObjects::start(const std::string& endpoint) {
    bool has_stalled_again = false;
    if (seen_->is_behind()) {
        has_stalled_again = stalled_at_ == cursor();
        stalled_at_ = cursor();
    }
    seen_->on_resumed();
    const WatchStep step = LineWatch::start(endpoint);
    return has_stalled_again ? read_again() : step;
}

WatchStep WatchObjects::on_read(Snapshot snapshot) {
    seen_->on_read_ended();
    return LineWatch::on_read(std::move(snapshot));
}

std::unique_ptr<ReadDialogue> WatchObjects::reader() const {
    return std::make_unique<ReadObjects>(prefix_, Listing{access_, kind_, path_.name_space}, seen_);
}

std::string WatchObjects::target(const std::string& name_space) const {
    return access_.path(name_space, kind_) + access_.selector(path_.scope, path_.group, kind_);
}

/// A single object is listed too, because a Role need not permit `get`.
std::string WatchObjects::target_of(const Probe& probe) const {
    if (probe.extent == Probe::Extent::one_lease) {
        const std::size_t slash = probe.lease_object.find('/');
        return target(probe.lease_object.substr(0, slash)) + "&fieldSelector=" +
               percent_encode_query("metadata.name=" + probe.lease_object.substr(slash + 1));
    }
    const int limit = probe.extent == Probe::Extent::everything ? k_page_size : k_sample_size;
    return target(path_.name_space) + "&limit=" + std::to_string(limit);
}

std::unique_ptr<ReadDialogue> WatchObjects::make_probe() const {
    *probe_ = seen_->plan_probe(steady_now());
    return std::make_unique<ReadRevisions>(access_, target_of(*probe_), probe_);
}

/// Bookmarks keep the cursor up to date while nothing changes.
WatchStep WatchObjects::request_stream() {
    return {.next = Open{access_.read(kind_,
                                      target(path_.name_space) +
                                          "&watch=true&allowWatchBookmarks=true&resourceVersion=" +
                                          std::to_string(cursor()),
                                      Access::Form::single)}};
}

/// The server ends each stream after half an hour or more. If something ends them immediately,
/// everything is read again, because reads have a delay between them.
WatchStep WatchObjects::on_stream_closed() {
    const bool is_early = steady_now() - opened_at_ < k_min_stream;
    early_ends_ = is_early ? early_ends_ + 1 : 0;
    return early_ends_ < k_max_early_ends ? open() : read_again();
}

WatchStep WatchObjects::on_response(const http_protocol::Response& response) {
    if (response.status == 410) {
        return read_again();
    }
    return {.next = access_.explain(response, "watch", kind_, path_.name_space)};
}

/// The server accepts the stream even if it no longer has the changes, or was restored and will
/// send nothing. So the endpoint is probed.
WatchStep WatchObjects::on_opened(const http_protocol::Response&) {
    opened_at_ = last_event_at_ = steady_now();
    return {.probe_now = true};
}

/// The endpoint serves the watch when the stream has delivered what the probe has read. A sample
/// can miss the changes that a stream lacks, so a stream without bookmarks is opened again too.
WatchStep WatchObjects::on_probed(const Snapshot& now) {
    WatchStep step = LineWatch::on_probed(now);
    if (!std::holds_alternative<Listen>(step.next)) {
        return step;
    }
    step.served = seen_->on_probed(*probe_, cursor(), steady_now());
    if (step.served && !probe_->has_all_objects && steady_now() - last_event_at_ > k_max_silence) {
        seen_->on_resumed();
        return open();
    }
    return step;
}

void WatchObjects::on_line(std::string_view line, WatchStep& step) {
    const auto event = codec::parse_json(line);
    const std::string type = event ? codec::text_field(*event, "type") : std::string();
    const Value object = event ? codec::object_field(*event, "object") : Value();
    if (type.empty() || object.is_null()) {
        step.next = broken_stream("a line is not an event");
        return;
    }
    if (type == "ERROR") {  // The server no longer has these changes.
        step.next = read_again().next;
        return;
    }
    for (const Value& one : table_.objects_in(object)) {
        if (type != "BOOKMARK") {
            add_object(one, type == "DELETED", step);
        }
        set_cursor(std::max(cursor(), revision_of(one)));
    }
    set_cursor(std::max(cursor(), revision_of(object)));  // Of a table without rows.
    last_event_at_ = steady_now();
    if (seen_->on_delivered(cursor(), last_event_at_)) {
        step.served = true;
    }
}

void WatchObjects::add_object(const Value& object, bool is_deleted, WatchStep& step) {
    ObjectKeys keys = keys_of(object, kind_, access_);
    WatchChanges changes{.changes = {}, .revision = revision_of(object)};
    const auto add = [&](Entry entry, bool is_removed) {
        if (entry.key.starts_with(prefix_)) {
            changes.changes.push_back({std::move(entry), is_removed});
        }
    };
    for (Entry& entry : keys.entries) {
        is_deleted ? add({std::move(entry.key), "", changes.revision}, true)
                   : add(std::move(entry), false);
    }
    for (std::string& key : keys.missing) {
        seen_->leases().forget(key);
        add({std::move(key), "", changes.revision}, true);
    }
    const auto lease = lease_of(object, access_);
    if (is_deleted) {
        seen_->remove(object, lease);
    } else {
        seen_->add(object, lease, steady_now());
    }
    if (!changes.changes.empty()) {
        step.events.push_back(std::move(changes));
    }
}

}  // namespace patroni::dcs::kubernetes
