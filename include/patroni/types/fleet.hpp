#pragma once

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// One cluster as published in the DCS. The members were not queried, so the data can be one HA
/// loop old (`loop_wait`, 10 s by default). `Client::status` detects newer problems.
struct FleetCluster {
    std::string scope;
    std::optional<int> group;  ///< The group of a Citus cluster (Patroni >= 3.0.0).
    /// Never `split`: a second primary does not hold the leader lock, so only a query of the member
    /// would reveal it.
    Verdict verdict = Verdict::unknown;
    /// Why the verdict is not ok: no_leader, leader_unseen, gone, not_running, not_streaming,
    /// lagging, other_timeline (see docs/reference/problems.md), or a kind of Cluster::problems.
    /// Sorted and unique.
    std::vector<std::string> reasons;
    std::optional<std::string> leader;  ///< The holder of the leader lock.
    std::size_t members = 0;            ///< The number of member keys.
    /// The number of members with a running PostgreSQL.
    std::size_t running = 0;
    /// The lag of the standby that is furthest behind.
    std::optional<std::uint64_t> lag_bytes;
    /// The leader's timeline.
    std::optional<std::int64_t> timeline;
    std::optional<bool> paused;  ///< nullopt without a valid configuration.
    bool standby_cluster = false;

    /// "batman" or "batman/0".
    std::string name() const { return group ? scope + "/" + std::to_string(*group) : scope; }
};

/// The result of `Store::fleet`: a summary of every cluster in a namespace.
struct Fleet {
    std::vector<FleetCluster> clusters;  ///< The worst verdict first, then by name.
    /// The revision of the DCS that was read; 0 if the DCS does not report one.
    std::uint64_t revision = 0;
    std::vector<Problem> problems = {};  ///< With "partial_view", clusters can be missing.
};

}  // namespace patroni
