#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "change_rules/leader_request.hpp"
#include "change_rules/plan_parts.hpp"
#include "cluster_settings/setting_value.hpp"
#include "rest/encode.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_rules {
namespace {

/// For a cluster without candidates: all members except the leader then have the tag.
std::string no_candidate_text(const Cluster& seen) {
    std::vector<const PublishedMember*> tagged;
    for (const PublishedMember& member : seen.members) {
        if (member.name != seen.leader) {
            tagged.push_back(&member);
        }
    }
    std::string text = "there is no failover candidate";
    if (!tagged.empty()) {
        text += ": " + names_of(tagged) + (tagged.size() == 1 ? " has" : " have") +
                " the nofailover tag or failover_priority 0";
    }
    return text;
}

void check_candidate(OperationPlan& plan, const std::optional<std::string>& candidate) {
    const auto possible = candidates(plan.seen);
    if (possible.empty()) {
        refuse(plan, Reason::no_candidate, no_candidate_text(plan.seen));
    } else if (candidate && candidate == plan.seen.leader) {
        refuse(plan, Reason::same_member, in_quotes(*candidate) + " is already the leader");
    } else if (candidate && std::ranges::count(possible, *candidate, [](const auto* member) {
                                return member->name;
                            }) == 0) {
        refuse(plan, Reason::candidate_unknown,
               in_quotes(*candidate) +
                   (plan.seen.find(*candidate) != nullptr ? " has the nofailover tag"
                                                          : absence_reason(plan, *candidate)) +
                   ". The candidates are: " + names_of(possible));
    }
}

/// False only if the cluster is in synchronous mode and needs another candidate.
bool is_synchronous(const OperationPlan& plan, std::string_view member) {
    return !plan.seen.sync || plan.seen.sync->contains(member) || plan.seen.sync->leader == member;
}

/// Why the leader's Patroni refuses every named candidate; empty: it does not.
std::string quorum_refusal(const OperationPlan& plan) {
    const PublishedMember* leader = find_leader(plan.seen);
    const bool is_quorum = plan.seen.quorum_mode && plan.seen.sync && leader != nullptr;
    return is_quorum && cluster_settings::switchover_quorum(
                            leader->patroni_version, plan.seen.sync->quorum.value_or(0), true) > 0
               ? "Patroni " + escape_untrusted(leader->patroni_version, 32) + " on the leader " +
                     in_quotes(leader->name) +
                     " refuses a named candidate while commits need a quorum. "
               : std::string();
}

void set_request(OperationPlan& plan, std::string summary) {
    const LeaderRequest request = leader_request(plan);
    if (request.api) {
        plan.requests.push_back({receiver_of(plan)->name, *request.api,
                                 "POST /" + std::string(to_string(request.kind))});
    }
    plan.summary = std::move(summary);
}

/// Patroni checks a scheduled switchover only when it is due. So the leader and the candidate are
/// always checked here.
void check_switchover(OperationPlan& plan, const Switchover& action) {
    if (!plan.seen.leader) {
        return refuse(plan, Reason::no_leader, "the cluster has no leader to switch from");
    }
    if (refuse_unknown_name(plan, plan.seen.leader) ||
        refuse_unknown_name(plan, action.candidate)) {
        return;
    }
    if (action.leader && action.leader != plan.seen.leader) {
        return refuse(
            plan, Reason::leader_mismatch,
            "the leader is " + in_quotes(*plan.seen.leader) + ", not " + in_quotes(*action.leader));
    }
    if (action.at && is_paused(plan)) {
        return refuse(plan, Reason::paused,
                      "a switchover cannot be scheduled while the cluster is paused");
    }
    if (!action.candidate && is_paused(plan)) {
        return refuse(plan, Reason::candidate_required,
                      "a switchover needs a candidate while the cluster is paused");
    }
    check_candidate(plan, action.candidate);
    if (plan.refusal || !action.candidate) {
        return;
    }
    if (!is_synchronous(plan, *action.candidate)) {
        return refuse(plan, Reason::candidate_not_sync,
                      in_quotes(*action.candidate) + " is not a synchronous standby");
    }
    if (const auto reason = quorum_refusal(plan); !reason.empty()) {
        refuse(plan, Reason::none, reason + "Let Patroni choose the candidate, or update Patroni");
        plan.refusal->kind = OutcomeKind::unsupported;
    }
}

/// Patroni restarts PostgreSQL on the old leader.
void warn_of_leader_restart(PlanDraft& plan) {
    add_effect(plan,
               "all connections to the leader " + in_quotes(*plan.seen.leader) + " are closed");
    warn_of_dropped_restart(plan, *plan.seen.leader);
    const Value pending = pending_on_leader(plan);
    if (pending.if_object() != nullptr && !pending.if_object()->empty()) {
        add_effect(plan, in_quotes(*plan.seen.leader) + " restarts with its pending settings: " +
                             joined(*pending.if_object(), ", ",
                                    [](const auto& setting) {
                                        return escape_untrusted(setting.first, 128);
                                    }) +
                             ". With a wrong value it does not start again");
    }
}

}  // namespace

