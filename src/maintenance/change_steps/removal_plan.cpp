#include "change_steps/removal_plan.hpp"

#include "advice/cluster_state.hpp"
#include "change_rules/plan.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "rest/command_outcome.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace patroni::change_steps {
namespace {

bool has_member_keys(const Result<OperationPlan>& plan) {
    return plan && plan->refusal && plan->refusal->reason == Reason::conditions_not_met;
}

bool is_running(const MemberHealth& member) {
    return advice::is_responding(member) || member.postgres_listens == true;
}

/// Registrator may not list a member that has a key.
bool responds_at_published_address(Session& session, const OperationPlan& plan) {
    return !session.has_dcs() &&
           !session.requests()
                .poll(plan, change_rules::leader_first(plan.seen), k_probe_timeout)
                .empty();
}

/// In a paused cluster, PostgreSQL outlives its Patroni. Only the keys have its address.
bool may_have_running_member(Session& session, const OperationPlan& plan) {
    const auto now = session.status(plan.scope, k_status_timeout, &plan.seen);
    if (!now) {
        return now.error().kind != ErrorKind::not_found;
    }
    return std::ranges::any_of(now->members, is_running);
}

}  // namespace

Result<OperationPlan> plan_removal(Changer& changer, const std::string& cluster,
                                   const RemoveCluster& task) {
    auto plan = changer.plan(cluster, task);
    if (!task.waits_for_expiry || !has_member_keys(plan) ||
        responds_at_published_address(changer.session(), *plan)) {
        return plan;
    }
    StepLoop& loop = changer.session().loop();
    // A member that this host cannot reach renews its key. A DCS can also delete a key late.
    const auto renewed_at =
        std::chrono::steady_clock::now() +
        2 * std::chrono::seconds(cluster_settings::number_in_effect(plan->seen.config, "ttl"));
    const std::string state = "no member is responding, but their keys have not expired yet";
    bool is_reported = false;
    while (has_member_keys(plan) && std::chrono::steady_clock::now() < renewed_at &&
           !may_have_running_member(changer.session(), *plan)) {
        if (!std::exchange(is_reported, true)) {
            loop.report_state("waiting: " + state);
        }
        loop.sleep(changer.session().reader().delay(plan->scope));
        plan = changer.plan(cluster, task);
        if (loop.has_timed_out()) {
            return expired_wait(state + ". Nothing was changed");
        }
    }
    if (plan && plan->refusal && plan->refusal->reason == Reason::no_cluster) {
        plan->refusal =
            rest::rejected_outcome(Reason::nothing_to_do, "all keys of the cluster have expired");
    }
    return plan;
}

}  // namespace patroni::change_steps
