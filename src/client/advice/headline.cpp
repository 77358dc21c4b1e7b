// The first line of `patctl status`.
#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "report/commit_path.hpp"

#include <algorithm>

namespace patroni {
namespace {

std::string writes_part(const ClusterStatus& cluster) {
    if (advice::accepts_writes(cluster)) {
        return " " + advice::evidence_text(cluster.write_evidence);
    }
    if (advice::is_primary_unresponsive(cluster)) {
        return ", but Patroni cannot query it";
    }
    if (advice::is_primary_replaced(cluster)) {
        return ", but " + escape_untrusted(*cluster.lock_holder) + " has the leader lock";
    }
    if (advice::is_primary_not_ready(cluster)) {
        return ", but it refuses connections";
    }
    if (cluster.has_problem(problem_kind::read_only)) {
        return ", but it is read-only";
    }
    if (cluster.has_problem(problem_kind::connections_hang)) {
        return ", but new connections hang";
    }
    if (report::commit_path(cluster).is_blocked()) {
        return ", but commits are blocked";
    }
    if (cluster.has_problem(problem_kind::connections_used_up)) {
        return ", but it has no free connection";
    }
    if (cluster.has_problem(problem_kind::test_write_failed)) {
        return ", but a test write has failed";
    }
    if (!report::commit_path(cluster).is_open()) {
        return ", but commits may be blocked";
    }
    if (cluster.has_problem(problem_kind::service_address)) {
        return ", but its Service misses it";
    }
    return " holds its lock (not queried)";
}

std::string lock_part(const ClusterStatus& cluster) {
    if (!cluster.lock_holder) {
        return "";
    }
    return "; " + escape_untrusted(*cluster.lock_holder) + " has the leader lock";
}

/// A split brain comes first.
std::string leader_part(const ClusterStatus& cluster) {
    if (cluster.primaries_seen.size() > 1) {
        const auto escaped = [](const std::string& name) { return escape_untrusted(name); };
        return "primaries " + joined(cluster.primaries_seen, ", ", escaped) + lock_part(cluster);
    }
    if (advice::is_primary_misaddressed(cluster)) {
        return "primary " + escape_untrusted(*cluster.primary) +
               ", but writes may go to another member";
    }
    if (cluster.primary) {
        return "primary " + escape_untrusted(*cluster.primary) + writes_part(cluster);
    }
    if (cluster.standby_leader) {
        return "standby leader " + escape_untrusted(*cluster.standby_leader);
    }
    const MemberHealth* holder = cluster.lock_holder ? cluster.find(*cluster.lock_holder) : nullptr;
    if (holder != nullptr && holder->error && holder->postgres_listens == true) {
        const std::string name = escape_untrusted(holder->name);
        if (holder->role == Role::standby_leader) {
            return "standby leader " + name + " does not respond";
        }
        return "primary " + name + " does not respond; it may still accept writes";
    }
    if (cluster.verdict == Verdict::unknown) {
        return "no primary has responded" + lock_part(cluster);
    }
    return "no running primary" + lock_part(cluster);
}

/// False for an address of `--api` that is down, and that the other members do not list.
bool is_member(const MemberHealth& member, const ClusterStatus& cluster) {
    const bool are_listed = std::ranges::any_of(
        cluster.members, [](const auto& one) { return one.discovered.name.has_value(); });
    return !member.error || member.discovered.name || !are_listed;
}

/// Without a leader all members are counted, because any of them may be a replica.
std::string replicas_part(const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    std::size_t all = 0;
    std::size_t healthy = 0;
    for (const auto& member : cluster.members) {
        if ((leader == nullptr || member.name != leader->name) && is_member(member, cluster)) {
            ++all;
            healthy += member.healthy ? 1 : 0;
        }
    }
    const std::string what = leader != nullptr ? "replica" : "member";
    if (all == 0) {
        const bool are_listed = !cluster.has_problem(problem_kind::cluster_unread);
        return "no " + what + (are_listed ? "" : " known");
    }
    return std::to_string(healthy) + " of " + std::to_string(all) + " " + what +
           (all == 1 ? " healthy" : "s healthy");
}

/// A former primary that is not fenced.
std::string second_primary_part(const ClusterStatus& cluster) {
    const auto found =
        std::ranges::find(cluster.problems, problem_kind::unfenced_leader, &ClusterProblem::kind);
    if (cluster.leader() == nullptr || found == cluster.problems.end()) {
        return "";
    }
    return escape_untrusted(found->member) + " may still accept writes; ";
}

std::string successor_part(const ClusterStatus& cluster) {
    if (cluster.sync && !cluster.sync->standbys.empty() && cluster.sync->commits_wait == false) {
        return "; commits do not wait for a standby (synchronous_commit)";
    }
    for (const auto& member : cluster.members) {
        if (member.takes_over_without_loss) {
            return "; " + escape_untrusted(member.name) + " can take over with no data loss";
        }
    }
    return {};
}

}  // namespace

std::string to_line(const ClusterStatus& cluster) {
    std::string line =
        advice::verdict_text(cluster.verdict) + "  " +
        (cluster.scope.empty() ? "(unknown cluster)" : escape_untrusted(cluster.scope)) + "  " +
        leader_part(cluster) + "; " + second_primary_part(cluster) + replicas_part(cluster);
    if (cluster.has_problem(problem_kind::two_system_identifiers) && cluster.system_identifier) {
        line += "; system identifier " + escape_untrusted(*cluster.system_identifier);
    }
    if (cluster.paused == true) {
        line += "; paused";
    }
    if (!cluster.problems.empty()) {
        line += "; " + std::to_string(cluster.problems.size()) +
                (cluster.problems.size() == 1 ? " problem" : " problems");
    }
    if (!cluster.unchecked.empty()) {
        line += "; partly checked";
    }
    line += successor_part(cluster);
    if (const auto& planned = cluster.scheduled_switchover) {
        line += "; switchover";
        if (planned->to) {
            line += " to " + escape_untrusted(*planned->to);
        } else if (!planned->site.empty()) {
            line += " to site " + escape_untrusted(planned->site);
        }
        line += " at " + escape_untrusted(planned->at);
    }
    return line;
}

}  // namespace patroni
