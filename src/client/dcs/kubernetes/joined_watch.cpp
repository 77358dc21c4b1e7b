#include "dcs/kubernetes/joined_watch.hpp"

#include "base/clock.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

/// No `ttl` is shorter, so a new lease never ends before the next check.
constexpr std::chrono::seconds k_check_interval{1};

}  // namespace

JoinedWatch::JoinedWatch(transport::HttpClient& http, const Seeds& seeds, const Access& access,
                         WatchRequest request, Callback<void(WatchEvent)> on_event)
    : http_(http),
      store_(access_of(http, seeds)),
      request_(std::move(request)),
      objects_(parse_key(request_.prefix), access),
      on_event_(std::move(on_event)),
      timer_(http.context()) {}

void JoinedWatch::start() {
    choose_streams();
    check_streams();
}

/// One cluster needs only the streams for its labels. Pods follow when those are known.
void JoinedWatch::choose_streams() {
    const bool has_state = !streams_.empty() && are_all(&Stream::is_complete);
    if (!streams_.empty() && !has_state) {
        return;
    }
    for (ListedObjects::Part& part : objects_.parts()) {
        const auto found = std::ranges::find(streams_, &part, &Stream::part);
        const bool is_needed = objects_.is_needed(part);
        if (found == streams_.end() && is_needed &&
            (has_state || part.listing.kind == Kind::state)) {
            open(part);
        } else if (found != streams_.end() && !is_needed) {
            if (const auto runner = (*found)->runner.lock()) {
                runner->drop();
            }
            part.entries.clear();
            streams_.erase(found);
        }
    }
}

void JoinedWatch::open(ListedObjects::Part& part) {
    const auto stream = streams_.emplace_back(std::make_shared<Stream>(Stream{&part}));
    StoreAccess store = store_;
    store.lane = part.listing.kind == Kind::state ? 0 : 1;  // Pods must not delay a lease's probe.
    const auto runner = std::make_shared<WatchRunner>(
        http_, std::move(store),
        std::make_unique<WatchObjects>(request_.prefix, part.listing, stream->seen),
        request_.silence, [self = shared_from_this(), stream](WatchEvent event) {
            self->on_stream_event(*stream, std::move(event));
        });
    stream->runner = runner;
    runner->share_retries();
    runner->repeat_probes();
    runner->start();
}

void JoinedWatch::cancel() {
    is_cancelled_ = true;
    for (const auto& stream : streams_) {
        if (const auto runner = stream->runner.lock()) {
            runner->cancel();
        }
    }
}

void JoinedWatch::drop() {
    is_dropped_ = is_cancelled_ = true;
    on_event_ = nullptr;
    timer_.stop();
    for (const auto& stream : streams_) {
        if (const auto runner = stream->runner.lock()) {
            runner->drop();
        }
    }
}

bool JoinedWatch::are_all(bool Stream::* state) const {
    return std::ranges::all_of(streams_, state);
}

void JoinedWatch::on_stream_event(Stream& stream, WatchEvent event) {
    if (auto* snapshot = std::get_if<WatchSnapshot>(&event)) {
        on_snapshot(stream, std::move(*snapshot));
    } else if (auto* changes = std::get_if<WatchChanges>(&event)) {
        on_changes(stream, std::move(*changes));
    } else if (const auto* connected = std::get_if<WatchConnected>(&event)) {
        endpoint_ = connected->endpoint;
        on_connected(stream);
    } else if (const auto* loss = std::get_if<WatchLost>(&event)) {
        on_lost(stream, *loss);
    } else {
        on_ended(stream, std::get<WatchEnded>(std::move(event)));
    }
}

/// One outage affects all streams, and is reported once.
void JoinedWatch::on_lost(Stream& stream, WatchLost event) {
    const bool is_reported = std::ranges::any_of(streams_, [&](const auto& other) {
        return other.get() != &stream && !other->is_connected && other->loss;
    });
    stream.is_connected = is_connected_ = false;
    stream.loss = event;
    if (!is_reported) {
        notify(std::move(event));
    }
}

/// A stream that has read everything again reports its snapshot right after this event. A lease may
/// have ended while the stream was lost.
void JoinedWatch::on_connected(Stream& stream) {
    stream.is_connected = true;
    transport::post(http_.context(), [weak = weak_from_this()] {
        if (const auto self = weak.lock()) {
            self->settle();
            self->check_streams();
        }
    });
}

void JoinedWatch::on_ended(Stream& stream, WatchEnded event) {
    if (event.error.http_status != 403) {
        return end(std::move(event));
    }
    stream.part->forbidden = std::move(event.error);
    stream.part->entries.clear();
    stream.is_complete = stream.is_connected = true;
    waiting_ = waiting_.value_or(WatchSnapshot());
    settle();
}

void JoinedWatch::end(WatchEnded event) {
    cancel();
    timer_.stop();
    notify(std::move(event));
    on_event_ = nullptr;
}

void JoinedWatch::on_snapshot(Stream& stream, WatchSnapshot snapshot) {
    stream.part->entries.clear();
    for (Entry& entry : std::exchange(snapshot.now.entries, {})) {
        std::string key = entry.key;
        stream.part->entries.emplace(std::move(key), std::move(entry));
    }
    for (const std::string& key : stream.seen->expire(steady_now())) {
        stream.part->entries.erase(key);
    }
    if (snapshot.gap && stream.part->listing.kind == Kind::state && are_all(&Stream::is_complete)) {
        read_others_again(stream);
    }
    stream.is_complete = true;
    snapshot.gap = snapshot.gap || (waiting_ && waiting_->gap);
    waiting_ = std::move(snapshot);
    settle();
}

