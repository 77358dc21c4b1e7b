// Shared by the sources that plan one kind of action each.
#pragma once

#include "change_rules/plan.hpp"
#include "change_rules/warning_kinds.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <string>
#include <vector>

namespace patroni::change_rules {

/// A plan while it is made.
struct PlanDraft : OperationPlan {
    WarningKinds kinds;
};

/// Completes a plan that has `seen` and `action`; the second argument is that action. Refuses what
/// Patroni would refuse, and what Patroni would accept although it cannot succeed.
void plan_action(PlanDraft& plan, const Switchover& action);
void plan_action(PlanDraft& plan, const Failover& action);
void plan_action(PlanDraft& plan, const CancelScheduledSwitchover& action);
void plan_action(PlanDraft& plan, const RestartMembers& action);
void plan_action(PlanDraft& plan, const CancelRestarts& action);
void plan_action(PlanDraft& plan, const ReinitializeMembers& action);
void plan_action(PlanDraft& plan, const ReloadMembers& action);
void plan_action(PlanDraft& plan, const SetPause& action);
void plan_action(PlanDraft& plan, const ChangeConfig& action);
void plan_action(PlanDraft& plan, const DemoteCluster& action);
void plan_action(PlanDraft& plan, const PromoteCluster& action);
void plan_action(PlanDraft& plan, const RemoveCluster& action);

void refuse(OperationPlan& plan, Reason reason, std::string message);
void warn(PlanDraft& plan, WarningKind kind, std::string text);
/// For what the action always does. It is among the `warnings`, but its finding is only a note.
void add_effect(OperationPlan& plan, std::string text, Finding::Kind kind = Finding::Kind::plan);
/// A warning that later steps recognize by its kind.
void warn(OperationPlan& plan, Finding finding);

/// For restarts that have one time, if there are several.
void warn_of_joint_restart(OperationPlan& plan);
/// For a member whose PostgreSQL is restarted now: Patroni then drops its scheduled restart.
void warn_of_dropped_restart(PlanDraft& plan, const std::string& member);

/// Plans a request that any member can carry out for the whole cluster.
void request_any_member(OperationPlan& plan, const char* call, std::string summary);

/// The patch that makes a cluster a standby cluster: `{"standby_cluster": {...}}`, with the fields
/// in patronictl's order. Fields of the present source in `config` are removed.
Value standby_patch(const StandbySource& source, const Value& config = {});

/// The settings that a restart will change on the leader; null if no restart is pending there.
Value pending_on_leader(const OperationPlan& plan);

/// The problem of another cluster with the same name; nullptr if there is none.
const Problem* find_namesake(const Cluster& seen);
/// Replaces each `PublishedMember::alias` in the action by the member's name.
void resolve_aliases(OperationPlan& plan);
/// For a member that a request must name. Returns true if the plan is refused.
bool refuse_unknown_name(OperationPlan& plan, const std::optional<std::string>& member);
bool is_paused(const OperationPlan& plan);
bool has_request(const OperationPlan& plan, const std::string& member);

/// " is not a member", or why a former member cannot be used.
const char* absence_reason(const OperationPlan& plan, const std::string& name);
std::string names_of(const std::vector<const PublishedMember*>& members);

}  // namespace patroni::change_rules
