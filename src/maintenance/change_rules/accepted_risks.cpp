#include "change_rules/accepted_risks.hpp"

#include "rest/command_outcome.hpp"

namespace patroni::change_rules {

void refuse_unless_accepted(Finding& finding, const AcceptedRisks& accept) {
    if (finding.severity == Finding::Severity::refusal) {
        return;
    }
    if (finding.loses_data && !accept.data_loss) {
        finding.severity = Finding::Severity::refusal;
        finding.message +=
            ". To accept the loss, use --accept-data-loss (accept.data_loss in C++, "
            "accept_data_loss in Python)";
    } else if (finding.stops_cluster && !accept.downtime) {
        finding.severity = Finding::Severity::refusal;
        finding.message +=
            ". To accept the outage, use --accept-downtime (accept.downtime in C++, "
            "accept_downtime in Python)";
    }
}

void refuse_unless_accepted(OperationPlan& plan) {
    for (auto finding = plan.findings.begin(); finding != plan.findings.end() && !plan.refusal;
         ++finding) {
        const std::string warning = finding->message;
        refuse_unless_accepted(*finding, plan.accept);
        if (finding->severity == Finding::Severity::refusal) {
            std::erase(plan.warnings, warning);
            plan.refusal = rest::rejected_outcome(Reason::check_failed, finding->message);
        }
    }
}

}  // namespace patroni::change_rules
