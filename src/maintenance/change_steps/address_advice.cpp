#include "change_steps/address_advice.hpp"

#include "base/text.hpp"
#include "observe/published_addresses.hpp"

#include <algorithm>

namespace patroni::change_steps {

using change_rules::OperationResult;

namespace {

bool has_unreached_member(const Result<OperationResult>& sent) {
    if (!sent) {
        return observe::is_unreached(sent.error());
    }
    return !sent->outcome.as_asked() &&
           std::ranges::any_of(sent->steps, [](const RequestResult& step) {
               return !step.outcome && observe::is_unreached(step.outcome.error());
           });
}

void add_to_refusals(const Session& session, std::vector<Finding>& findings) {
    const std::string advice = session.address_advice().value_or("");
    for (Finding& finding : findings) {
        if (!contains(finding.message, advice) && finding.severity == Finding::Severity::refusal) {
            finding.message.insert(0, advice + "; ");  // Its command follows the message.
        }
    }
}

}  // namespace

void check_addresses(Session& session, const std::string& cluster,
                     const Result<OperationResult>& sent) {
    if (has_unreached_member(sent) && !session.address_advice() && !session.loop().is_cancelled()) {
        static_cast<void>(session.status(cluster));  // The session keeps the advice.
    }
}

void add_address_advice(const Session& session, std::string& message) {
    const std::string advice = session.address_advice().value_or("");
    if (!contains(message, advice)) {
        message += "; " + advice;
    }
}

void add_address_advice(const Session& session, ChangeReport& report) {
    add_to_refusals(session, report.plan.findings);
    if (report.plan.refusal) {
        add_address_advice(session, report.plan.refusal->message);
    }
    if (report.outcome && !report.outcome->as_asked()) {
        add_address_advice(session, report.outcome->message);
    }
}

void add_address_advice(const Session& session, StepsReport& report) {
    add_to_refusals(session, report.findings);
}

}  // namespace patroni::change_steps
