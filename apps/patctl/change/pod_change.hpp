#pragma once

#include <patroni/operation_plan.hpp>
#include <patroni/outcome.hpp>
#include <patroni/result.hpp>
#include <patroni/seeds.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patctl {

// Members of PGO and Percona accept changes only with a client certificate, which is in their pods.
// Other members may require a password, which the API server of Kubernetes removes. So patronictl
// makes the change in a pod. kubectl starts it there.

/// True if the change was refused for lack of credentials that a pod may have.
bool needs_pod(const patroni::OperationPlan& plan, const patroni::OperationResult& result,
               const patroni::Seeds& seeds);

/// Returns the command for a pod of the cluster: "kubectl", "exec", ... nullopt: there is no
/// running pod, patronictl has no such change, or it is for one group of a Citus cluster.
std::optional<std::vector<std::string>> pod_command(const patroni::OperationPlan& plan,
                                                    const patroni::Seeds& seeds,
                                                    const std::optional<std::string>& kubeconfig);

/// True if Patroni carries out the action later.
bool is_scheduled(const patroni::Action& action);

/// Runs the command. The result is `unknown` if patronictl did not report one. An Error means that
/// patronictl was not started.
patroni::Result<patroni::Outcome> run_in_pod(const std::vector<std::string>& command,
                                             std::chrono::milliseconds limit);

}  // namespace patctl
