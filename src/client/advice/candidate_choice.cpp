#include "advice/candidate_choice.hpp"

#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "advice/survivors.hpp"
#include "base/own_name.hpp"
#include "base/refused.hpp"
#include "base/sort_by.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/pod_text.hpp"
#include "observe/member_notes.hpp"
#include "report/standby_progress.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace patroni::advice {
namespace {

/// The candidate for a failover, or else the problem of the lock holder. It can be empty.
std::string detail_without_leader(const ClusterStatus& cluster) {
    const MemberHealth* candidate = cluster.heir();
    if (!cluster.lock_holder && candidate != nullptr) {
        if (const MemberHealth* survivor = survivor_ahead_of(cluster, *candidate)) {
            return ". Take care: " + avoidable_loss_text(*candidate, *survivor);
        }
        return ". For a failover, " + escape_untrusted(candidate->name) + " " +
               missing_wal_text(*candidate);
    }
    const std::string holder = cluster.lock_holder.value_or("");
    const auto problem = std::ranges::find(cluster.problems, holder, &ClusterProblem::member);
    if (problem == cluster.problems.end()) {
        return "";
    }
    const std::string subject = holder.empty() ? "" : holder + " ";
    return ": " + escape_untrusted(subject) + escape_untrusted(problem->message);
}

std::string obstacle_text(const MemberHealth* member) {
    return escape_untrusted(member->name + " " + member->obstacle);
}

}  // namespace

Result<void> check_leader(const ClusterStatus& cluster) {
    if (const std::string mismatch = lock_mismatch(cluster); !mismatch.empty()) {
        return refused(mismatch + ". Patroni can switch over only when one member has both roles");
    }
    if (cluster.failsafe == true) {
        return refused("failsafe mode is active, and Patroni cannot switch over without its DCS");
    }
    if (cluster.leader() != nullptr) {
        return {};
    }
    if (cluster.primaries_seen.size() > 1) {
        return refused("split brain: several members are running as primary: " +
                       escape_untrusted(joined(cluster.primaries_seen)));
    }
    if (cluster.lock_holder && find_by_own_name(cluster, *cluster.lock_holder) == nullptr) {
        return refused("the source does not list the leader " +
                       escape_untrusted(*cluster.lock_holder));
    }
    const std::string no_leader = "no leader responds, and a switchover needs a running leader";
    // The old primary may still accept writes, which a failover would lose.
    if (const auto lines = fencing_lines(cluster); !lines.empty()) {
        return refused(no_leader + ": " + lines.front());
    }
    return refused(no_leader + detail_without_leader(cluster));
}

std::string standby_with_lower_limits(const ClusterStatus& cluster, const MemberHealth& leader) {
    const auto raised = cluster_settings::raised_limits(leader.pending_restart_reason);
    const auto found = std::ranges::find_if(cluster.members, [&](const auto& member) {
        const auto pending = cluster_settings::raised_limits(member.pending_restart_reason);
        const auto stays = [&](auto limit) { return std::ranges::count(raised, limit) == 0; };
        return std::ranges::any_of(pending, stays) && !cluster.is_led_by(member.name);
    });
    return found == cluster.members.end() ? "" : found->name;
}

Result<void> check_end_of_failsafe(const ClusterStatus& cluster, const MemberHealth& candidate) {
    if (cluster.leader() == nullptr || !observe::notes_of(candidate).reports_failsafe) {
        return {};
    }
    return refused(escape_untrusted(candidate.name) +
                   " is still in failsafe mode, and takes no free leader lock. Wait until the DCS "
                   "has been back for " +
                   duration_text(cluster.ttl));
}

Result<MemberHealth> choose_candidate(const ClusterStatus& cluster, const MemberFilter& filter) {
    auto members = cluster.successors();
    // A promotion waits until all WAL is replayed, and a long query can block the replay.
    sort_by(members, [&](const MemberHealth* member) {
        return std::tuple(codec::is_being_deleted(member->pod),
                          !report::paused_promotion(*member).empty(),
                          member->has_reason(problem_kind::not_streaming), member->replays_late(),
                          !standby_with_lower_limits(cluster, *member).empty(),
                          !check_end_of_failsafe(cluster, *member));
    });
    const auto found = std::ranges::find_if(members, [&](const MemberHealth* member) {
        return *member->can_take_over && (!filter || filter(*member));
    });
    if (found == members.end() && cluster.heir() != nullptr) {
        return refused("all failover candidates are there, too");
    }
    if (found == members.end()) {
        return refused("no failover candidate: " + joined(members, "; ", obstacle_text));
    }
    if (codec::is_being_deleted((*found)->pod)) {
        return refused("the only failover candidate has a pod that is being deleted: " +
                       escape_untrusted((*found)->name));
    }
    if (const std::string pause = report::paused_promotion(**found); !pause.empty()) {
        return refused(pause);
    }
    if (report::has_lost_stream(**found)) {
        return refused(
            "no failover candidate is streaming from the leader, so a switchover could lose "
            "data: " +
            escape_untrusted((*found)->name) + " " + missing_wal_text(**found));
    }
    if (auto ended = check_end_of_failsafe(cluster, **found); !ended) {
        return std::move(ended).error();
    }
    return **found;
}

}  // namespace patroni::advice
