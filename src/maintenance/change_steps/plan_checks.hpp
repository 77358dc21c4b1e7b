// The checks of one plan against the servers, in their order.
#pragma once

#include "change_rules/catch_up.hpp"
#include "change_rules/circumstances.hpp"
#include "change_steps/session.hpp"

#include <optional>
#include <string>

namespace patroni::change_steps {

/// What the steps after the checks need.
struct CheckResults {
    std::optional<change_rules::CatchUp> catch_up;  ///< Only for a leader change.
    std::optional<bool> loses_wal;                  ///< See `SiteCheck::loses_wal`.
};

/// The name of the plan's cluster, with its Citus group.
std::string cluster_of(const OperationPlan& plan);

/// Adds the findings of all checks to the plan, up to the first refusal. See `Change::partner`.
Result<CheckResults> run_checks(Session& session, OperationPlan& plan);

/// The last of these checks: waits until the candidate has caught up. nullopt if the plan is no
/// leader change, or was refused before.
Result<std::optional<change_rules::CatchUp>> check_replication(Session& session,
                                                               OperationPlan& plan);

/// For a plan after `run_checks`.
change_rules::Circumstances circumstances_of(const OperationPlan& plan);

/// The warnings that a step would have had in the cluster on which its task was planned. They are
/// the price of that task, and no news.
Result<change_rules::Circumstances> circumstances_at_start(Session& session,
                                                           const OperationPlan& step,
                                                           const OperationPlan& task);

}  // namespace patroni::change_steps
