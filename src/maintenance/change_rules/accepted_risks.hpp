// A loss of commits and a stop of all members need a run that accepts that risk.
#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/finding.hpp>

namespace patroni::change_rules {

/// Makes the finding a refusal if it has a risk that is not accepted. A finding that is
/// already a refusal names its own remedy.
void refuse_unless_accepted(Finding& finding, const AcceptedRisks& accept);

/// The same for the findings that a plan has.
void refuse_unless_accepted(OperationPlan& plan);

}  // namespace patroni::change_rules
