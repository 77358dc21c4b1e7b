#include "change_steps/commit_check.hpp"

#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_steps/stalled_replicas.hpp"
#include "codec/leader_change.hpp"

namespace patroni::change_steps {
namespace {

using report::CommitPath;

/// A change is not blamed for commits that are already blocked.
std::vector<Finding> check_stopped_members(const OperationPlan& plan, const ClusterStatus& now,
                                           const CommitPath& commits) {
    const auto is_stopped = [&](const std::string& name) {
        return change_rules::has_request(plan, name);
    };
    if (is_stopped(*now.primary) || !commits.is_open() || commits.without(is_stopped).is_open()) {
        return {};
    }
    const bool is_restart = std::holds_alternative<RestartMembers>(plan.action);
    return {blocked_commits(Finding::Severity::doubt,
                            is_restart ? "during the restart" : "during the reinit", commits)};
}

std::vector<Finding> check_next_primary(const OperationPlan& plan, const ClusterStatus& now,
                                        const CommitPath& commits) {
    const auto named = change_rules::candidate_of(plan);
    const MemberHealth* next = named ? now.find(*named) : now.heir();
    if (next == nullptr) {
        return {};
    }
    const CommitPath after = commits.with_primary(next->name);
    if (!after.is_open()) {
        Finding finding = blocked_commits(
            Finding::Severity::doubt, "when " + in_quotes(next->name) + " is the primary", commits);
        finding.member = next->name;
        return {std::move(finding)};
    }
    const auto is_old_primary = [&](const std::string& name) { return name == now.primary; };
    if (now.primary && !after.without(is_old_primary).is_open()) {
        return {blocked_commits(Finding::Severity::warning,
                                "until " + in_quotes(*now.primary) + " has started as a replica",
                                commits)};
    }
    return {};
}

}  // namespace

Finding blocked_commits(Finding::Severity severity, const std::string& during,
                        const CommitPath& commits) {
    const char* reason =
        commits.mode() == CommitPath::Mode::named
            ? ", too few standbys in synchronous_standby_names would stream from the primary, so "
              "all commits would be blocked. Change that parameter first"
            : " there is no standby that streams from the primary, and "
              "synchronous_mode_strict then blocks all commits";
    return {.kind = Finding::Kind::no_standby, .severity = severity, .message = during + reason};
}

Result<std::vector<Finding>> check_commits(Requests& requests, const OperationPlan& plan,
                                           const ClusterStatus& now) {
    const bool stops_members = std::holds_alternative<RestartMembers>(plan.action) ||
                               std::holds_alternative<ReinitializeMembers>(plan.action);
    const CommitPath commits = report::commit_path(now, plan.seen.config);
    if (!commits.can_stay_blocked() || (!stops_members && !codec::changes_leader(plan))) {
        return std::vector<Finding>();
    }
    if (!now.primary) {
        const bool gets_primary =
            codec::changes_leader(plan) && now.leader() == nullptr && !plan.seen.standby_cluster;
        return gets_primary ? check_next_primary(plan, now, commits) : std::vector<Finding>();
    }
    const auto stalled = find_stalled(requests, now, [](const MemberHealth&) { return true; });
    if (!stalled) {
        return stalled.error();
    }
    const auto is_stalled = [&](const std::string& name) { return stalled->contains(name); };
    if (stops_members) {
        return check_stopped_members(plan, now, commits.without(is_stalled));
    }
    return check_next_primary(plan, now, commits.without(is_stalled));
}

}  // namespace patroni::change_steps
