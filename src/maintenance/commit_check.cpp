#include "maintenance/commit_check.hpp"

#include "base/text.hpp"
#include "change/plan_parts.hpp"
#include "maintenance/stalled_replicas.hpp"
#include "settings/member_tags.hpp"

#include <algorithm>

namespace patroni::maintenance {
namespace {

/// Patroni ignores synchronous mode in a standby cluster.
bool needs_standby(const ClusterStatus& now) {
    return now.primary && now.sync && now.sync->strict && now.sync->commits_wait != false;
}

bool is_cascading(const ClusterStatus& now, const MemberHealth& member,
                  const std::string& primary) {
    const std::string name = settings::replicates_from(member.tags);
    if (name == primary || name == member.name) {
        return false;
    }
    const MemberHealth* upstream = now.find(name);
    return upstream != nullptr && upstream->role != Role::gone;
}

/// Without a synchronous standby, Patroni sets synchronous_standby_names to '*'. Then every replica
/// that streams from the primary confirms commits, also with the tag `nosync`.
bool can_confirm_commits(const ClusterStatus& now, const MemberHealth& member,
                         const std::string& primary) {
    if (member.name == primary || member.role_source != FactSource::live ||
        member.state != "running") {
        return false;
    }
    if (member.has_reason(problem_kind::not_streaming) ||
        member.has_reason(problem_kind::lagging)) {
        return false;
    }
    // A delayed replica connects to a new primary only after its delay.
    if (primary != now.primary && settings::may_be_delayed(member.tags)) {
        return false;
    }
    return !settings::is_archive_replica(member.tags) && !is_cascading(now, member, primary);
}

/// A change is not blamed for commits that are already blocked.
std::vector<Finding> check_stopped_members(const OperationPlan& plan, const ClusterStatus& now,
                                           const advice::MemberFilter& is_stalled) {
    const auto is_missing = [&](const MemberHealth& member) {
        return is_stalled(member) || change::has_request(plan, member.name);
    };
    if (change::has_request(plan, *now.primary) || blocks_commits(now, *now.primary, is_stalled) ||
        !blocks_commits(now, *now.primary, is_missing)) {
        return {};
    }
    const bool is_restart = std::holds_alternative<RestartMembers>(plan.action);
    return {blocked_commits(Finding::Severity::doubt,
                            is_restart ? "during the restart" : "during the reinit")};
}

std::vector<Finding> check_next_primary(const OperationPlan& plan, const ClusterStatus& now,
                                        const advice::MemberFilter& is_stalled) {
    const auto& named = plan.leader_request->candidate;
    const MemberHealth* next = named ? now.find(*named) : now.heir();
    if (next == nullptr) {
        return {};
    }
    if (blocks_commits(now, next->name, is_stalled)) {
        return {blocked_commits(Finding::Severity::doubt,
                                "when " + in_quotes(next->name) + " is the primary")};
    }
    const auto is_missing = [&](const MemberHealth& member) {
        return is_stalled(member) || member.name == now.primary;
    };
    if (blocks_commits(now, next->name, is_missing)) {
        return {blocked_commits(Finding::Severity::warning,
                                "until " + in_quotes(*now.primary) + " has started as a replica")};
    }
    return {};
}

}  // namespace

bool blocks_commits(const ClusterStatus& now, const std::string& primary,
                    const advice::MemberFilter& is_missing) {
    return needs_standby(now) && std::ranges::none_of(now.members, [&](const MemberHealth& member) {
               return can_confirm_commits(now, member, primary) && !is_missing(member);
           });
}

bool has_confirming_standby(const ClusterStatus& now, const std::string& primary) {
    return std::ranges::any_of(now.members, [&](const MemberHealth& member) {
        return can_confirm_commits(now, member, primary);
    });
}

Finding blocked_commits(Finding::Severity severity, const std::string& during) {
    return {.kind = Finding::Kind::no_standby,
            .severity = severity,
            .message = during +
                       " there is no standby that streams from the primary, and "
                       "synchronous_mode_strict then blocks all commits"};
}

Result<std::vector<Finding>> check_commits(Requests& requests, const OperationPlan& plan,
                                           const ClusterStatus& now) {
    const bool stops_members = std::holds_alternative<RestartMembers>(plan.action) ||
                               std::holds_alternative<ReinitializeMembers>(plan.action);
    if (!needs_standby(now) || (!stops_members && !plan.leader_request)) {
        return std::vector<Finding>();
    }
    const auto stalled = find_stalled(requests, now, [](const MemberHealth&) { return true; });
    if (!stalled) {
        return stalled.error();
    }
    const auto is_stalled = [&](const MemberHealth& member) {
        return stalled->contains(member.name);
    };
    if (stops_members) {
        return check_stopped_members(plan, now, is_stalled);
    }
    return check_next_primary(plan, now, is_stalled);
}

}  // namespace patroni::maintenance
