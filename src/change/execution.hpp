#pragma once

#include "change/cluster_io.hpp"

#include <patroni/operation_plan.hpp>

#include <chrono>
#include <vector>

namespace patroni::change {

/// Carries out a plan of make_plan, unless the cluster no longer matches it (find_mismatch).
///
/// Members get their requests one after the other, in the order of
/// the plan. With `one_is_enough`, the next member gets the request only if it was not sent to the
/// one before, or if the response was lost and the request may run twice.
///
/// If no member responds, a switchover or a failover goes through the DCS (change_leader), and a
/// scheduled switchover is cancelled there. `member_timeout` is for each request; 0: the default of
/// the call.
///
/// An Error means that nothing was sent. `done` is called on the thread of the HttpClient. The
/// HttpClient, `access` and `io` must outlive the operation.
Operation execute_plan(transport::HttpClient& http, const rest::MemberAccess& access,
                       const ClusterIo& io, OperationPlan plan,
                       std::chrono::milliseconds member_timeout,
                       Callback<void(Result<OperationResult>)> done);

/// Returns the change of the dynamic configuration, in which null deletes a key; nullopt if the
/// action is none.
std::optional<Value> config_patch(const OperationPlan& plan);
/// True if that is the whole new configuration.
inline bool replaces_config(const OperationPlan& plan) {
    const auto* change = std::get_if<ChangeConfig>(&plan.action);
    return change != nullptr && change->replaces;
}

/// The result for several members: the worst of theirs, in the order done, scheduled, unsupported,
/// rejected, unknown. There must be at least one step.
Outcome worst_outcome(const std::vector<OperationResult::Step>& steps);

/// True after a failed restart or reinitialization. Its reason, such as a wrong setting, could
/// stop one member after the other.
bool must_stop(const Action& action, const Result<Outcome>& last);
/// Turns a refusal into `done` if a pending restart was the only condition.
void accept_without_pending_restart(const Action& action, Result<Outcome>& outcome);

}  // namespace patroni::change
