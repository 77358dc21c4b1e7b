#include "console/actions/change_outcome.hpp"

#include "base/text.hpp"
#include "patctl/exit_code.hpp"

#include <algorithm>
#include <vector>

namespace console {
namespace {

using patctl::CommandResult;
using patroni::Finding;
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

bool is_loss_unknown(const OperationReport& step) {
    return step.outcome && step.outcome->new_leader && !step.has_lost_data.has_value();
}

/// A known loss is one of the notices. Only the message of the outcome reports an unknown one.
std::vector<std::string> notices_of(const CommandResult& result) {
    std::vector<std::string> notices;
    for (const OperationReport& step : result.steps) {
        if (step.outcome && is_loss_unknown(step)) {
            notices.push_back(step.outcome->message);
        }
        notices.append_range(step.notices);
    }
    return notices;
}

bool has_warning(const OperationReport& step) {
    return !step.warnings.empty() || is_loss_unknown(step);
}

/// The library does not fail a change if commits were blocked before, or if its plan said so.
bool leaves_commits_blocked(const OperationReport& step) {
    return std::ranges::any_of(step.warnings, [](const Finding& warning) {
        return warning.kind == Finding::Kind::no_standby &&
               warning.severity == Finding::Severity::doubt;
    });
}

std::string outcome_word(const CommandResult& result) {
    if (result.exit_code == patctl::exit_unknown) {
        return "unknown";
    }
    if (result.exit_code != patctl::exit_done) {
        const bool has_changed = std::ranges::any_of(result.steps, [](const OperationReport& step) {
            return step.outcome && step.outcome->has_had_effect();
        });
        return has_changed ? "incomplete" : "failed";
    }
    return !result.steps.empty() && leaves_commits_blocked(result.steps.back()) ? "incomplete"
                                                                                : "done";
}

}  // namespace

std::string refusal_of(const CommandResult& result) {
    return result.steps.empty() ? result.message : result_text(result);
}

ChangeOutcome outcome_of(const CommandResult& result, patroni::WallTime::duration took) {
    ChangeOutcome outcome{outcome_word(result), result_text(result)};
    if (result.exit_code == patctl::exit_done) {
        outcome.text = outcome.word == "done" ? "after " : "the change was made after ";
        outcome.text += patroni::duration_text(took);
        for (const std::string& notice : notices_of(result)) {
            outcome.text += "; " + notice;
        }
        outcome.has_warning = std::ranges::any_of(result.steps, has_warning);
    } else if (outcome.text.empty() || result.steps.back().succeeded()) {
        outcome.text = result.message;  // Something else than a step has ended the command.
    }
    return outcome;
}

std::string_view separator_after(std::string_view word) {
    return word == "done" ? " " : ": ";
}

}  // namespace console
