#include "change_rules/plan.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_rules/stored_spelling.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "rest/command_outcome.hpp"
#include "setting_checks/setting_paths.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_rules {

std::optional<std::string> candidate_of(const OperationPlan& plan) {
    if (const auto* failover = std::get_if<Failover>(&plan.action)) {
        return failover->candidate;
    }
    const auto* switchover = std::get_if<Switchover>(&plan.action);
    return switchover != nullptr ? switchover->candidate : std::nullopt;
}

bool is_scheduled_switchover(const OperationPlan& plan) {
    const auto* switchover = std::get_if<Switchover>(&plan.action);
    return switchover != nullptr && switchover->at;
}

std::vector<const PublishedMember*> candidates(const Cluster& seen) {
    std::vector<const PublishedMember*> found;
    for (const PublishedMember& member : seen.members) {
        if (member.name != seen.leader && cluster_settings::allows_promotion(member.tags)) {
            found.push_back(&member);
        }
    }
    std::ranges::sort(found, {}, &PublishedMember::name);
    return found;
}

const PublishedMember* find_leader(const Cluster& seen) {
    return seen.leader ? seen.find(*seen.leader) : nullptr;
}

std::vector<const PublishedMember*> leader_first(const Cluster& seen) {
    std::vector<const PublishedMember*> found;
    for (const PublishedMember& member : seen.members) {
        if (member.api) {
            found.insert(member.name == seen.leader ? found.begin() : found.end(), &member);
        }
    }
    return found;
}

const char* absence_reason(const OperationPlan& plan, const std::string& name) {
    return std::ranges::count(plan.seen.gone, name, &GoneMember::name) > 0
               ? " has no member key: its Patroni is stopped or hung"
               : " is not a member";
}

std::string names_of(const std::vector<const PublishedMember*>& members) {
    return joined(members, ", ", [](const auto* member) { return in_quotes(member->name); });
}

void refuse(OperationPlan& plan, Reason reason, std::string message) {
    plan.requests.clear();
    plan.refusal = rest::rejected_outcome(reason, std::move(message));
}

void warn(PlanDraft& plan, WarningKind kind, std::string text) {
    plan.kinds.emplace(text, kind);
    plan.warnings.push_back(std::move(text));
}

void warn(OperationPlan& plan, Finding finding) {
    plan.warnings.push_back(finding.message);
    plan.findings.push_back(std::move(finding));
}

void add_effect(OperationPlan& plan, std::string text, Finding::Kind kind) {
    warn(plan,
         Finding{.kind = kind, .severity = Finding::Severity::note, .message = std::move(text)});
}

void request_any_member(OperationPlan& plan, const char* call, std::string summary) {
    plan.one_is_enough = true;
    plan.summary = std::move(summary);
    for (const PublishedMember* member : leader_first(plan.seen)) {
        plan.requests.push_back({member->name, *member->api, call});
    }
}

Value pending_on_leader(const OperationPlan& plan) {
    const PublishedMember* leader = find_leader(plan.seen);
    return leader != nullptr
               ? cluster_settings::pending_changes(leader->pending_restart_reason, plan.seen.config)
               : Value();
}

bool is_paused(const OperationPlan& plan) {
    return plan.seen.paused.value_or(false);
}

bool has_request(const OperationPlan& plan, const std::string& member) {
    return std::ranges::count(plan.requests, member, &PlannedRequest::member) > 0;
}

