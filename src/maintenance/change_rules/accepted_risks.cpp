#include "change_rules/accepted_risks.hpp"

#include "rest/command_outcome.hpp"

#include <variant>

namespace patroni::change_rules {
namespace {

template <class T>
concept CanLoseData = requires(T action) { action.accept_data_loss; };

bool accepts_downtime(const Action& action) {
    const auto* restart = std::get_if<RestartMembers>(&action);
    return restart != nullptr && restart->accept_downtime;
}

}  // namespace

bool accepts_data_loss(const Action& action) {
    return std::visit(
        []<class Kind>(const Kind& kind) {
            if constexpr (CanLoseData<Kind>) {
                return kind.accept_data_loss;
            } else {
                return false;
            }
        },
        action);
}

Action without_accepted_risks(Action action) {
    std::visit(
        []<class Kind>(Kind& kind) {
            if constexpr (CanLoseData<Kind>) {
                kind.accept_data_loss = false;
            }
        },
        action);
    if (auto* restart = std::get_if<RestartMembers>(&action)) {
        restart->accept_downtime = false;
    }
    return action;
}

void refuse_unless_accepted(Finding& finding, const Action& action) {
    if (finding.loses_data && !accepts_data_loss(action)) {
        finding.severity = Finding::Severity::refusal;
        finding.message += ". To accept the loss, use --accept-data-loss (accept_data_loss)";
    } else if (finding.stops_cluster && !accepts_downtime(action)) {
        finding.severity = Finding::Severity::refusal;
        finding.message += ". To accept the outage, use --accept-downtime (accept_downtime)";
    }
}

void refuse_unless_accepted(OperationPlan& plan) {
    for (auto finding = plan.findings.begin(); finding != plan.findings.end() && !plan.refusal;
         ++finding) {
        const std::string warning = finding->message;
        refuse_unless_accepted(*finding, plan.action);
        if (finding->severity == Finding::Severity::refusal) {
            std::erase(plan.warnings, warning);
            plan.refusal = rest::rejected_outcome(Reason::check_failed, finding->message);
        }
    }
}

}  // namespace patroni::change_rules
