#pragma once

#include "change_rules/operation_result.hpp"
#include "change_steps/requests.hpp"

#include <patroni/maintenance_tasks.hpp>

namespace patroni::change_steps {

/// Carries out a plan that has no refusal, unless the cluster no longer matches it.
///
/// Members get their requests one after the other, in the order of the plan. With `one_is_enough`,
/// the next member gets the request only if the one before has not handled it: it was not sent,
/// the response was lost, or that member cannot reach its DCS.
///
/// If no member responds, a switchover or a failover goes through the DCS (`change_leader`), and a
/// scheduled switchover is cancelled there. A ChangeConfig is written there without members. An
/// Error means that nothing was sent.
Result<change_rules::OperationResult> send_plan(Requests& requests, const OperationPlan& plan);

}  // namespace patroni::change_steps
