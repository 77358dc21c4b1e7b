// Members of PGO and Percona accept changes only with a client certificate, which is in their pods.
// Other members may require a password, which the API server of Kubernetes removes. And a Role can
// allow pods/exec, but not pods/proxy. So patronictl makes the change in a pod.
#pragma once

#include "change_rules/operation_result.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/outcome.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

namespace patroni::change_steps {

/// True if the change was not made for lack of credentials or a permission, which a pod may have.
bool needs_pod(const OperationPlan& plan, const Result<change_rules::OperationResult>& result,
               const Seeds& seeds);

/// Returns the command of patronictl. `member` is for actions that each member gets. nullopt:
/// patronictl has no such change, or it is for one group of a Citus cluster.
std::optional<std::vector<std::string>> patronictl_command(const OperationPlan& plan,
                                                           const std::string& member);

/// The result is `unknown` if patronictl did not report one. An Error means that it was not
/// started.
Result<Outcome> patronictl_outcome(const OperationPlan& plan, const std::string& output);

/// Makes the part of the change that `refused` has not made. A stop ends kubectl, so the outcome
/// for that member is `unknown`. An Error means that patronictl was not started.
Result<change_rules::OperationResult> change_in_pod(const OperationPlan& plan,
                                                    change_rules::OperationResult refused,
                                                    const Seeds& seeds,
                                                    std::chrono::steady_clock::time_point end,
                                                    const std::stop_token& stop);

}  // namespace patroni::change_steps
