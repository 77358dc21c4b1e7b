// Checks a new pg_hba list, or a new value of `ssl`, against the logins that the cluster has now.
#pragma once

#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/result.hpp>

namespace patroni::change_steps {

/// Adds the findings to a plan that changes these settings, and leaves other plans alone. The only
/// Error is an interruption.
Result<void> check_hba(Session& session, OperationPlan& plan);

}  // namespace patroni::change_steps
