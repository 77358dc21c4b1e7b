// The reports of tasks as one line for people.
#include "base/text.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <string>
#include <vector>

namespace patroni {
namespace {

std::string result_text(const ChangeReport& report) {
    if (report.error) {
        return "not sent: " + to_line(*report.error);
    }
    return report.outcome ? to_line(*report.outcome) : "nothing was changed (dry run)";
}

void append_refusal(std::string& line, const std::vector<Finding>& findings) {
    if (const Finding* refusal = find_refusal(findings)) {
        line += "; " + refusal->message;
    }
}

}  // namespace

std::string to_line(const ChangeReport& report) {
    const OperationPlan& plan = report.plan;
    std::string line = plan.scope.empty() ? "" : escape_untrusted(plan.scope) + ": ";
    if (!plan.summary.empty()) {
        line += plan.summary + ": ";
    }
    if (report.problem && !report.is_unknown()) {
        return line + "not successful: " + report.problem->message;
    }
    return line + result_text(report);
}

std::string to_line(const StepsReport& report) {
    std::string line(to_string(report.outcome));
    append_refusal(line, report.findings);
    for (const ChangeReport& step : report.steps) {
        line += "; " + to_line(step);
    }
    for (const Finding& problem : report.problems) {
        line += "; " + problem.message;
    }
    return line;
}

std::string to_line(const DrainReport& report) {
    std::string line = to_line(static_cast<const StepsReport&>(report));
    for (const DrainedMember& member : report.members) {
        append_refusal(line, member.findings);
        if (member.error) {
            line += "; " + escape_untrusted(member.scope) + ": " + to_line(*member.error);
        }
    }
    return line;
}

}  // namespace patroni
