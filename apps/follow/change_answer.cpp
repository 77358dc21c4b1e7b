#include "follow/change_answer.hpp"

#include "base/text.hpp"
#include "codec/document_values.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace follow {
namespace {

using patctl::CommandResult;
using patroni::Outcome;
using patroni::OutcomeKind;
using patroni::Value;
using patroni::codec::or_null;
using Step = patroni::codec::OperationReport;

bool is_success(const Outcome& outcome) {
    return outcome.kind == OutcomeKind::done || outcome.kind == OutcomeKind::scheduled;
}

bool has_succeeded(const Step& step) {
    return step.outcome && is_success(*step.outcome);
}

bool has_changed(const Step& step) {
    return step.outcome && step.outcome->has_had_effect();
}

bool is_change_done(const Step& step) {
    return has_succeeded(step) && has_changed(step);
}

bool is_request_done(const patroni::RequestResult& request) {
    return request.outcome && is_success(*request.outcome) && request.outcome->has_had_effect();
}

std::vector<std::string> warnings_of(const CommandResult& command) {
    std::vector<std::string> warnings;
    const auto add = [&](const std::string& text) {
        // A notice can repeat a warning after the name of its cluster.
        if (std::ranges::none_of(warnings, [&](const auto& one) { return one.ends_with(text); })) {
            warnings.push_back(text);
        }
    };
    for (const Step& step : command.steps) {
        std::ranges::for_each(step.notices, add);
        std::ranges::for_each(step.plan.warnings, add);
    }
    std::ranges::for_each(command.notices, add);
    return warnings;
}

Outcome last_outcome(const CommandResult& command) {
    if (!command.steps.empty() && command.steps.back().outcome) {
        return *command.steps.back().outcome;
    }
    Outcome none;
    none.kind = OutcomeKind::done;
    none.reason = patroni::Reason::nothing_to_do;
    none.message = "there was nothing to change";
    return none;
}

Value result_of(const CommandResult& command) {
    const std::vector<Step>& steps = command.steps;
    const Outcome last = last_outcome(command);
    std::string new_leader;
    std::optional<std::string> new_leader_alias;
    for (const Step& step : steps) {
        if (step.outcome && step.outcome->new_leader) {
            new_leader = *step.outcome->new_leader;
            new_leader_alias = step.outcome->new_leader_alias;
        }
    }
    return Value::object(
        {{"kind", to_string(last.kind)},
         {"reason", to_string(last.reason)},
         {"message", last.message.empty() ? "carried out" : last.message},
         {"server_text", or_null(last.server_text.raw())},
         {"new_leader", or_null(new_leader)},
         {"new_leader_alias", or_null(new_leader_alias)},
         {"verified", !steps.empty() && std::ranges::all_of(steps, &Step::is_verified)},
         {"warnings", patroni::codec::array_of(warnings_of(command))}});
}

Value failure(std::string_view kind, std::string_view delivery, const std::string& message,
              const std::string& reason = {}) {
    return Value::object({{"kind", kind},
                          {"message", message},
                          {"delivery", delivery},
                          {"http_status", {}},
                          {"reason", or_null(reason)}});
}

Value failure_without_steps(const CommandResult& command) {
    if (command.exit_code == patctl::exit_usage && command.error) {
        return failure("config", "not_sent", patroni::without_userinfo(to_line(*command.error)));
    }
    switch (command.exit_code) {
        case patctl::exit_nothing:
            return failure("unreachable", "not_sent", command.message);
        case patctl::exit_failed:
            return failure("rejected", "answered", command.message);
        default:
            return failure("unknown", "may_have_been_sent", command.message);
    }
}

/// Says what has failed and why, and what is complete.
std::string failure_message(const CommandResult& command, const Step& failed) {
    std::string text = failed.plan.summary;
    const auto add = [&](std::string_view label, const std::string& part) {
        if (!part.empty()) {
            text.append(text.empty() ? "" : label).append(part);
        }
    };
    if (failed.error) {
        add(": ", to_line(*failed.error));
    }
    if (failed.outcome) {
        add(": ", failed.outcome->message);
    }
    if (failed.outcome && failed.outcome->error) {
        add(". ", to_line(*failed.outcome->error));
    }
    if (has_succeeded(failed) && command.message != failed.advice) {
        add(". ", command.message);  // What has stopped the command after its last step.
    }
    for (const Step& step : command.steps) {
        if (&step != &failed && is_change_done(step)) {
            add(". Done: ", step.plan.summary);
        }
    }
    for (const auto& request : failed.steps) {
        if (!has_succeeded(failed) && is_request_done(request)) {
            add(". Done on ", request.member);
        }
    }
    add(". ", failed.advice);
    return text;
}

Value failure_of(const CommandResult& command) {
    const std::vector<Step>& steps = command.steps;
    if (steps.empty()) {
        return failure_without_steps(command);
    }
    const auto failed = std::ranges::find_if_not(steps, has_succeeded);
    const Step& step = failed != steps.end() ? *failed : steps.back();
    const std::string message = failure_message(command, step);
    const std::string reason(step.outcome ? to_string(step.outcome->reason) : "");
    if (command.exit_code == patctl::exit_unknown || step.is_unknown()) {
        return failure("unknown", "may_have_been_sent", message, reason);
    }
    if (failed == steps.end() || std::ranges::any_of(steps, has_changed)) {
        return failure("incomplete", "answered", message, reason);
    }
    if (!step.error) {
        const OutcomeKind kind = step.outcome ? step.outcome->kind : OutcomeKind::rejected;
        return failure(to_string(kind), "answered", message, reason);
    }
    if (step.error->kind == patroni::ErrorKind::conflict) {  // The cluster forbids the change.
        return failure("rejected", "answered", message, "conflict");
    }
    Value error = or_null(step.error);
    error.set("message", message);
    error.set("reason", {});
    return error;
}

}  // namespace

Value change_answer(const CommandResult& command, bool is_plan) {
    Value answer = Value::object(
        {{"exit_code", command.exit_code},
         {"steps", patroni::codec::array_of(command.steps, patroni::codec::operation_document)},
         {"message", or_null(command.message)},
         {"result", {}},
         {"failure", {}}});
    if (is_plan) {
        return answer;
    }
    if (command.exit_code == patctl::exit_done) {
        answer.set("result", result_of(command));
    } else {
        answer.set("failure", failure_of(command));
    }
    return answer;
}

}  // namespace follow
