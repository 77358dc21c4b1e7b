#include "console/actions/change_outcome.hpp"

#include "base/text.hpp"
#include "patctl/exit_code.hpp"

#include <algorithm>
#include <vector>

namespace console {
namespace {

using patctl::CommandResult;
using patroni::codec::OperationReport;

/// Empty for a step of a dry run that is possible.
std::string result_text(const OperationReport& step) {
    if (step.error) {
        return step.error->message;
    }
    if (!step.outcome) {
        return "";
    }
    if (step.problem && !step.is_unknown()) {
        return step.problem->message;
    }
    const std::string& server_text = step.outcome->server_text.raw();
    return step.outcome->message + (server_text.empty() ? "" : " (" + server_text + ")");
}

/// That of the last step which has one.
std::string result_text(const CommandResult& result) {
    for (auto step = result.steps.rbegin(); step != result.steps.rend(); ++step) {
        const std::string text = result_text(*step);
        if (text.empty()) {
            continue;
        }
        const bool needs_name = result.steps.size() > 1 && !step->plan.summary.empty();
        return needs_name ? step->plan.summary + ": " + text : text;
    }
    return "";
}

std::vector<std::string> notices_of(const CommandResult& result) {
    std::vector<std::string> notices;
    for (const OperationReport& step : result.steps) {
        notices.insert(notices.end(), step.notices.begin(), step.notices.end());
        // The message of a leader change says whether commits may be missing.
        if (step.outcome && step.outcome->new_leader && !step.outcome->message.empty() &&
            std::ranges::count(notices, step.outcome->message) == 0) {
            notices.push_back(step.outcome->message);
        }
    }
    return notices;
}

std::string outcome_word(int exit_code) {
    switch (exit_code) {
        case patctl::exit_done:
            return "done";
        case patctl::exit_unknown:
            return "unknown";
        default:
            return "failed";
    }
}

}  // namespace

std::string refusal_of(const CommandResult& result) {
    return result.steps.empty() ? result.message : result_text(result);
}

ChangeOutcome outcome_of(const CommandResult& result, patroni::WallTime::duration took) {
    ChangeOutcome outcome{outcome_word(result.exit_code), result_text(result)};
    if (result.exit_code == patctl::exit_done) {
        const auto notices = notices_of(result);
        outcome.text = "after " + patroni::duration_text(took) +
                       (notices.empty() ? "" : ". " + patroni::joined(notices, ". "));
    } else if (outcome.text.empty() || result.steps.back().succeeded()) {
        outcome.text = result.message;  // Something else than a step has ended the command.
    }
    return outcome;
}

}  // namespace console
