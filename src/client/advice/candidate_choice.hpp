// The rules for a switchover that loses no data.
#pragma once

#include <patroni/status.hpp>
#include <patroni/types/result.hpp>

#include <functional>
#include <string>

namespace patroni::advice {

/// Selects members, for example those on other hosts. Not set: all.
using MemberFilter = std::function<bool(const MemberHealth&)>;

/// `refused` without a running leader that has the leader lock: then only a failover is possible,
/// which can lose data.
Result<void> check_leader(const ClusterStatus& cluster);

/// Returns a standby that would stop if `leader` is promoted: its limits, such as max_connections,
/// are lower until its pending restart. Empty: there is none.
std::string standby_with_lower_limits(const ClusterStatus& cluster, const MemberHealth& leader);

/// `refused` if the candidate still follows the running leader in failsafe mode. It would then
/// ignore the free lock of a switchover, so that writes are down for up to `ttl`.
Result<void> check_end_of_failsafe(const ClusterStatus& cluster, const MemberHealth& candidate);

/// Returns the best member that is streaming and fits `filter`; `refused` if there is none. It
/// receives all WAL before the leader stops.
Result<MemberHealth> choose_candidate(const ClusterStatus& cluster,
                                      const MemberFilter& filter = nullptr);

}  // namespace patroni::advice
