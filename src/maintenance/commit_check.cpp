#include "maintenance/commit_check.hpp"

#include "base/text.hpp"
#include "change/plan_parts.hpp"
#include "maintenance/stalled_replicas.hpp"
#include "settings/member_tags.hpp"
#include "topology/member_identity.hpp"

#include <algorithm>
#include <utility>

namespace patroni::maintenance {
namespace {

/// Patroni ignores synchronous mode in a standby cluster.
bool needs_standby(const ClusterStatus& now) {
    return now.primary && now.sync && now.sync->strict && now.sync->commits_wait != false;
}

bool is_cascading(const ClusterStatus& now, const MemberHealth& member,
                  const std::string& primary) {
    const std::string name = settings::cascades_from(member.tags, member.name, primary);
    const MemberHealth* upstream = name.empty() ? nullptr : now.find(name);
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

/// Returns how many of the awaited standbys would stream from `primary`. Only the list of the
/// present primary shows standbys without Patroni, which are assumed to follow a new one too.
std::ptrdiff_t count_named_standbys(const ClusterStatus& now, const std::string& primary,
                                    const advice::MemberFilter& is_missing,
                                    const settings::StandbyNames& awaited) {
    const MemberHealth* leader = now.leader();
    const bool stays = leader != nullptr && leader->name == primary;
    std::ptrdiff_t count = std::ranges::count_if(now.members, [&](const MemberHealth& member) {
        const auto is_own = [&](const ReplicationConnection& standby) {
            return standby.state == "streaming" && topology::has_name_of(standby, member);
        };
        const bool is_connected = stays && std::ranges::any_of(leader->replication, is_own);
        return awaited.includes(topology::name_in_patroni(member)) && !is_missing(member) &&
               (is_connected || can_confirm_commits(now, member, primary));
    });
    if (leader != nullptr) {
        count +=
            std::ranges::count_if(leader->replication, [&](const ReplicationConnection& standby) {
                return standby.state == "streaming" && standby.sync_state != "async" &&
                       topology::find_by_name_in_patroni(now, standby.application_name) == nullptr;
            });
    }
    return count;
}

/// A change is not blamed for commits that are already blocked.
std::vector<Finding> check_stopped_members(const OperationPlan& plan, const ClusterStatus& now,
                                           const advice::MemberFilter& is_stalled) {
    const settings::StandbyNames awaited = awaited_standbys(plan.seen.config, now);
    const auto is_missing = [&](const MemberHealth& member) {
        return is_stalled(member) || change::has_request(plan, member.name);
    };
    if (change::has_request(plan, *now.primary) ||
        blocks_commits(now, *now.primary, is_stalled, awaited) ||
        !blocks_commits(now, *now.primary, is_missing, awaited)) {
        return {};
    }
    const bool is_restart = std::holds_alternative<RestartMembers>(plan.action);
    return {blocked_commits(Finding::Severity::doubt,
                            is_restart ? "during the restart" : "during the reinit", awaited)};
}

std::vector<Finding> check_next_primary(const OperationPlan& plan, const ClusterStatus& now,
                                        const advice::MemberFilter& is_stalled) {
    const auto& named = plan.leader_request->candidate;
    const MemberHealth* next = named ? now.find(*named) : now.heir();
    if (next == nullptr) {
        return {};
    }
    const settings::StandbyNames awaited = awaited_standbys(plan.seen.config, now);
    if (blocks_commits(now, next->name, is_stalled, awaited)) {
        return {blocked_commits(Finding::Severity::doubt,
                                "when " + in_quotes(next->name) + " is the primary", awaited)};
    }
    const auto is_missing = [&](const MemberHealth& member) {
        return is_stalled(member) || member.name == now.primary;
    };
    if (blocks_commits(now, next->name, is_missing, awaited)) {
        return {blocked_commits(Finding::Severity::warning,
                                "until " + in_quotes(*now.primary) + " has started as a replica",
                                awaited)};
    }
    return {};
}

}  // namespace

settings::StandbyNames awaited_standbys(const Value& config, const ClusterStatus& now) {
    const MemberHealth* primary = now.find(now.primary.value_or(""));
    return settings::awaited_standbys(config, primary != nullptr ? primary->patroni_version : "");
}

bool blocks_commits(const ClusterStatus& now, const std::string& primary,
                    const advice::MemberFilter& is_missing, const settings::StandbyNames& awaited) {
    if (awaited.needed > 0) {
        return std::cmp_less(count_named_standbys(now, primary, is_missing, awaited),
                             awaited.needed);
    }
    return needs_standby(now) && std::ranges::none_of(now.members, [&](const MemberHealth& member) {
               return can_confirm_commits(now, member, primary) && !is_missing(member);
           });
}

bool has_confirming_standby(const ClusterStatus& now, const std::string& primary) {
    return std::ranges::any_of(now.members, [&](const MemberHealth& member) {
        return can_confirm_commits(now, member, primary);
    });
}

Finding blocked_commits(Finding::Severity severity, const std::string& during,
                        const settings::StandbyNames& awaited) {
    const char* reason =
        awaited.needed > 0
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
    const bool has_named_standbys = awaited_standbys(plan.seen.config, now).needed > 0;
    if ((!needs_standby(now) && !has_named_standbys) || (!stops_members && !plan.leader_request)) {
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
