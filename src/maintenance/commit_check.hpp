// Whether the primary still has the standbys that its commits need while members are stopped.
#pragma once

#include "advice/candidate_choice.hpp"
#include "maintenance/requests.hpp"
#include "settings/standby_names.hpp"

#include <patroni/finding.hpp>
#include <patroni/operation_plan.hpp>
#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::maintenance {

/// The standbys in the configuration for which the commits of the present primary wait.
settings::StandbyNames awaited_standbys(const Value& config, const ClusterStatus& now);

/// True if commits are blocked while `primary` is the primary and the members of `is_missing`
/// receive no WAL. `awaited`: the standbys of the configuration, outside of synchronous mode.
bool blocks_commits(const ClusterStatus& now, const std::string& primary,
                    const advice::MemberFilter& is_missing, const settings::StandbyNames& awaited);

/// True if a replica could confirm the commits of this member as a primary.
bool has_confirming_standby(const ClusterStatus& now, const std::string& primary);

/// The finding that a change blocks commits `during`: "while pg2 restarts".
Finding blocked_commits(Finding::Severity severity, const std::string& during,
                        const settings::StandbyNames& awaited = {});

/// The findings for a restart, a reinit or a switchover, in the state `now`. The only Error is an
/// interruption.
Result<std::vector<Finding>> check_commits(Requests& requests, const OperationPlan& plan,
                                           const ClusterStatus& now);

}  // namespace patroni::maintenance
