#include "base/text.hpp"
#include "report/analysis/cluster_problems.hpp"

#include <algorithm>
#include <string>

namespace patroni::report {
namespace {

using std::chrono::seconds;

/// For how long the member's Patroni has not reached the DCS, by the clocks of both hosts.
std::optional<seconds> time_without_store(const MemberHealth& member) {
    if (!member.store_seen_at || !member.observed_at) {
        return std::nullopt;
    }
    return std::chrono::duration_cast<seconds>(*member.observed_at - *member.store_seen_at);
}

std::string consequence(const ClusterStatus& cluster, const MemberHealth* leader) {
    return leader == nullptr ? "no member can become leader"
           : cluster.paused == true
               ? leader->name + " stays leader, and there is no failover"
               : leader->name + " is about to be demoted, unless failsafe_mode is on";
}

}  // namespace

ClusterProblem alarm_problem(StoreAlarm alarm) {
    return {problem_kind::store_unwritable, "",
            "the DCS rejects writes, so there is no failover: " + alarm_cause(alarm) + ". " +
                alarm_remedy(alarm)};
}

void add_store_problem(ClusterStatus& cluster, const MemberHealth* leader,
                       bool is_unreachable_here) {
    // Without the DCS a leader is demoted within one ttl, unless the cluster is paused. A longer
    // time means that the clocks of the hosts differ.
    const auto leader_time = leader != nullptr ? time_without_store(*leader) : std::nullopt;
    const auto clock_difference =
        cluster.paused != true && leader_time > 2 * cluster.ttl ? *leader_time : seconds(0);
    std::vector<std::string> names;
    seconds longest{0};
    for (const MemberHealth& member : cluster.members) {
        const auto time = time_without_store(member).value_or(clock_difference) - clock_difference;
        if (time > cluster.ttl) {
            names.push_back(member.name);
            longest = std::max(longest, time);
        }
    }
    const bool leader_reaches_store = leader_time && *leader_time - clock_difference <= cluster.ttl;
    const auto is_unread = [](const ClusterProblem& problem) {
        return problem.kind == problem_kind::cluster_unread;
    };
    if (!names.empty() && !leader_reaches_store) {
        std::erase_if(cluster.problems, is_unread);  // A consequence: Patroni needs the DCS for it.
        cluster.problems.push_back(
            {problem_kind::store_unseen, "",
             "Patroni on " + joined(names) + " has not reached the DCS for " +
                 std::to_string(longest.count()) + " s (by its own clock). Until it does, " +
                 (leader == nullptr ? "it cannot take the leader lock"
                                    : consequence(cluster, leader))});
    } else if (is_unreachable_here) {
        cluster.problems.push_back(
            {problem_kind::store_silent, "",
             "the DCS does not respond to this host. If Patroni cannot reach it either, " +
                 consequence(cluster, leader)});
    } else if (leader == nullptr && std::ranges::any_of(cluster.problems, is_unread)) {
        cluster.problems.push_back({problem_kind::store_silent, "",
                                    "no leader responds, and the leader lock is unknown. Either a "
                                    "Patroni is hung or the DCS is down. Without the DCS, " +
                                        consequence(cluster, leader)});
    }
}

}  // namespace patroni::report
