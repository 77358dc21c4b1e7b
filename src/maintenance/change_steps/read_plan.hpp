#pragma once

#include "change_steps/requests.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <string>

namespace patroni::change_steps {

/// Reads a cluster, and returns the plan of the action without its checks.
Result<OperationPlan> read_plan(Requests& requests, const std::string& scope,
                                std::optional<int> group, Action action);

}  // namespace patroni::change_steps