/// A member key expires one ttl after Patroni has stopped. In Kubernetes, a pod keeps its entry
/// forever, so there only a leader proves that the cluster is running.
void plan_action(PlanDraft& plan, const RemoveCluster& /*action*/) {
    if (plan.seen.path.empty()) {
        return refuse(plan, Reason::bad_request, "this needs the DCS, but the source is not a DCS");
    }
    if (plan.seen.objects && plan.seen.objects->empty()) {
        return refuse(plan, Reason::no_cluster,
                      "Patroni has no objects of " + in_quotes(plan.scope) +
                          " there, only pods, which are kept");
    }
    plan.summary =
        "delete " + (plan.seen.objects
                         ? joined(*plan.seen.objects, ", ",
                                  [](const auto& name) { return escape_untrusted(name, 512); })
                         : std::to_string(plan.seen.keys.size()) + " keys below " +
                               escape_untrusted(plan.seen.path, 256));
    if (plan.seen.leader || (!plan.seen.objects && !plan.seen.members.empty())) {
        const std::string runs =
            "the cluster is running: " +
            (plan.seen.leader
                 ? "its leader is " + in_quotes(*plan.seen.leader)
                 : "it has member keys, which expire one ttl after Patroni has stopped") +
            ". Running members write their keys again";
        if (!plan.accept.failed_checks) {
            return refuse(plan, Reason::conditions_not_met, runs + ". Stop Patroni on them first");
        }
        warn(plan, WarningKind::running_cluster, runs);
    }
}

namespace {

/// Returns the object that `parent` has or would have under this key; nullopt if it has another
/// value there.
std::optional<Value> section_of(const Value& parent, std::string_view key) {
    const Value* section = parent.find(key);
    if (section == nullptr) {
        return Value::object();
    }
    return section->if_object() != nullptr ? std::optional(*section) : std::nullopt;
}

/// If the patch contradicts them, the parameters stay, and the plan refuses them.
void move_parameters_to_patch(ChangeConfig& edit) {
    if (edit.parameters.empty() || (!edit.patch.is_null() && edit.patch.if_object() == nullptr)) {
        return;
    }
    auto postgres = section_of(edit.patch, "postgresql");
    auto parameters = postgres ? section_of(*postgres, "parameters") : std::nullopt;
    if (!postgres || !parameters) {
        return;
    }
    for (auto& [name, value] : std::exchange(edit.parameters, {})) {
        parameters->set(name, std::move(value));
    }
    postgres->set("parameters", *std::move(parameters));
    if (edit.patch.is_null()) {
        edit.patch = Value::object();
    }
    edit.patch.set("postgresql", *std::move(postgres));
}

/// The scope of a Citus group ends with its number, which is a separate field of the plan.
PlanDraft draft_plan(const Cluster& seen, Action action, AcceptedRisks accept) {
    PlanDraft plan;
    plan.action = std::move(action);
    plan.accept = accept;
    plan.scope = seen.group ? ClusterName::parse(seen.scope).scope : seen.scope;
    plan.group = seen.group;
    plan.seen = seen;
    resolve_aliases(plan);
    if (auto* edit = std::get_if<ChangeConfig>(&plan.action)) {
        edit->patch = edit->replaces ? setting_checks::config_with_paths(edit->patch, seen.config)
                                     : setting_checks::patch_with_paths(edit->patch, seen.config);
        move_parameters_to_patch(*edit);
        keep_stored_spelling(edit->patch, seen.config);
    }
    if (seen.keys.empty() && seen.members.empty() && !seen.leader) {
        refuse(plan, Reason::no_cluster,
               "there is no cluster " + in_quotes(plan.scope) +
                   (plan.group ? " with the group " + std::to_string(*plan.group) : std::string()));
    } else {
        std::visit([&plan](const auto& kind) { plan_action(plan, kind); }, plan.action);
    }
    if (plan.refusal) {
        plan.warnings.clear();
    }
    return plan;
}

}  // namespace

OperationPlan make_plan(const Cluster& seen, Action action, AcceptedRisks accept) {
    PlanDraft draft = draft_plan(seen, std::move(action), accept);
    return std::move(static_cast<OperationPlan&>(draft));
}

/// The same cluster and action give the same warnings, so the plan is made again.
WarningKinds warning_kinds(const OperationPlan& plan) {
    WarningKinds kinds = draft_plan(plan.seen, plan.action, plan.accept).kinds;
    if (const Problem* namesake = find_namesake(plan.seen)) {
        kinds.emplace(namesake->message, WarningKind::silent_namesake);
    }
    return kinds;
}

}  // namespace patroni::change_rules
