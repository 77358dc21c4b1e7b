#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace patctl::render {
namespace {

using patroni::ClusterStatus;
using patroni::Role;

std::string writes_part(const ClusterStatus& cluster) {
    if (std::ranges::count(cluster.problems, "writes_wait", &patroni::ClusterProblem::kind) > 0) {
        return ", but commits are blocked";
    }
    return cluster.sync && cluster.sync->may_block_commits ? ", but commits may be blocked"
                                                           : " accepts writes";
}

/// A split brain comes first.
std::string leader_part(const ClusterStatus& cluster) {
    if (cluster.primaries_seen.size() > 1) {
        std::string text = "primaries";
        for (std::size_t i = 0; i < cluster.primaries_seen.size(); ++i) {
            text += (i == 0 ? " " : ", ") + safe(cluster.primaries_seen[i]);
        }
        return text + (cluster.lock_holder
                           ? "; " + safe(*cluster.lock_holder) + " has the leader lock"
                           : "");
    }
    if (is_primary_misaddressed(cluster)) {
        return "primary " + safe(*cluster.primary) + ", but writes may go to another member";
    }
    if (cluster.primary) {
        return "primary " + safe(*cluster.primary) + writes_part(cluster);
    }
    if (cluster.standby_leader) {
        return "standby leader " + safe(*cluster.standby_leader);
    }
    const patroni::MemberHealth* holder =
        cluster.lock_holder ? cluster.find(*cluster.lock_holder) : nullptr;
    if (holder != nullptr && holder->error && holder->postgres_listens == true) {
        const bool is_standby_leader = holder->role == Role::standby_leader;
        return (is_standby_leader ? "standby leader " : "primary ") + safe(holder->name) +
               " does not respond" + (is_standby_leader ? "" : "; it may still accept writes");
    }
    const std::string text = cluster.verdict == patroni::Verdict::unknown
                                 ? "no primary has responded"
                                 : "no running primary";
    return cluster.lock_holder ? text + "; " + safe(*cluster.lock_holder) + " has the leader lock"
                               : text;
}

/// False for an address of `--api` that is down, and that the other members do not list.
bool is_member(const patroni::MemberHealth& member, const ClusterStatus& cluster) {
    const bool are_listed = std::ranges::any_of(
        cluster.members, [](const auto& one) { return one.discovered.name.has_value(); });
    return !member.error || member.discovered.name || !are_listed;
}

/// Without a leader all members are counted, because any of them may be a replica.
std::string replicas_part(const ClusterStatus& cluster) {
    const patroni::MemberHealth* leader = cluster.leader();
    std::size_t all = 0;
    std::size_t well = 0;
    for (const auto& member : cluster.members) {
        if ((leader == nullptr || member.name != leader->name) && is_member(member, cluster)) {
            ++all;
            well += member.healthy ? 1 : 0;
        }
    }
    const std::string what = leader != nullptr ? "replica" : "member";
    if (all == 0) {
        const bool are_listed =
            std::ranges::count(cluster.problems, std::string_view("cluster_unread"),
                               &patroni::ClusterProblem::kind) == 0;
        return "no " + what + (are_listed ? "" : " known");
    }
    return std::to_string(well) + " of " + std::to_string(all) + " " + what +
           (all == 1 ? " healthy" : "s healthy");
}

/// A former primary that is not fenced.
std::string second_primary_part(const ClusterStatus& cluster) {
    const auto found = std::ranges::find(cluster.problems, std::string_view("unfenced_leader"),
                                         &patroni::ClusterProblem::kind);
    return cluster.leader() == nullptr || found == cluster.problems.end()
               ? std::string()
               : safe(found->member) + " may still accept writes; ";
}

std::string successor_part(const ClusterStatus& cluster) {
    if (cluster.sync && !cluster.sync->standbys.empty() && cluster.sync->commits_wait == false) {
        return "; commits do not wait for a standby (synchronous_commit)";
    }
    for (const auto& member : cluster.members) {
        if (member.takes_over_without_loss) {
            return "; " + safe(member.name) + " can take over with no data loss";
        }
    }
    return {};
}

}  // namespace

bool is_primary_misaddressed(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.problems, [&](const patroni::ClusterProblem& problem) {
        return problem.kind == "shared_address" && problem.member == cluster.primary;
    });
}

std::string headline(const ClusterStatus& cluster) {
    std::string line = verdict_text(cluster.verdict) + "  " +
                       (cluster.scope.empty() ? "(unknown cluster)" : safe(cluster.scope)) + "  " +
                       leader_part(cluster) + "; " + second_primary_part(cluster) +
                       replicas_part(cluster);
    if (cluster.paused == true) {
        line += "; paused";
    }
    if (!cluster.problems.empty()) {
        line += "; " + std::to_string(cluster.problems.size()) +
                (cluster.problems.size() == 1 ? " problem" : " problems");
    }
    line += successor_part(cluster);
    if (const auto& planned = cluster.scheduled_switchover) {
        line += "; switchover" + (planned->to ? " to " + safe(*planned->to) : std::string()) +
                " at " + safe(planned->at);
    }
    return line;
}

}  // namespace patctl::render
