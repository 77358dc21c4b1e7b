#include "change_rules/effect.hpp"

#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/step_rules.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/leader_change.hpp"
#include "codec/pod_text.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace patroni::change_rules {
namespace {

/// Has one operator for each action, which is true if the cluster shows the result.
class Observation {
public:
    Observation(const OperationPlan& plan, const Outcome& outcome, const Cluster& now,
                const std::set<std::string>& affected)
        : plan_(plan), outcome_(outcome), now_(now), affected_(affected) {}

    std::optional<Outcome> outcome() {
        if (!std::visit(*this, plan_.action)) {
            return std::nullopt;
        }
        Outcome seen = outcome_;
        if (seen.kind == OutcomeKind::unknown) {
            seen.reason = Reason::none;
            seen.error.reset();
            seen.message = "confirmed in the cluster";
            // A hung member handles the request when it recovers. It then refuses a switchover,
            // because that names the former leader.
            if (std::holds_alternative<Failover>(plan_.action) && outcome_.http_status == 0 &&
                !plan_.requests.empty()) {
                seen.message += ", but " + in_quotes(plan_.requests.front().member) +
                                " has not responded and may still carry out the request";
            }
        }
        const bool waits = is_scheduled_switchover(plan_);
        seen.kind = waits || outcome_.kind == OutcomeKind::scheduled ? OutcomeKind::scheduled
                                                                     : OutcomeKind::done;
        if (codec::changes_leader(plan_) && !waits) {
            seen.new_leader = now_.leader;
            const auto wanted = candidate_of(plan_);
            if (wanted && !wanted->empty() && now_.leader != wanted) {
                seen.reason = Reason::other_member_won;
                seen.message = "another member became leader instead of the candidate";
            }
        }
        return seen;
    }

    bool operator()(const Switchover& action) const {
        return action.at ? is_scheduled_for(*action.at) : leader_changed();
    }
    bool operator()(const Failover&) const { return leader_changed(); }
    bool operator()(const CancelScheduledSwitchover&) const {
        return !now_.scheduled_switchover && !now_.waiting_switchover;
    }
    bool operator()(const RestartMembers& action) const {
        return all_requested([&](const PublishedMember& member) {
            return action.how.schedule ? has_new_schedule(member) : was_restarted(member);
        });
    }
    /// The member key keeps the schedule until the next HA loop.
    bool operator()(const CancelRestarts&) const {
        return all_requested([&](const PublishedMember& member) {
            return member.scheduled_restart.is_null() || affected_.contains(member.name);
        });
    }
    /// Patroni responds before it stops the old PostgreSQL. So the member must have been down
    /// since.
    bool operator()(const ReinitializeMembers&) const {
        return all_requested([&](const PublishedMember& member) {
            return runs(member) && affected_.contains(member.name);
        });
    }
    /// The DCS does not show a reload.
    bool operator()(const ReloadMembers&) const { return !is_unanswered(); }
    /// Each member publishes the mode that it has read. New members are ignored. Without a
    /// response, the configuration must show the mode as well.
    bool operator()(const SetPause& action) const {
        return (!is_unanswered() || now_.config.is_null() ||
                cluster_settings::is_truthy(now_.config.find("pause")) == action.on) &&
               std::ranges::all_of(now_.members, [&](const PublishedMember& member) {
                   return plan_.seen.find(member.name) == nullptr || !member.api ||
                          codec::is_down(member.pod) || member.paused == action.on;
               });
    }
    bool operator()(const ChangeConfig& action) const {
        Value config = now_.config;
        return config.if_object() != nullptr &&
               !cluster_settings::patch_config(config, action.patch);
    }
    /// The leader follows the configuration one HA loop later.
    bool operator()(const DemoteCluster&) const {
        const PublishedMember* before = plan_.seen.leader ? now_.find(*plan_.seen.leader) : nullptr;
        return is_configured_standby().value_or(true) && leads_as(Role::standby_leader) &&
               before != nullptr && runs(*before);
    }
    bool operator()(const PromoteCluster&) const {
        return !is_configured_standby().value_or(false) && leads_as(Role::primary);
    }
    bool operator()(const RemoveCluster&) const {
        return now_.objects ? now_.objects->empty() : now_.keys.empty();
    }

private:
    bool is_unanswered() const { return outcome_.kind == OutcomeKind::unknown; }

    static bool runs(const PublishedMember& member) { return member.state_reported == "running"; }

    /// Patroni may store the time without microseconds.
    bool is_scheduled_for(WallTime wanted) const {
        if (!now_.scheduled_switchover) {
            return false;
        }
        const auto at = Timestamp::parse(now_.scheduled_switchover->at);
        return !at || !at->time || std::chrono::abs(*at->time - wanted) < std::chrono::seconds(1);
    }

    bool has_new_schedule(const PublishedMember& now) const {
        const PublishedMember* before = plan_.seen.find(now.name);
        return !now.scheduled_restart.is_null() &&
               !(is_unanswered() && before != nullptr &&
                 now.scheduled_restart == before->scheduled_restart);
    }

    /// Without a response, a restart is proved if PostgreSQL was down, or if its pending restart is
    /// done.
    bool was_restarted(const PublishedMember& now) const {
        const PublishedMember* before = plan_.seen.find(now.name);
        return runs(now) &&
               (!is_unanswered() || affected_.contains(now.name) ||
                (before != nullptr && before->pending_restart && !now.pending_restart));
    }

    /// The promotion takes some seconds longer than the change of the leader lock.
    bool leader_changed() const {
        return now_.leader != plan_.seen.leader && !now_.scheduled_switchover &&
               (leads_as(Role::primary) || leads_as(Role::standby_leader));
    }

    template <class Holds>
    bool all_requested(Holds holds) const {
        return std::ranges::all_of(plan_.requests, [&](const PlannedRequest& request) {
            const PublishedMember* member = now_.find(request.member);
            return member != nullptr && holds(*member);
        });
    }

    /// nullopt: the configuration is unknown.
    std::optional<bool> is_configured_standby() const {
        return now_.config.if_object() != nullptr
                   ? std::optional(cluster_settings::is_standby_cluster(now_.config))
                   : std::nullopt;
    }

    bool leads_as(Role role) const {
        const PublishedMember* leader = find_leader(now_);
        return leader != nullptr && runs(*leader) && parse_role(leader->role_reported) == role;
    }

    const OperationPlan& plan_;
    const Outcome& outcome_;
    const Cluster& now_;
    const std::set<std::string>& affected_;
};

}  // namespace

std::optional<Outcome> observed_outcome(const OperationPlan& plan, const Outcome& outcome,
                                        const Cluster& now, const std::set<std::string>& affected) {
    if (plan.refusal || has_failed(outcome)) {
        return outcome;
    }
    // Without members, conditions on all of them would be true.
    const bool needs_members = !std::holds_alternative<RemoveCluster>(plan.action) &&
                               !std::holds_alternative<ChangeConfig>(plan.action);
    if (now.members.empty() && needs_members) {
        return std::nullopt;
    }
    return Observation(plan, outcome, now, affected).outcome();
}

}  // namespace patroni::change_rules
