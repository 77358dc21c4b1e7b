#pragma once

#include "dcs/watch_event.hpp"
#include "discovery/cluster_keys.hpp"

#include <patroni/types/store_watch.hpp>

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::discovery {

/// Turns the events of a DCS watch, which are about keys, into events about clusters, for
/// `Store::start_watch()`. Remembers all keys below the prefix. If they exceed `k_max_bytes`, the
/// watch ends with an error. Has no timer and does no I/O.
class ClusterMirror {
public:
    using Time = std::chrono::steady_clock::time_point;
    /// Enough for 20,000 clusters with 12 keys each.
    static constexpr std::size_t k_max_bytes = std::size_t{64} * 1024 * 1024;

    /// Watches the whole namespace if `scope` is empty. `raw`: report keys instead of clusters.
    ClusterMirror(std::string name_space, std::string scope, bool raw, dcs::RemovalHold hold);

    const std::string& prefix() const noexcept { return prefix_; }

    std::vector<StoreEvent> on_event(dcs::WatchEvent event, Time now);

    /// When to call release_removals(); nullopt if no removal is delayed.
    std::optional<Time> due() const;
    /// Reports the removals whose keys have not returned in time.
    std::vector<StoreEvent> release_removals(Time now);

private:
    using Keys = std::map<std::string, dcs::Entry, std::less<>>;
    struct DelayedRemoval {
        Time due;
        dcs::Change change;
    };

    std::vector<StoreEvent> on_snapshot(const dcs::WatchSnapshot& snapshot, Time now);
    std::vector<dcs::Change> differences(const dcs::Snapshot& now) const;
    void expand_directories(std::vector<dcs::Change>& changes) const;
    void delay_removals(std::vector<dcs::Change>& changes, Time now);
    std::chrono::milliseconds removal_delay(const std::string& key) const;
    std::vector<StoreEvent> apply(std::vector<dcs::Change> changes, std::uint64_t revision);
    std::optional<KeyChange> apply_one(dcs::Change change);
    StoreEvent event_of(const ClusterName& name, std::vector<KeyChange> changes,
                        std::uint64_t revision);

    std::string name_space_;
    std::string scope_;
    std::string prefix_;
    bool raw_;
    dcs::RemovalHold hold_;
    Keys keys_;              ///< By their absolute names.
    std::size_t bytes_ = 0;  ///< Of all keys and values.
    std::map<std::string, DelayedRemoval> delayed_;
    std::set<ClusterName> reported_;
    bool is_first_ = true;
};

}  // namespace patroni::discovery
