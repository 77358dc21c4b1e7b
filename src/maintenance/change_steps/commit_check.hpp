// Whether the primary still has the standbys that its commits need while members are stopped.
#pragma once

#include "change_steps/requests.hpp"
#include "report/commit_path.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/status.hpp>
#include <patroni/types/finding.hpp>

#include <string>
#include <vector>

namespace patroni::change_steps {

/// The finding that a change blocks commits `during`: "while pg2 restarts". If they stay
/// blocked, set its member to that primary; see EffectCheck.
Finding blocked_commits(Finding::Severity severity, const std::string& during,
                        const report::CommitPath& commits);

/// The findings for a restart, a reinit or a switchover, in the state `now`. The only Error is an
/// interruption.
Result<std::vector<Finding>> check_commits(Requests& requests, const OperationPlan& plan,
                                           const ClusterStatus& now);

}  // namespace patroni::change_steps
