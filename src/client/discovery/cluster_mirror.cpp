#include "discovery/cluster_mirror.hpp"

#include "discovery/dcs_members.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::discovery {
namespace {

StoreEvent simple(StoreEvent::Kind kind, std::uint64_t revision = 0) {
    StoreEvent event;
    event.kind = kind;
    event.revision = revision;
    return event;
}

StoreEvent failed(StoreEvent::Kind kind, Error error) {
    StoreEvent event;
    event.kind = kind;
    event.endpoint = error.endpoint.raw();
    event.error = std::move(error);
    return event;
}

StoredKey stored(const dcs::Entry& entry) {
    return {entry.value, entry.revision};
}

std::size_t size_of(const dcs::Entry& entry) {
    return entry.key.size() + entry.value.size();
}

bool differ(const dcs::Entry& a, const dcs::Entry& b) {
    return a.revision != b.revision || a.value != b.value || !codec::has_same_facts(a, b);
}

}  // namespace

ClusterMirror::ClusterMirror(std::string name_space, std::string scope, bool raw,
                             dcs::RemovalHold hold)
    : name_space_(std::move(name_space)),
      scope_(std::move(scope)),
      prefix_(dcs_prefix(name_space_, scope_)),
      raw_(raw),
      hold_(hold) {}

std::vector<StoreEvent> ClusterMirror::on_event(dcs::WatchEvent event, Time now) {
    if (auto* snapshot = std::get_if<dcs::WatchSnapshot>(&event)) {
        return on_snapshot(*snapshot, now);
    }
    if (auto* changes = std::get_if<dcs::WatchChanges>(&event)) {
        expand_directories(changes->changes);
        delay_removals(changes->changes, now);
        return apply(std::move(changes->changes), changes->revision);
    }
    std::vector<StoreEvent> events;
    if (auto* connected = std::get_if<dcs::WatchConnected>(&event)) {
        events.push_back(simple(StoreEvent::Kind::connected));
        events.back().endpoint = std::move(connected->endpoint);
    } else if (auto* lost = std::get_if<dcs::WatchLost>(&event)) {
        events.push_back(failed(StoreEvent::Kind::lost, std::move(lost->error)));
    } else {
        events.push_back(
            failed(StoreEvent::Kind::ended, std::move(std::get<dcs::WatchEnded>(event).error)));
    }
    return events;
}

std::vector<StoreEvent> ClusterMirror::on_snapshot(const dcs::WatchSnapshot& snapshot, Time now) {
    std::vector<StoreEvent> events;
    // `current` marks the end of a complete state: the first snapshot, or one after a gap. Consul
    // sends a snapshot for every change.
    const bool marks_end = std::exchange(is_first_, false) || snapshot.gap;
    if (snapshot.gap) {
        events.push_back(simple(StoreEvent::Kind::gap, snapshot.now.revision));
    }
    auto changes = differences(snapshot.now);
    delay_removals(changes, now);
    std::ranges::move(apply(std::move(changes), snapshot.now.revision), std::back_inserter(events));
    if (marks_end) {
        events.push_back(simple(StoreEvent::Kind::current, snapshot.now.revision));
        events.back().problems = hidden_key_problems(snapshot.now.hidden, scope_, prefix_);
    }
    return events;
}

// Both states are sorted by key.
std::vector<dcs::Change> ClusterMirror::differences(const dcs::Snapshot& now) const {
    std::vector<dcs::Change> changes;
    auto old = keys_.begin();
    const auto remove_up_to = [&](const std::string* key) {
        for (; old != keys_.end() && (key == nullptr || old->first < *key); ++old) {
            dcs::Change change;
            change.entry.key = old->first;
            change.removed = true;
            changes.push_back(std::move(change));
        }
    };
    for (const dcs::Entry& entry : now.entries) {
        remove_up_to(&entry.key);
        const bool known = old != keys_.end() && old->first == entry.key;
        // A key whose removal is delayed has returned: report it as a change, so that
        // delay_removals() drops the removal.
        if (!known || differ(old->second, entry) || delayed_.contains(entry.key)) {
            changes.push_back({entry, false});
        }
        if (known) {
            ++old;
        }
    }
    remove_up_to(nullptr);
    return changes;
}

/// etcd's v2 API reports a removed directory as one change. Replaces it by its keys.
void ClusterMirror::expand_directories(std::vector<dcs::Change>& changes) const {
    std::vector<dcs::Change> all;
    for (dcs::Change& change : changes) {
        if (!change.removed || !change.entry.key.ends_with('/')) {
            all.push_back(std::move(change));
            continue;
        }
        const std::string& folder = change.entry.key;
        for (auto key = keys_.lower_bound(folder);
             key != keys_.end() && key->first.starts_with(folder); ++key) {
            dcs::Change one;
            one.removed = true;
            one.entry.key = key->first;
            one.entry.revision = change.entry.revision;
            all.push_back(std::move(one));
        }
    }
    changes = std::move(all);
}

