#include "base/text.hpp"
#include "change_rules/plan_parts.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "observe/published_addresses.hpp"
#include "rest/encode.hpp"

#include <algorithm>

namespace patroni::change_rules {
namespace {

/// The leader is last, so a setting that prevents a restart is noticed on a replica. PostgreSQL
/// also needs a higher `max_connections` on the standbys first. For a lower one, the leader is
/// first.
std::vector<const PublishedMember*> restart_order(const OperationPlan& plan) {
    std::vector<const PublishedMember*> order;
    for (const PublishedMember& member : plan.seen.members) {
        order.push_back(&member);
    }
    const bool is_leader_first = cluster_settings::lowers_limits(pending_on_leader(plan));
    std::ranges::stable_partition(order, [&](const auto* member) {
        return (member->name == plan.seen.leader) == is_leader_first;
    });
    return order;
}

bool is_selected(const OperationPlan& plan, const WhichMembers& which,
                 const PublishedMember& member) {
    const bool leads = member.name == plan.seen.leader;
    return (which.names.empty() || std::ranges::count(which.names, member.name) > 0) &&
           (!which.role || leads == (*which.role != Role::replica));
}

/// Plans one request for each selected member that fits `filter`. One unknown name refuses all of
/// them: it may be a typing error. `none_message`: the refusal if no member fits.
template <class Filter>
void request_each_member(PlanDraft& plan, const WhichMembers& which, const char* call,
                         std::string_view what, Filter filter, const char* none_message = "") {
    for (const std::string& name : which.names) {
        if (plan.seen.find(name) == nullptr) {
            return refuse(plan, Reason::candidate_unknown,
                          in_quotes(name) + absence_reason(plan, name) +
                              ". The members are: " + names_of(restart_order(plan)));
        }
    }
    for (const GoneMember& gone :
         which.names.empty() ? plan.seen.gone : decltype(plan.seen.gone)()) {
        warn(plan, WarningKind::skipped_member,
             in_quotes(gone.name) +
                 " is skipped: its member key has expired, so its Patroni is stopped or hung");
    }
    if (std::ranges::none_of(plan.seen.members, [&](const PublishedMember& member) {
            return is_selected(plan, which, member);
        })) {
        return refuse(plan, Reason::candidate_unknown, "there is no such member");
    }
    std::string names;
    for (const PublishedMember* member : restart_order(plan)) {
        if (!is_selected(plan, which, *member) || !filter(*member)) {
            continue;
        }
        if (!member->api) {
            return refuse(plan, Reason::bad_request,
                          in_quotes(member->name) + " has no REST API address in the DCS");
        }
        if (is_through_seed(member->api)) {
            return refuse(plan, Reason::bad_request,
                          in_quotes(member->name) + " responds only at " + member->api->text() +
                              ", where a load balancer could send this request to another member. "
                              "Give its own address with " +
                              std::string(observe::k_address_option));
        }
        plan.requests.push_back({member->name, *member->api, call});
        names += (names.empty() ? "" : ", ") + in_quotes(member->name);
    }
    if (names.empty()) {
        return refuse(plan, Reason::nothing_to_do, none_message);
    }
    plan.summary = std::string(what) + " " + names;
}

/// A standby stops if its primary has higher limits, such as `max_connections`.
void warn_of_raised_limits(PlanDraft& plan) {
    const Value reason = pending_on_leader(plan);
    const auto raised = cluster_settings::raised_limits(reason);
    if (raised.empty() || !has_request(plan, *plan.seen.leader)) {
        return;
    }
    for (const PublishedMember& member : plan.seen.members) {
        if (member.pending_restart && !has_request(plan, member.name)) {
            warn(plan, WarningKind::raised_limits,
                 joined(raised, ", ") + (raised.size() == 1 ? " is" : " are") +
                     " raised. Restart the replicas first, or they stop. A rolling restart "
                     "does that");
            return;
        }
    }
}

/// A standby does not start with lower limits than its primary. So Patroni starts it with the old
/// ones, and the restart stays pending.
void warn_of_kept_limits(PlanDraft& plan) {
    const Cluster& seen = plan.seen;
    const PublishedMember* leader = find_leader(seen);
    const auto kept_by_leader = cluster_settings::lowered_limits(pending_on_leader(plan));
    for (const PlannedRequest& request : plan.requests) {
        if (leader != nullptr && request.member == leader->name && !seen.standby_cluster) {
            return;  // The replicas restart later, and then accept the lower limits.
        }
        auto kept = cluster_settings::lowered_limits(cluster_settings::pending_changes(
            seen.find(request.member)->pending_restart_reason, seen.config));
        if (!seen.standby_cluster) {
            std::erase_if(kept, [&](std::string_view limit) {
                return std::ranges::count(kept_by_leader, limit) == 0;
            });
        }
        if (!kept.empty()) {
            warn(plan, WarningKind::kept_limits,
                 "the restart of " + in_quotes(request.member) + " does not lower " + joined(kept) +
                     ". " +
                     (seen.standby_cluster
                          ? "The primary of the source cluster must have the lower value first"
                          : "Restart the leader first: " + in_quotes(leader->name)));
        }
    }
}

void warn_of_overridden_settings(PlanDraft& plan) {
    for (const PublishedMember& member : plan.seen.members) {
        const Value& reason = member.pending_restart_reason;
        const Value changes = cluster_settings::pending_changes(reason, plan.seen.config);
        if (changes == reason || !has_request(plan, member.name)) {
            continue;
        }
        for (const auto& [name, change] : *reason.if_object()) {
            if (changes.find(name) == nullptr) {
                warn(plan, WarningKind::overridden_setting,
                     "a restart does not change " + escape_untrusted(name, 128) + " of " +
                         in_quotes(member.name) +
                         ": the dynamic configuration overrides ALTER SYSTEM. Reset it there with "
                         "ALTER SYSTEM RESET");
            }
        }
    }
}

void warn_of_stopped_writes(OperationPlan& plan) {
    const Cluster& seen = plan.seen;
    if (seen.leader && has_request(plan, *seen.leader) && !seen.standby_cluster) {
        add_effect(plan,
                   "writes are interrupted until the leader " + in_quotes(*seen.leader) +
                       " is running again",
                   Finding::Kind::downtime);
    }
}

}  // namespace

void warn_of_joint_restart(OperationPlan& plan) {
    if (plan.requests.size() < 2) {
        return;
    }
    const bool stops_cluster = plan.requests.size() == plan.seen.members.size();
    const std::string effect =
        stops_cluster ? "all members restart at the same time, so no reads or writes are possible"
                      : "these members restart at the same time";
    warn(plan, Finding{.kind = Finding::Kind::downtime,
                       .message = effect + ". Give each member its own time, or use a rolling "
                                           "restart",
                       .stops_cluster = stops_cluster});
}

void warn_of_dropped_restart(PlanDraft& plan, const std::string& member) {
    const PublishedMember* found = plan.seen.find(member);
    if (found != nullptr && !found->scheduled_restart.is_null()) {
        warn(plan, WarningKind::dropped_restart,
             "it cancels the restart of " + in_quotes(member) + " that is scheduled at " +
                 shown_word(codec::text_field(found->scheduled_restart, "schedule")));
    }
}

void plan_action(PlanDraft& plan, const RestartMembers& action) {
    if (action.how.schedule && is_paused(plan)) {
        return refuse(plan, Reason::paused,
                      "a restart cannot be scheduled while the cluster is paused");
    }
    // For a scheduled restart, the members that need it are not known yet.
    const bool only_pending = action.how.only_if_pending && !action.how.schedule;
    request_each_member(
        plan, action.which, "POST /restart",
        action.how.schedule ? "at " + rest::schedule_text(*action.how.schedule) + " restart"
                            : std::string("restart"),
        [only_pending](const PublishedMember& member) {
            return !only_pending || member.pending_restart;
        },
        "no member needs a restart. Patroni notices ALTER SYSTEM only after a reload");
    warn_of_kept_limits(plan);
    if (plan.refusal) {
        return;
    }
    warn_of_stopped_writes(plan);
    if (action.how.schedule) {
        return warn_of_joint_restart(plan);
    }
    add_effect(plan, "all connections to these members are closed");
    warn_of_raised_limits(plan);
    warn_of_overridden_settings(plan);
    for (const PlannedRequest& request : plan.requests) {
        warn_of_dropped_restart(plan, request.member);
    }
}

void plan_action(PlanDraft& plan, const CancelRestarts& action) {
    request_each_member(
        plan, action.which, "DELETE /restart", "cancel the scheduled restart of",
        [](const PublishedMember& member) {
            // Without a state, nothing is known about its schedule either.
            return !member.scheduled_restart.is_null() || member.state_reported.empty();
        },
        "no restart is scheduled");
}

void plan_action(PlanDraft& plan, const ReinitializeMembers& action) {
    // Without names, this would delete all copies of the data.
    if (action.which.names.empty()) {
        return refuse(plan, Reason::bad_request, "name the replicas to reinitialize");
    }
    if (!plan.seen.leader) {
        return refuse(plan, Reason::no_leader, "there is no leader to copy the data from");
    }
    if (std::ranges::count(action.which.names, *plan.seen.leader) > 0) {
        return refuse(plan, Reason::is_leader, in_quotes(*plan.seen.leader) + " is the leader");
    }
    request_each_member(plan, action.which, "POST /reinitialize", "reinitialize",
                        [](const PublishedMember&) { return true; });
    warn(plan, WarningKind::deleted_data,
         action.which.names.size() == 1 ? "its data directory is deleted and rebuilt"
                                        : "their data directories are deleted and rebuilt");
    for (const PlannedRequest& request : plan.requests) {
        warn_of_dropped_restart(plan, request.member);
    }
    const auto copies = std::ranges::count_if(plan.seen.members, [&](const auto& member) {
        return member.name != plan.seen.leader &&
               std::ranges::count(action.which.names, member.name) == 0;
    });
    if (action.which.names.size() > 1 && copies == 0) {
        warn(plan, WarningKind::no_other_copy,
             "all replicas are rebuilt at the same time, so the leader has the only copy until "
             "then");
    }
}

void plan_action(PlanDraft& plan, const ReloadMembers& action) {
    request_each_member(plan, action.which, "POST /reload", "reload the configuration of",
                        [](const PublishedMember&) { return true; });
}

}  // namespace patroni::change_rules
