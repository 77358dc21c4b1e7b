#include "change_rules/catch_up.hpp"

#include "change_rules/plan.hpp"

#include <algorithm>

namespace patroni::change_rules {

bool accepts_candidate_behind(const OperationPlan& plan) {
    const auto* failover = std::get_if<Failover>(&plan.action);
    return failover != nullptr && plan.accept.data_loss && !failover->requires_catch_up;
}

const PublishedMember* replaced_primary(const Cluster& seen) {
    if (seen.leader) {
        return find_leader(seen);
    }
    const auto found = std::ranges::find_if(seen.members, [](const PublishedMember& member) {
        return parse_role(member.role_reported) == Role::primary;
    });
    return found != seen.members.end() ? &*found : nullptr;
}

std::vector<const PublishedMember*> possible_leaders(const OperationPlan& plan) {
    const auto named = candidate_of(plan);
    auto members = candidates(plan.seen);
    std::erase_if(members, [&](const PublishedMember* member) {
        return named ? member->name != *named
                     : plan.seen.sync && !plan.seen.sync->contains(member->name);
    });
    return members;
}

std::chrono::milliseconds catch_up_timeout(const OperationPlan& plan,
                                           std::chrono::milliseconds timeout) {
    // Then the positions are needed only for a warning, and for the report of a loss.
    constexpr std::chrono::milliseconds k_accepted_timeout{1000};
    return accepts_candidate_behind(plan) ? std::min(timeout, k_accepted_timeout) : timeout;
}

void apply_catch_up(const CatchUp& result, OperationPlan& plan) {
    const auto add = [&](Finding::Severity severity, const std::string& message, bool loses_data) {
        if (std::ranges::count(plan.warnings, message) > 0) {
            return;
        }
        plan.findings.push_back({.kind = Finding::Kind::candidate_behind,
                                 .severity = severity,
                                 .member = candidate_of(plan).value_or(""),
                                 .message = message,
                                 .loses_data = loses_data});
        if (severity == Finding::Severity::warning) {
            plan.warnings.push_back(message);
        }
    };
    for (const std::string& warning : result.warnings) {
        add(Finding::Severity::warning, warning, false);
    }
    if (result.refusal && accepts_candidate_behind(plan)) {
        add(Finding::Severity::warning, result.refusal->message, true);
    } else if (result.refusal) {
        add(Finding::Severity::refusal, result.refusal->message, true);
        plan.refusal = result.refusal;
    }
}

}  // namespace patroni::change_rules
