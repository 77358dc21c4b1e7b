#pragma once

#include <patroni/error.hpp>
#include <patroni/types/cluster.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// A change of one key.
struct KeyChange {
    std::string key;                  ///< The absolute name: "/service/batman/leader".
    std::optional<StoredKey> before;  ///< nullopt if the key is new.
    std::optional<StoredKey> now;     ///< nullopt if the key was removed.
};

/// An event of `Store::start_watch`. A watch starts with `connected`, then a `cluster` event for
/// each existing cluster, then `current`. After that, each change is a `cluster` event. The latest
/// `cluster` event of a scope is always its newest known state, even after `lost` and `gap`.
struct StoreEvent {
    enum class Kind {
        connected,  ///< The watch now uses `endpoint`.
        /// `endpoint` has failed (`error`), or the DCS has no quorum. Earlier events can be
        /// outdated until the next `connected`. The watch reconnects on its own.
        lost,
        /// Some changes were missed. The events until `current` are the differences from the last
        /// known state. Intermediate changes can be missing.
        gap,
        cluster,  ///< `cluster` is new, or `changes` were applied; nullptr if it was removed.
        keys,     ///< Only `changes`, with WatchOptions::raw.
        current,  ///< All events up to `revision` have been delivered.
        /// The last event. The watch was cancelled, or cannot succeed. `error` is config,
        /// unsupported, unauthorized, cancelled, or limit if the keys are larger than 64 MiB in
        /// total.
        ended,
    };

    Kind kind = Kind::connected;
    /// The scope of a `cluster` event, even if the cluster was removed.
    std::string scope;
    std::optional<int> group;  ///< The group of a Citus cluster (Patroni >= 3.0.0).
    /// The whole cluster after the changes, with its keys. Immutable, so it can be kept and shared.
    std::shared_ptr<const Cluster> cluster;
    /// The changes of one transaction in this cluster, in the order of the DCS.
    std::vector<KeyChange> changes;
    /// The revision of the DCS for this event; 0 if the DCS does not report one.
    std::uint64_t revision = 0;
    /// The server of a `connected` or `lost` event.
    std::string endpoint;
    /// Why the endpoint failed, or why the watch ended.
    std::optional<Error> error;
    /// Set in a `current` event. With "partial_view", clusters or members can be missing.
    std::vector<Problem> problems = {};
};

/// "connected", "lost", "gap", "cluster", "keys", "current", "ended".
std::string_view to_string(StoreEvent::Kind kind) noexcept;

/// Options of `Store::start_watch`.
struct WatchOptions {
    /// Reports each change of a key immediately (`keys`) instead of clusters. `cluster` events are
    /// slightly delayed after a key was removed. Some DCS remove and restore the keys of a running
    /// member when Patroni opens a new session.
    bool raw = false;
    /// If the DCS sends nothing for this time, the connection is checked.
    std::chrono::milliseconds silence{10000};
};

}  // namespace patroni