/// A stream that has resumed may still lack old changes, and nothing shows when it has them all.
/// No change is published during these reads, so a gap in the pods does not cause them.
void JoinedWatch::read_others_again(const Stream& current) {
    for (const auto& stream : streams_) {
        const auto runner = stream->runner.lock();
        if (stream.get() != &current && runner && !stream->part->forbidden) {
            stream->is_complete = false;
            runner->on_gap();
        }
    }
}

/// Publishes the state when all streams are complete and connected. The first time, complete is
/// enough: with a bad network they are rarely connected at the same time.
void JoinedWatch::settle() {
    if (is_cancelled_) {
        return;
    }
    if (auto refusal = are_all(&Stream::is_complete) ? objects_.refusal() : std::nullopt) {
        return end({*std::move(refusal)});
    }
    choose_streams();
    if (!are_all(&Stream::is_complete) || (has_snapshot_ && !are_all(&Stream::is_connected))) {
        return;
    }
    if (!std::exchange(is_connected_, true)) {
        notify(WatchConnected{endpoint_});
    }
    if (waiting_) {
        publish_snapshot();
    }
}

void JoinedWatch::publish_snapshot() {
    WatchSnapshot snapshot = *std::exchange(waiting_, std::nullopt);
    auto paths = objects_.paths();
    std::erase_if(published_, [&](const auto& cluster) { return !paths.contains(cluster.first); });
    std::vector<Change> changes;
    for (const std::string& path : paths) {
        update(path, changes);
        for (const auto& [key, entry] : published_[path]) {
            snapshot.now.entries.push_back(entry);
        }
    }
    std::ranges::sort(snapshot.now.entries, {}, &Entry::key);
    has_snapshot_ = true;
    notify(std::move(snapshot));
    for (const auto& stream : streams_) {
        if (!stream->is_connected && stream->loss) {
            is_connected_ = false;
            notify(*stream->loss);
        }
    }
}

/// An event has all keys of an object, and a renewed lease changes none of them. Only `config` is
/// also reported for a new revision, because a write depends on that of the whole object.
void JoinedWatch::update(const std::string& path, std::vector<Change>& changes) {
    auto before = std::move(published_[path]);
    std::map<std::string, Entry> now;
    for (Entry& entry : objects_.keys_of(path)) {
        auto known = before.extract(entry.key);
        if (known && known.mapped().value == entry.value && has_same_facts(known.mapped(), entry) &&
            (known.mapped().revision == entry.revision || !entry.key.ends_with("/config"))) {
            now.insert(std::move(known));
        } else {
            now.emplace(entry.key, entry);
            changes.push_back({std::move(entry), false});
        }
    }
    for (const auto& [key, entry] : before) {
        changes.push_back({Entry{key, "", 0}, true});
    }
    published_[path] = std::move(now);
}

void JoinedWatch::on_changes(Stream& stream, WatchChanges changes) {
    std::set<std::string> paths;
    for (Change& change : std::exchange(changes.changes, {})) {
        const std::string key = change.entry.key;
        paths.insert(cluster_path(key));
        if (change.removed) {
            stream.part->entries.erase(key);
        } else {
            stream.part->entries[key] = std::move(change.entry);
        }
    }
    settle();
    if (waiting_ || !are_all(&Stream::is_complete)) {
        return;
    }
    for (const std::string& path : paths) {
        update(path, changes.changes);
        if (published_[path].empty()) {
            published_.erase(path);
        }
    }
    for (Change& change : changes.changes) {
        change.entry.revision = change.removed ? changes.revision : change.entry.revision;
    }
    if (!changes.changes.empty()) {
        notify(std::move(changes));
    }
}

/// Probes a stream before a lease ends, and replaces it if it cannot be trusted. That is a loss of
/// the DCS, which lasts until a new stream has caught up.
void JoinedWatch::check_streams() {
    if (is_cancelled_) {
        return;
    }
    const auto now = steady_now();
    auto next = now + k_check_interval;
    for (const auto& stream : std::vector(streams_)) {
        const auto runner = stream->runner.lock();
        if (!runner || !(stream->is_connected || stream->seen->is_behind())) {
            continue;
        }
        expire_leaders(*stream, now);
        if (auto failure = stream->seen->failure(now)) {
            runner->reconnect(*std::move(failure));
        } else if (stream->seen->needs_probe(now)) {
            runner->probe_now();
        }
        next = std::min(next, stream->seen->leases().next_due(now));
    }
    if (is_cancelled_) {  // By a callback.
        return;
    }
    timer_.start(next, [weak = weak_from_this()] {
        if (const auto self = weak.lock()) {
            self->check_streams();
        }
    });
}

/// On time, because the replicas can stop following a third of a second later.
void JoinedWatch::expire_leaders(Stream& stream, SeenObjects::Time now) {
    for (std::string& key : stream.seen->expire(now)) {
        on_changes(stream, {{Change{Entry{std::move(key), "", 0}, true}}, 0});
    }
}

/// The callback may end the watch, and destroy everything around it.
void JoinedWatch::notify(WatchEvent event) {
    const auto self = shared_from_this();
    if (auto on_event = std::exchange(on_event_, nullptr)) {
        on_event(std::move(event));
        if (!is_dropped_) {
            on_event_ = std::move(on_event);
        }
    }
}

}  // namespace patroni::dcs::kubernetes
