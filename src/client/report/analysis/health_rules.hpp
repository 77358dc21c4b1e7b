#pragma once

#include <patroni/status.hpp>

#include <vector>

namespace patroni::report {

/// Sets `healthy` and `reasons` of a member, whose lags must be known (`fill_lag`), and adds a
/// problem for each reason. docs/reference/problems.md lists the reasons.
///
/// `leader` is the live primary or standby leader; nullptr: there is none, so standbys are not
/// compared with it. `config` is the dynamic configuration, or null. `is_in_kubernetes` is true
/// even if no pod is left.
void check_health(MemberHealth& member, const MemberHealth* leader, const ClusterStatus& cluster,
                  const Value& config, bool is_in_kubernetes,
                  std::vector<ClusterProblem>& problems);

}  // namespace patroni::report
