#pragma once

#include "change_rules/operation_result.hpp"
#include "change_steps/plan_watch.hpp"
#include "change_steps/requests.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <chrono>

namespace patroni::change_steps {

/// Waits until the cluster shows the result of a plan (`observed_outcome`). It watches the DCS, or
/// reads it once a second. Without a DCS, it polls `GET /patroni`, and reads the cluster from the
/// members only as ReadSchedule allows. `watch` is nullptr if the caller has none.
///
/// After `timeout`, a request that was accepted but has no visible result becomes `unknown`. Other
/// outcomes do not change.
Outcome verify_plan(Requests& requests, const OperationPlan& plan,
                    const change_rules::OperationResult& result, std::chrono::milliseconds timeout,
                    const PlanWatch* watch = nullptr);

}  // namespace patroni::change_steps
