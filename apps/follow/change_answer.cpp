#include "follow/change_answer.hpp"

#include "codec/document_values.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "patctl/exit_code.hpp"

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

namespace follow {
namespace {

using patroni::Value;
using patroni::codec::list_field;
using patroni::codec::object_field;
using patroni::codec::or_null;
using patroni::codec::text_field;
using patroni::serve::PatctlResult;
using Steps = std::vector<Value>;

std::string outcome_field(const Value& step, std::string_view name) {
    return text_field(object_field(step, "outcome"), name);
}

bool has_succeeded(const Value& step) {
    const std::string kind = outcome_field(step, "kind");
    return kind == "done" || kind == "scheduled";
}

bool is_change_done(const Value& step) {
    return has_succeeded(step) && outcome_field(step, "reason") != "nothing_to_do";
}

/// A step for several members has the worst of their outcomes.
bool has_changed(const Value& step) {
    return is_change_done(step) || std::ranges::any_of(list_field(step, "steps"), is_change_done);
}

/// A command without steps, such as the drain of a replica, has warnings only on standard error.
Value warnings_of(const PatctlResult& run, const Steps& steps) {
    constexpr std::string_view k_prefix = "patctl: warning: ";
    std::vector<std::string> warnings;
    const auto add = [&](const Value& warning) {
        const std::string text = patroni::codec::plain_text(warning);
        // A notice can repeat a warning after the name of its cluster.
        if (std::ranges::none_of(warnings, [&](const auto& one) { return one.ends_with(text); })) {
            warnings.push_back(text);
        }
    };
    std::istringstream lines(run.messages);
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with(k_prefix)) {
            add(line.substr(k_prefix.size()));
        }
    }
    for (const Value& step : steps) {
        std::ranges::for_each(list_field(step, "notices"), add);
        std::ranges::for_each(list_field(step, "warnings"), add);
    }
    return patroni::codec::array_of(warnings);
}

Value result_of(const PatctlResult& run, const Steps& steps) {
    const Value none = Value::object({{"kind", "done"},
                                      {"reason", "nothing_to_do"},
                                      {"message", "there was nothing to change"}});
    const Value last = steps.empty() ? none : object_field(steps.back(), "outcome");
    const std::string message = text_field(last, "message");
    std::string new_leader;
    for (const Value& step : steps) {
        if (std::string name = outcome_field(step, "new_leader"); !name.empty()) {
            new_leader = std::move(name);
        }
    }
    const auto is_verified = [](const Value& step) {
        return patroni::codec::flag_field(step, "verified");
    };
    return Value::object({{"kind", text_field(last, "kind")},
                          {"reason", text_field(last, "reason")},
                          {"message", message.empty() ? "carried out" : message},
                          {"server_text", or_null(text_field(last, "server_text"))},
                          {"new_leader", or_null(new_leader)},
                          {"verified", !steps.empty() && std::ranges::all_of(steps, is_verified)},
                          {"warnings", warnings_of(run, steps)}});
}

Value failure(std::string_view kind, std::string_view delivery, const std::string& message,
              const std::string& reason = {}) {
    return Value::object({{"kind", kind},
                          {"message", message},
                          {"delivery", delivery},
                          {"http_status", {}},
                          {"reason", or_null(reason)}});
}

Value failure_without_steps(int exit_code, std::string message) {
    if (exit_code == patctl::exit_usage) {
        constexpr std::string_view k_kind = "config: ";
        message.erase(0, message.starts_with(k_kind) ? k_kind.size() : 0);
        return failure("config", "not_sent", message);
    }
    if (exit_code == patctl::exit_nothing) {
        return failure("unreachable", "not_sent", message);
    }
    return exit_code == patctl::exit_failed ? failure("rejected", "answered", message)
                                            : failure("unknown", "may_have_been_sent", message);
}

/// Says what has failed and why, and what is complete.
std::string failure_message(const PatctlResult& run, const Steps& steps, const Value& failed) {
    std::string text = text_field(failed, "summary");
    const auto add = [&](std::string_view label, const std::string& part) {
        if (!part.empty()) {
            text.append(text.empty() ? "" : label).append(part);
        }
    };
    if (failed.find("error") != nullptr && !failed.find("error")->is_null()) {
        // Only the line on standard error has the address.
        add(": ", run.messages.empty() ? text_field(*failed.find("error"), "message")
                                       : run.last_message());
    }
    add(": ", outcome_field(failed, "message"));
    add(". ", outcome_field(failed, "error"));
    add(". ", has_succeeded(failed) ? run.last_message() : "");
    for (const Value& step : steps) {
        add(". Done: ",
            &step != &failed && is_change_done(step) ? text_field(step, "summary") : "");
    }
    for (const Value& request : list_field(failed, "steps")) {
        add(". Done on ",
            !has_succeeded(failed) && is_change_done(request) ? text_field(request, "member") : "");
    }
    add(". ", text_field(failed, "advice"));
    return text;
}

Value failure_of(const PatctlResult& run, const Steps& steps) {
    if (!run.exit_code) {
        return failure(
            "unknown", "may_have_been_sent",
            "patctl was killed during the change. Check the cluster before you repeat it");
    }
    if (steps.empty()) {
        return failure_without_steps(*run.exit_code, run.last_message());
    }
    const auto failed = std::ranges::find_if_not(steps, has_succeeded);
    const Value& step = failed != steps.end() ? *failed : steps.back();
    Value error = object_field(step, "error");
    const std::string message = failure_message(run, steps, step);
    const std::string reason = outcome_field(step, "reason");
    if (run.exit_code == patctl::exit_unknown || outcome_field(step, "kind") == "unknown") {
        return failure("unknown", "may_have_been_sent", message, reason);
    }
    if (failed == steps.end() || run.exit_code == patctl::exit_partly ||
        std::ranges::any_of(steps, has_changed)) {
        return failure("incomplete", "answered", message, reason);
    }
    if (text_field(error, "kind") == "conflict") {  // The state of the cluster forbids the change.
        return failure("rejected", "answered", message, "conflict");
    }
    if (error.find("kind") != nullptr) {
        error.set("message", message);
        error.set("reason", {});
        return error;
    }
    return failure(outcome_field(step, "kind"), "answered", message, reason);
}

}  // namespace

Value change_answer(const PatctlResult& run, bool is_plan) {
    const Steps steps = run.documents();
    const bool is_success = run.exit_code == patctl::exit_done;
    return Value::object({{"exit_code", or_null(run.exit_code)},
                          {"steps", patroni::codec::array_of(steps)},
                          {"message", or_null(run.last_message())},
                          {"result", !is_plan && is_success ? result_of(run, steps) : Value()},
                          {"failure", !is_plan && !is_success ? failure_of(run, steps) : Value()}});
}

}  // namespace follow
