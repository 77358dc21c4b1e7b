#include "report/last_leader.hpp"

#include "base/cluster_name.hpp"

#include <algorithm>
#include <set>

namespace patroni::report {
namespace {

/// A watch of the DCS sees no responses.
bool was_seen_after_last_promotion(const RosterEntry& member, const Cluster& cluster) {
    const bool has_promotion = cluster.timeline > 1 || cluster.promoted_at;
    if (!has_promotion) {
        return true;
    }
    const auto seen_at = member.memory.responded_at ? member.memory.responded_at : member.seen_at;
    return cluster.promoted_at && seen_at >= cluster.promoted_at;
}

}  // namespace

std::optional<std::string> remembered_leader(const Cluster& cluster,
                                             const std::vector<RosterEntry>& known) {
    std::set<std::string> leaders;
    for (const RosterEntry& member : known) {
        const std::string& identifier = member.memory.system_identifier;
        if (!member.memory.led_by.empty() &&
            (identifier.empty() || cluster.initialize == identifier) &&
            was_seen_after_last_promotion(member, cluster)) {
            leaders.insert(member.memory.led_by);
        }
    }
    return leaders.size() == 1 ? std::optional(*leaders.begin()) : std::nullopt;
}

void mark_last_leader(Cluster& cluster, const std::string& last_leader, const Census& polled,
                      const std::vector<observe::Observation>& observations) {
    if (cluster.leader || std::ranges::count(cluster.gone, last_leader, &GoneMember::name) == 0) {
        return;
    }
    std::set<std::string> running;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        const RosterEntry& member = polled.members[index];
        if (member.scope && !selects_cluster(cluster.scope, *member.scope)) {
            continue;
        }
        if (observations[index].answer) {
            return;
        }
        if (observations[index].postgres_listens == true) {
            running.insert(member.display_name());
        }
    }
    for (GoneMember& gone : cluster.gone) {
        gone.may_have_led =
            gone.name == last_leader || (gone.may_have_led && running.contains(gone.name));
    }
}

}  // namespace patroni::report