// Only the leader key and member keys end with a session, and may return at once. Raw events are
// never delayed.
std::chrono::milliseconds ClusterMirror::removal_delay(const std::string& key) const {
    const auto found = raw_ ? std::nullopt : locate(key, prefix_, scope_);
    if (!found) {
        return {};
    }
    return found->relative == "leader"               ? hold_.leader
           : found->relative.starts_with("members/") ? hold_.member
                                                     : std::chrono::milliseconds(0);
}

void ClusterMirror::delay_removals(std::vector<dcs::Change>& changes, Time now) {
    std::erase_if(changes, [&](dcs::Change& change) {
        const std::string& key = change.entry.key;
        if (!change.removed) {
            delayed_.erase(key);
            return false;
        }
        const auto time = removal_delay(key);
        if (time.count() == 0 || !keys_.contains(key)) {
            return false;
        }
        // Keeps the time of an earlier removal. Otherwise the key could be delayed indefinitely.
        delayed_.try_emplace(key, DelayedRemoval{now + time, change});
        return true;
    });
}

std::optional<ClusterMirror::Time> ClusterMirror::due() const {
    std::optional<Time> first;
    for (const auto& [key, delayed] : delayed_) {
        first = first ? std::min(*first, delayed.due) : delayed.due;
    }
    return first;
}

std::vector<StoreEvent> ClusterMirror::release_removals(Time now) {
    std::vector<dcs::Change> changes;
    std::uint64_t revision = 0;
    for (auto delayed = delayed_.begin(); delayed != delayed_.end();) {
        if (delayed->second.due > now) {
            ++delayed;
            continue;
        }
        revision = std::max(revision, delayed->second.change.entry.revision);
        changes.push_back(std::move(delayed->second.change));
        delayed = delayed_.erase(delayed);
    }
    return apply(std::move(changes), revision);
}

std::optional<KeyChange> ClusterMirror::apply_one(dcs::Change change) {
    KeyChange result;
    result.key = change.entry.key;
    const auto known = keys_.find(result.key);
    if (known != keys_.end()) {
        result.before = stored(known->second);
        bytes_ -= size_of(known->second);
    }
    if (!change.removed) {
        bytes_ += size_of(change.entry);
        result.now = stored(change.entry);
        keys_.insert_or_assign(result.key, std::move(change.entry));
    } else if (known == keys_.end()) {
        // Created and removed in one transaction, for example.
        return std::nullopt;
    } else {
        keys_.erase(known);
    }
    return result;
}

// Updates the keys and returns one event for each cluster that has changed.
std::vector<StoreEvent> ClusterMirror::apply(std::vector<dcs::Change> changes,
                                             std::uint64_t revision) {
    std::vector<StoreEvent> events;
    std::vector<KeyChange> raw;
    std::map<ClusterName, std::vector<KeyChange>> by_cluster;
    for (dcs::Change& change : changes) {
        auto one = apply_one(std::move(change));
        if (bytes_ > k_max_bytes) {
            return {failed(StoreEvent::Kind::ended,
                           Error{.kind = ErrorKind::limit,
                                 .message = "the keys below " + prefix_ + " are larger than " +
                                            std::to_string(k_max_bytes) + " bytes in total",
                                 .delivery = Delivery::answered})};
        }
        if (!one) {
            continue;
        }
        if (raw_) {
            raw.push_back(*std::move(one));
        } else if (auto found = locate(one->key, prefix_, scope_)) {
            by_cluster[std::move(found->cluster)].push_back(*std::move(one));
        }
    }
    if (!raw.empty()) {
        events.push_back(simple(StoreEvent::Kind::keys, revision));
        events.back().changes = std::move(raw);
    }
    for (auto& [name, of_cluster] : by_cluster) {
        const bool was_reported = reported_.contains(name);
        StoreEvent event = event_of(name, std::move(of_cluster), revision);
        // Skips keys of other tools, but not the end of a cluster.
        if (event.cluster != nullptr || was_reported) {
            events.push_back(std::move(event));
        }
    }
    return events;
}

// Without any key of Patroni the cluster has ended, and `event.cluster` is empty.
StoreEvent ClusterMirror::event_of(const ClusterName& name, std::vector<KeyChange> changes,
                                   std::uint64_t revision) {
    StoreEvent event = simple(StoreEvent::Kind::cluster, revision);
    event.scope = name.scope;
    event.group = name.group;
    event.changes = std::move(changes);
    const std::string path = dcs_prefix(name_space_, name.text());
    std::vector<codec::Entry> keys;
    for (auto key = keys_.lower_bound(path); key != keys_.end() && key->first.starts_with(path);
         ++key) {
        const auto found = locate(key->first, prefix_, scope_);
        if (found && found->cluster == name) {
            keys.push_back({std::string(found->relative), key->second.value, key->second.revision,
                            key->second.object});
        }
    }
    if (!has_patroni_key(keys)) {
        reported_.erase(name);
        return event;
    }
    reported_.insert(name);
    event.cluster = std::make_shared<const Cluster>(
        decode_keys(name_space_, name, std::move(keys), codec::RawKeys::kept));
    return event;
}

}  // namespace patroni::discovery
