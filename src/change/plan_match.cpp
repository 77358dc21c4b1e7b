#include "change/plan_match.hpp"

#include "base/text.hpp"
#include "change/plan.hpp"
#include "codec/json.hpp"
#include "transport/digest.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change {
namespace {

Outcome mismatch(Reason reason, const std::string& change) {
    Outcome refusal;
    refusal.kind = OutcomeKind::rejected;
    refusal.reason = reason;
    refusal.message = "the cluster no longer matches the plan: " + change + ". Prepare a new plan";
    return refusal;
}

std::string leader_text(const Cluster& cluster) {
    return cluster.leader ? "the leader is " + in_quotes(*cluster.leader) : "there is no leader";
}

}  // namespace

std::string fingerprint(const OperationPlan& plan) {
    const Cluster& seen = plan.seen;
    Value::Array facts{plan.scope,
                       plan.group.value_or(-1),
                       seen.initialize.value_or(""),
                       seen.leader.value_or(""),
                       seen.paused.value_or(false),
                       seen.standby_cluster,
                       static_cast<std::int64_t>(plan.action.index())};
    if (const auto& scheduled = seen.scheduled_switchover) {
        facts.emplace_back(scheduled->at + " " + scheduled->to.value_or(""));
    }
    // The summary of a leader change has only one more fact, the candidate. `drain` chooses it when
    // the change begins.
    if (!plan.leader_request) {
        facts.emplace_back(plan.summary);
    }
    constexpr std::size_t k_digits = 16;
    const std::string text = codec::to_json(Value(std::move(facts)));
    return transport::sha256(text).value_or(text).substr(0, k_digits);
}

std::optional<Outcome> find_mismatch(const OperationPlan& plan, Cluster now) {
    // The caller may have edited the plan, so both sides are planned again.
    OperationPlan before = make_plan(plan.seen, plan.action);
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
    const OperationPlan fresh = make_plan(now, plan.action);
    if (fresh.refusal && !before.refusal) {
        return mismatch(fresh.refusal->reason, fresh.refusal->message);
    }
    // The lock of a failed leader can end at any moment. A failover or a restart is still wanted.
    if (now.leader != plan.seen.leader) {
        before.seen.leader.reset();
        before = make_plan(before.seen, plan.action);
    }
    return find_mismatch(fresh, std::vector{fingerprint(before)});
}

std::optional<Outcome> find_mismatch(const OperationPlan& plan,
                                     const std::vector<std::string>& approved) {
    if (std::ranges::count(approved, fingerprint(plan)) > 0) {
        return std::nullopt;
    }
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

}  // namespace patroni::change
