#include "simulation/replica_truth.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {

bool has_diverged(const ClusterState& cluster, const MemberState& member) {
    if (member.timeline > std::ssize(*cluster.history.if_array()) + 1) {
        return true;  // It was promoted by hand.
    }
    return std::ranges::any_of(*cluster.history.if_array(), [&](const Value& row) {
        const Value::Array& fields = *row.if_array();
        return *fields[0].if_int() == member.timeline &&
               std::cmp_greater(member.replayed, *fields[1].if_int());
    });
}

void ReplicaTruth::update(const Servers& servers, const MemberState& member,
                          std::optional<std::uint64_t> max_lag_bytes, Duration now) {
    const ClusterState& cluster = servers.cluster();
    if (const MemberState* source = cluster.source()) {
        end_of_wal_ = source->location;
    }
    const bool is_replica = member.running() && !member.primary;
    const std::uint64_t lag = end_of_wal_ - std::min(end_of_wal_, member.replayed);
    const bool is_diverged = member.running() && has_diverged(cluster, member);
    const bool is_beyond_limit = is_replica && max_lag_bytes && lag > *max_lag_bytes;
    const bool is_usable = is_replica && !is_diverged && !is_beyond_limit &&
                           cluster.lock != member.name && servers.is_observable(member) &&
                           !member.cut_off;
    if (std::exchange(replayed_, member.replayed) != member.replayed) {
        stands_still.update(false, now);
    }
    leader.update(&member == cluster.source() || (accepts_writes(member) && !is_diverged), now);
    diverged.update(is_diverged, now);
    beyond_limit.update(is_beyond_limit, now);
    const std::uint64_t known_end =
        std::max(cluster.optime, cluster.since(4, 1) ? member.location : 0);
    fails_health_check.update(is_beyond_limit && known_end > member.replayed + *max_lag_bytes, now);
    stands_still.update(is_replica && lag > 0, now);
    usable.update(is_usable, now);
    healthy.update(is_usable && servers.keeps_pace(member), now);
}

}  // namespace patroni::many_clients
