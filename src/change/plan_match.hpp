// A plan is valid only for the cluster that it was made for. Nothing here does I/O.
#pragma once

#include <patroni/operation_plan.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::change {

/// Identifies a plan among those for the same action. It changes with the cluster's identity, its
/// leader, the pause, a scheduled switchover, the affected members and the changed settings. It
/// does not change with WAL positions.
std::string fingerprint(const OperationPlan& plan);

/// Returns the refusal if the plan's action would have another effect on the cluster `now`.
std::optional<Outcome> find_mismatch(const OperationPlan& plan, Cluster now);

/// Returns the refusal if this new plan has none of the fingerprints of approved plans.
std::optional<Outcome> find_mismatch(const OperationPlan& plan,
                                     const std::vector<std::string>& approved);

}  // namespace patroni::change
