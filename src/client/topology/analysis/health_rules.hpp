#pragma once

#include <patroni/status.hpp>

#include <cstdint>
#include <vector>

namespace patroni::topology {

/// Sets `healthy` and `reasons` of a member, whose lags must be known (`fill_lag`), and adds a
/// problem for each reason. docs/reference/status.md lists the reasons.
///
/// `leader` is the live primary or standby leader; nullptr: there is none, so standbys are not
/// compared with it. `max_lag` is Patroni's limit for failover candidates, in bytes
/// (maximum_lag_on_failover).
void check_health(MemberHealth& member, const MemberHealth* leader, const ClusterStatus& cluster,
                  std::uint64_t max_lag, std::vector<ClusterProblem>& problems);

}  // namespace patroni::topology