void plan_action(PlanDraft& plan, const Switchover& action) {
    check_switchover(plan, action);
    if (plan.refusal) {
        return;
    }
    if (!action.at) {
        warn_of_leader_restart(plan);
    }
    if (plan.seen.scheduled_switchover) {
        warn(plan, WarningKind::replaced_switchover,
             "it replaces the switchover that is scheduled at " +
                 shown_word(plan.seen.scheduled_switchover->at));
    }
    const std::string when = action.at ? " at " + rest::schedule_text(*action.at) : std::string();
    set_request(plan, "switch over from " + in_quotes(*plan.seen.leader) + " to " +
                          (action.candidate ? in_quotes(*action.candidate)
                                            : std::string("the healthiest candidate")) +
                          when);
}

void plan_action(PlanDraft& plan, const Failover& action) {
    if (action.candidate.empty()) {
        const auto possible = candidates(plan.seen);
        return refuse(plan, Reason::candidate_required,
                      "a failover needs a candidate" +
                          (possible.empty() ? ", but " + no_candidate_text(plan.seen)
                                            : ". The candidates are: " + names_of(possible)));
    }
    if (refuse_unknown_name(plan, action.candidate)) {
        return;
    }
    check_candidate(plan, action.candidate);
    if (plan.refusal) {
        return;
    }
    if (!is_synchronous(plan, action.candidate)) {
        if (!plan.accept.asynchronous) {
            return refuse(
                plan, Reason::candidate_not_sync,
                in_quotes(action.candidate) +
                    " is not a synchronous standby: commits that it has not received would "
                    "be lost. To accept that, set accept.asynchronous");
        }
        warn(plan, WarningKind::asynchronous_candidate,
             in_quotes(action.candidate) + " is not a synchronous standby");
    }
    const PublishedMember* candidate = plan.seen.find(action.candidate);
    warn(plan, WarningKind::unreceived_commits,
         "commits that " + in_quotes(action.candidate) + " has not received are lost" +
             (candidate && candidate->lag ? ". By its last published position, it is " +
                                                byte_size_text(*candidate->lag) + " behind"
                                          : std::string()));
    if (const auto reason = quorum_refusal(plan); !reason.empty()) {
        warn(plan, WarningKind::ignored_failover,
             reason + "It ignores the failover while it is running");
    }
    set_request(plan, "fail over to " + in_quotes(action.candidate));
}

/// Patroni can cancel only a scheduled request. Any other one is removed from the DCS.
void plan_action(PlanDraft& plan, const CancelScheduledSwitchover&) {
    if (const auto& waiting = plan.seen.waiting_switchover) {
        plan.summary = "cancel the pending " +
                       std::string(waiting->from ? "switchover" : "failover") +
                       (waiting->to ? " to " + in_quotes(*waiting->to) : "");
        return;
    }
    if (!plan.seen.scheduled_switchover) {
        return refuse(plan, Reason::nothing_to_do, "no switchover is scheduled");
    }
    request_any_member(
        plan, "DELETE /switchover",
        "cancel the switchover scheduled at " + shown_word(plan.seen.scheduled_switchover->at));
}

}  // namespace patroni::change_rules
