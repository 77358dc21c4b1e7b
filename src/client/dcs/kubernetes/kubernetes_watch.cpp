#include "base/clock.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

constexpr std::chrono::seconds k_min_stream{1};
constexpr int k_max_early_ends = 3;

/// Reads the revision of the API server, with a quorum.
class ReadRevision final : public ReadDialogue {
public:
    ReadRevision(std::shared_ptr<const ApiServer> server, protocol::Request request)
        : server_(std::move(server)), request_(std::move(request)) {}

    protocol::Request start() override { return request_; }
    Step resume(const protocol::Response& response) override {
        const auto document = codec::parse_json(response.body);
        if (response.status != 200 || !document) {
            return server_->explain(response, "watch");
        }
        return Snapshot{.revision = revision_of(*document)};
    }

private:
    std::shared_ptr<const ApiServer> server_;
    protocol::Request request_;
};

}  // namespace

WatchObjects::WatchObjects(std::string prefix, Listing listing, std::shared_ptr<LeaderClock> clock)
    : LineWatch(nullptr),
      prefix_(std::move(prefix)),
      path_(parse_key(prefix_)),
      access_(std::move(listing.access)),
      kind_(listing.kind),
      clock_(std::move(clock)) {
    if (!listing.name_space.empty()) {
        path_.name_space = std::move(listing.name_space);
    }
}

std::unique_ptr<ReadDialogue> WatchObjects::reader() const {
    return std::make_unique<ReadObjects>(prefix_, Listing{access_, kind_, path_.name_space},
                                         clock_);
}

std::string WatchObjects::target() const {
    return access_.path(path_.name_space, kind_) +
           access_.selector(path_.scope, path_.group, kind_);
}

/// A list with one object has the revision too.
std::unique_ptr<ReadDialogue> WatchObjects::make_probe() const {
    return std::make_unique<ReadRevision>(
        access_.server(), access_.request("GET", target() + "&limit=1", Access::Form::list));
}

/// Bookmarks keep the cursor up to date while nothing changes.
WatchStep WatchObjects::request_stream() {
    return {.next = Open{access_.read(kind_,
                                      target() +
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

WatchStep WatchObjects::on_response(const protocol::Response& response) {
    if (response.status == 410) {
        return read_again();
    }
    return {.next = access_.explain(response, "watch", kind_, path_.name_space)};
}

/// The server accepts the stream even if it no longer has the changes, or was restored and will
/// send nothing. So the endpoint is probed.
WatchStep WatchObjects::on_opened(const protocol::Response&) {
    opened_at_ = steady_now();
    return {.probe_now = true};
}

WatchStep WatchObjects::on_probed(const Snapshot& now) {
    WatchStep step = LineWatch::on_probed(now);
    step.served = std::holds_alternative<Listen>(step.next);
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
        clock_->forget(key);
        add({std::move(key), "", changes.revision}, true);
    }
    const auto lease = lease_of(object, access_);
    if (lease && is_deleted) {
        clock_->forget(lease->key);
    } else if (lease) {
        clock_->on_lease(*lease, steady_now());
    }
    if (!changes.changes.empty()) {
        step.events.push_back(std::move(changes));
    }
}

void LeaderClock::on_lease(const Lease& lease, Time now) {
    Leader& leader = leaders_[lease.key];
    if (leader.state != lease.state) {
        leader = {lease.state, now + lease.ttl};
    }
    leader.is_reported = false;
}

std::vector<std::string> LeaderClock::expire(Time now) {
    std::vector<std::string> dead;
    for (auto& [key, leader] : leaders_) {
        if (now > leader.end && !std::exchange(leader.is_reported, true)) {
            dead.push_back(key);
        }
    }
    return dead;
}

LeaderClock::Time LeaderClock::next_end() const {
    Time next = Time::max();
    for (const auto& [key, leader] : leaders_) {
        if (!leader.is_reported) {
            next = std::min(next, leader.end);
        }
    }
    return next;
}

}  // namespace patroni::dcs::kubernetes
