#include "change_rules/plan_match.hpp"

#include "base/text.hpp"
#include "change_rules/fingerprint.hpp"
#include "change_rules/plan.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_rules {
namespace {

std::string leader_text(const Cluster& cluster) {
    return cluster.leader ? "the leader is " + in_quotes(*cluster.leader) : "there is no leader";
}

}  // namespace

Outcome mismatch(Reason reason, const std::string& change) {
    Outcome refusal;
    refusal.kind = OutcomeKind::rejected;
    refusal.reason = reason;
    refusal.message = "the cluster no longer matches the plan: " + change + ". Prepare a new plan";
    return refusal;
}

std::optional<Outcome> find_mismatch(const OperationPlan& plan, Cluster now) {
    // The caller may have edited the plan, so both sides are planned again.
    OperationPlan before = make_plan(plan.seen, plan.action, plan.accept);
    if (now.leader && now.leader != plan.seen.leader) {
        return mismatch(Reason::leader_mismatch, leader_text(now) + " now");
    }
    for (PublishedMember& member : now.members) {
        const PublishedMember* old = plan.seen.find(member.name);
        if (old == nullptr) {
            continue;
        }
        member.server_version = old->server_version;
        const bool is_receiver =
            !plan.one_is_enough &&
            std::ranges::count(plan.requests, member.name, &PlannedRequest::member) > 0;
        if (is_receiver && member.api != old->api) {
            return mismatch(Reason::conflict, in_quotes(member.name) + " has another address now");
        }
    }
    // Members that are down do not report it.
    if (!now.initialize || !plan.seen.initialize) {
        now.initialize = plan.seen.initialize;
    }
    const OperationPlan fresh = make_plan(now, plan.action, plan.accept);
    if (fresh.refusal && !before.refusal) {
        return mismatch(fresh.refusal->reason, fresh.refusal->message);
    }
    // The lock of a failed leader can end at any moment. A failover or a restart is still wanted.
    if (now.leader != plan.seen.leader) {
        before.seen.leader.reset();
        before = make_plan(before.seen, plan.action, plan.accept);
    }
    if (cluster_facts(fresh) != cluster_facts(before) ||
        action_facts(fresh) != action_facts(before)) {
        return refuse_other_plan(fresh);
    }
    return std::nullopt;
}

Outcome refuse_other_plan(const OperationPlan& plan) {
    std::string state = leader_text(plan.seen);
    if (plan.seen.paused == true) {
        state += ", the cluster is paused";
    }
    if (const auto& scheduled = plan.seen.scheduled_switchover) {
        state += ", a switchover is scheduled at " + shown_word(scheduled->at);
    }
    return mismatch(Reason::conflict,
                    "now " + state + ", and the plan would be to " + plan.summary);
}

}  // namespace patroni::change_rules
