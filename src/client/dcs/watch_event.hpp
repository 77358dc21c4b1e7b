#pragma once

#include "dcs/snapshot.hpp"

#include <patroni/error.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace patroni::dcs {

// The events of Backend::start_watch(). `discovery::ClusterMirror` turns them into cluster events.

struct Change {
    /// A removed key has no value. If it ends with a slash, everything below it is removed.
    Entry entry;
    bool removed = false;
};

/// Everything below the prefix: the first event with keys, and repeated after changes were missed
/// (etcd compacted them, the ZooKeeper session expired). Consul has no other events.
struct WatchSnapshot {
    Snapshot now;
    bool gap = false;  ///< Changes since the previous event may be missing.
};

/// The changes of one or more transactions, in the order of the DCS. Never empty.
struct WatchChanges {
    std::vector<Change> changes;
    std::uint64_t revision = 0;  ///< Of the DCS after these changes; 0 if unknown.
};

/// This endpoint serves the watch from now on. Sent before the first snapshot too.
struct WatchConnected {
    std::string endpoint;
};

/// The endpoint failed or has no quorum. The watch retries; until the next WatchConnected, earlier
/// events may be out of date.
struct WatchLost {
    Error error;
};

/// The last event: the watch was cancelled, or can never succeed (`config`, `unsupported`, or
/// `unauthorized` before the first snapshot).
struct WatchEnded {
    Error error;
};

using WatchEvent = std::variant<WatchSnapshot, WatchChanges, WatchConnected, WatchLost, WatchEnded>;

/// What the receiver of a watch needs after a lost connection.
enum class Resumption {
    each_change,
    newest_state,  ///< The watch may report a gap, if that is faster.
};

struct WatchRequest {
    std::string prefix;  ///< With a trailing slash: "/service/demo/" or "/service/".
    /// After this time without data, the endpoint is probed.
    std::chrono::milliseconds silence{10000};
    Resumption resumption = Resumption::each_change;
};

/// How long a removal is held back; 0: not at all. In some DCSs the keys of a running member
/// disappear for a moment when Patroni opens a new session.
struct RemovalHold {
    std::chrono::milliseconds leader{0};
    std::chrono::milliseconds member{0};
};

}  // namespace patroni::dcs
