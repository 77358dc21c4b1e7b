#include "simulation/replica_truth.hpp"

#include "base/wall_now.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {
namespace {

constexpr std::chrono::seconds k_default_max_age = 60s;
/// A replay that stands still for longer than this has stopped: `max_standby_streaming_delay`.
constexpr Duration k_longest_query_delay = 30s;

/// True if the clients can get the position of a leader that has current data.
bool has_working_leader(const Servers& servers) {
    const MemberState* leader = servers.cluster().source();
    return leader != nullptr && servers.is_observable(*leader) &&
           (leader->primary || servers.replays_promptly(*leader));
}

}  // namespace

void MissingWal::update(const MemberState& member, std::uint64_t end_of_wal, Duration now) {
    while (!parts_.empty() && parts_.back().end > end_of_wal) {
        parts_.pop_back();  // A failover or a restore has discarded it.
    }
    if (parts_.empty() || parts_.back().end < end_of_wal) {
        parts_.push_back({end_of_wal, std::max<Duration>(now, 0s)});
    }
    while (!parts_.empty() && (member.primary || parts_.front().end <= member.replayed)) {
        parts_.pop_front();
    }
}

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

void ReplicaTruth::update(const Servers& servers, const MemberState& member, const ReadLimit& limit,
                          Duration now) {
    const ClusterState& cluster = servers.cluster();
    if (const MemberState* source = cluster.source()) {
        end_of_wal_ = source->location;
    }
    const bool is_replica = member.running() && !member.primary;
    const std::uint64_t lag = end_of_wal_ - std::min(end_of_wal_, member.replayed);
    const bool is_diverged = member.running() && has_diverged(cluster, member);
    const bool is_beyond_limit = is_replica && limit.bytes && lag > *limit.bytes;
    missing_wal_.update(member, end_of_wal_, now);
    const std::chrono::seconds max_age = limit.age.value_or(k_default_max_age);
    const bool is_old = is_replica && age(now) > max_age;
    lacks_recent_commit.update(member.replayed_at < wall_now() - max_age, now);
    const bool is_usable = is_replica && !is_diverged && !is_beyond_limit &&
                           !(is_old && limit.age) && !member.has_tag("noloadbalance") &&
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
    fails_health_check.update(is_beyond_limit && known_end > member.replayed + *limit.bytes, now);
    stands_still.update(is_replica && lag > 0, now);
    usable.update(is_usable, now);
    const bool has_evidence = has_working_leader(servers) && servers.is_observable(member);
    too_old.update(is_old && (limit.age ? cluster.source() != nullptr : has_evidence), now);
    const bool is_stuck =
        !limit.age && age(now) > k_longest_query_delay &&
        stands_still.is_true_since(std::max<Duration>(now, 0s) - 2 * cluster.loop_wait);
    const bool is_receiving = is_usable && servers.receives_stream(member);
    precedes_leader.update(is_receiving && !is_stuck && !is_old, now);
    healthy.update(is_receiving && servers.replays_promptly(member), now);
}

}  // namespace patroni::many_clients
