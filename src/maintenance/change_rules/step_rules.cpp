#include "change_rules/step_rules.hpp"

#include "change_rules/plan_parts.hpp"

#include <algorithm>

namespace patroni::change_rules {
namespace {

int badness(OutcomeKind kind) {
    switch (kind) {
        case OutcomeKind::done:
            return 0;
        case OutcomeKind::scheduled:
            return 1;
        case OutcomeKind::unsupported:
            return 2;
        case OutcomeKind::rejected:
            return 3;
        case OutcomeKind::incomplete:
        case OutcomeKind::unknown:
            break;
    }
    return 4;
}

Outcome unsent_outcome(const Error& error) {
    Outcome outcome;
    outcome.kind =
        error.kind == ErrorKind::unsupported ? OutcomeKind::unsupported : OutcomeKind::rejected;
    outcome.message = "not sent";
    outcome.error = error;
    return outcome;
}

}  // namespace

std::optional<Value> config_patch(const OperationPlan& plan) {
    if (const auto* pause = std::get_if<SetPause>(&plan.action)) {
        return Value::object({{"pause", pause->on ? Value(true) : Value()}});
    }
    if (const auto* demote = std::get_if<DemoteCluster>(&plan.action)) {
        return standby_patch(demote->source, plan.seen.config);
    }
    if (std::holds_alternative<PromoteCluster>(plan.action)) {
        return Value::object({{"standby_cluster", Value()}});
    }
    const auto* change = std::get_if<ChangeConfig>(&plan.action);
    return change != nullptr ? std::optional(change->patch) : std::nullopt;
}

Outcome worst_outcome(const std::vector<RequestResult>& steps) {
    Outcome worst;
    worst.kind = OutcomeKind::done;
    for (const auto& step : steps) {
        const Outcome outcome = step.outcome ? *step.outcome : unsent_outcome(step.outcome.error());
        if (&step == steps.data() || badness(outcome.kind) > badness(worst.kind)) {
            worst = outcome;
            if (steps.size() > 1 && outcome.kind != OutcomeKind::done) {
                worst.message = step.member + ": " + outcome.message;
            }
        }
    }
    const auto has_changed = [](const RequestResult& step) {
        return step.outcome && step.outcome->has_had_effect();
    };
    if (has_failed(worst) && std::ranges::any_of(steps, has_changed)) {
        worst.kind = OutcomeKind::incomplete;
    }
    return worst;
}

bool has_failed(const Outcome& outcome) {
    return outcome.kind == OutcomeKind::rejected || outcome.kind == OutcomeKind::unsupported ||
           outcome.kind == OutcomeKind::incomplete;
}

bool must_stop(const Action& action, const Result<Outcome>& last) {
    const auto* restart = std::get_if<RestartMembers>(&action);
    const bool is_disruptive = restart != nullptr
                                   ? !restart->how.schedule
                                   : std::holds_alternative<ReinitializeMembers>(action);
    return is_disruptive &&
           (!last || !(last->as_asked() || last->reason == Reason::conditions_not_met));
}

void accept_without_pending_restart(const Action& action, Result<Outcome>& outcome) {
    const auto* restart = std::get_if<RestartMembers>(&action);
    if (restart != nullptr && restart->how.only_if_pending && !restart->how.role &&
        !restart->how.postgres_version && outcome &&
        outcome->reason == Reason::conditions_not_met) {
        outcome->kind = OutcomeKind::done;
        outcome->message = "no restart was pending";
    }
}

}  // namespace patroni::change_rules
