// A loss of commits and a stop of all members need an action that names that risk.
#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/finding.hpp>

namespace patroni::change_rules {

bool accepts_data_loss(const Action& action);

/// Returns the action as it would be if it accepted no risk.
Action without_accepted_risks(Action action);

/// Makes the finding a refusal if it has a risk that the action does not accept.
void refuse_unless_accepted(Finding& finding, const Action& action);

/// The same for the findings that a plan has.
void refuse_unless_accepted(OperationPlan& plan);

}  // namespace patroni::change_rules
