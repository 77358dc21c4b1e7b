// What an action sends to members, and what their responses mean together. Nothing here does I/O.
#pragma once

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <vector>

namespace patroni::change_rules {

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
Outcome worst_outcome(const std::vector<RequestResult>& steps);

/// True if the change is known not to be carried out completely, so there is no effect to wait for.
bool has_failed(const Outcome& outcome);

/// True after a failed restart or reinitialization. Its reason, such as a wrong setting, could
/// stop one member after the other.
bool must_stop(const Action& action, const Result<Outcome>& last);
/// Turns a refusal into `done` if a pending restart was the only condition.
void accept_without_pending_restart(const Action& action, Result<Outcome>& outcome);

}  // namespace patroni::change_rules
