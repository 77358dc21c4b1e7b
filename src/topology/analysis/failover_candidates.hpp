#pragma once

#include "topology/published_view.hpp"

#include <patroni/status.hpp>

#include <cstdint>
#include <string>

namespace patroni::topology {

/// Sets for each member but the leader whether it is a failover candidate, and why not. The lags
/// must be known.
void check_candidates(ClusterStatus& cluster, const PublishedView& published,
                      std::uint64_t max_lag);

/// True if a replica streams, and not from another replica: the primary may be running.
bool has_streaming_replica(const ClusterStatus& cluster);

/// Returns what happens without a leader: "Patroni will promote pg2 in its next HA loop".
std::string describe_failover(const ClusterStatus& cluster);

}  // namespace patroni::topology
