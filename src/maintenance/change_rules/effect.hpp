#pragma once

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <set>
#include <string>

namespace patroni::change_rules {

/// Returns the final outcome if the cluster shows it; nullopt: read it again later. The response of
/// a member is not enough, because it only means that Patroni has begun. No I/O.
///
/// `outcome` is the result of execute_plan. If it is `unknown`, a state counts only if it is new.
/// `affected`: see `MemberEvidence::affected`.
std::optional<Outcome> observed_outcome(const OperationPlan& plan, const Outcome& outcome,
                                        const Cluster& now,
                                        const std::set<std::string>& affected = {});

}  // namespace patroni::change_rules
