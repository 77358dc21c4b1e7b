// A plan is valid only for the cluster that it was made for. Nothing here does I/O.
#pragma once

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <string>

namespace patroni::change_rules {

/// The refusal of a plan that is outdated by this change.
Outcome mismatch(Reason reason, const std::string& change);

/// Returns the refusal if the plan's action would have another effect on the cluster `now`.
std::optional<Outcome> find_mismatch(const OperationPlan& plan, Cluster now);

/// The refusal of a plan that differs from the one that the user has seen.
Outcome refuse_other_plan(const OperationPlan& plan);

}  // namespace patroni::change_rules
