#include "simulator/patroni/transitions.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

namespace patroni::simulation {
namespace {

constexpr std::uint64_t k_segment_bytes = 16U << 20U;

std::uint64_t behind(std::uint64_t end, std::uint64_t bytes) {
    return end - std::min(end, bytes);
}

/// The lag counts from `end`.
void replay(const ClusterState& cluster, MemberState& member, std::uint64_t end) {
    std::uint64_t position = member.replayed;
    if (!member.replay_paused) {
        position = std::max(position, behind(end, std::max(member.receive_lag, member.replay_lag)));
    }
    replay_to(cluster, member, std::min(position, member.location));
}

/// The position of a standby is limited by its sender and its configured lag.
void follow(const ClusterState& cluster, MemberState& member) {
    const MemberState& sender = *cluster.sender(member);
    const MemberState* leader = cluster.source();
    const std::uint64_t end = std::max(sender.location, leader != nullptr ? leader->location : 0);
    member.timeline = sender.timeline;
    // It can be ahead of the primary only after a failover with data loss; pg_rewind then runs.
    member.location =
        std::min(std::max(member.location, behind(end, member.receive_lag)), sender.location);
    if (cluster.streaming(member)) {
        member.received_since_start = true;
        member.streamed_until.reset();
    }
    replay(cluster, member, end);
}

/// An archive has only the complete segments before `end`. The replay fetches each when it needs
/// it.
void restore_segments(const ClusterState& cluster, MemberState& member, std::uint64_t end) {
    const std::uint64_t needed = behind(end, member.replay_lag);
    const std::uint64_t archived = needed - needed % k_segment_bytes;
    if (archived > member.location && !member.replay_paused) {
        member.streamed_until = member.receive_lsn();
        member.location = archived;
    }
    replay(cluster, member, end);
}

/// A standby leader that streams has all WAL that the remote primary sent.
void follow_remote(const ClusterState& cluster, MemberState& leader) {
    if (cluster.is_source_an_archive) {
        return restore_segments(cluster, leader,
                                std::max(cluster.remote_location, leader.location));
    }
    leader.received_since_start = true;
    replay(cluster, leader, leader.location);
}

void receive_wal(const ClusterState& cluster, MemberState& member) {
    const MemberState* leader = cluster.source();
    if (cluster.follows(member)) {
        if (!member.receives_nothing() && !cluster.sender(member)->postgres_hung_since) {
            follow(cluster, member);
        }
    } else if (cluster.in_archive_recovery(member) && !member.postgres_hung_since &&
               !member.seeks_foreign_timeline && leader != nullptr &&
               leader->timeline == member.timeline) {
        restore_segments(cluster, member, leader->location);
    }
}

/// The leader selects `synchronous_node_count` synchronous standbys among those that stream from
/// it. In quorum mode all of them vote.
void choose_sync_standbys(ClusterState& cluster) {
    std::vector<std::string> eligible;
    const auto count = static_cast<std::size_t>(
        std::max<std::int64_t>(1, config_integer(cluster, "synchronous_node_count", 1)));
    for (const MemberState& member : cluster.members) {
        if (cluster.streaming(member) && cluster.sender(member) == cluster.source() &&
            !member.has_tag("nosync")) {
            eligible.push_back(member.name);
        }
    }
    if (cluster.sync == SimulatedSync::sync && eligible.size() > count) {
        // A healthy synchronous standby keeps its place, up to the configured number.
        const auto stays = [&](const std::string& name) {
            return std::ranges::find(cluster.sync_standbys, name) != cluster.sync_standbys.end();
        };
        std::vector<std::string> chosen;
        std::ranges::copy_if(eligible, std::back_inserter(chosen), stays);
        std::ranges::copy_if(eligible, std::back_inserter(chosen), std::not_fn(stays));
        chosen.resize(count);
        std::ranges::sort(chosen);
        eligible = std::move(chosen);
    }
    cluster.sync_leader = cluster.source()->name;
    cluster.sync_standbys = std::move(eligible);
}

}  // namespace

void replay_to(const ClusterState& cluster, MemberState& member, std::uint64_t position) {
    const std::uint64_t before = std::exchange(member.replayed, position);
    const auto next = std::ranges::lower_bound(cluster.commits, position, {}, &Commits::begin);
    if (position > before && next != cluster.commits.begin() && std::prev(next)->end > before) {
        member.replayed_at = std::prev(next)->at;
    }
}

void stream(ClusterState& cluster) {
    MemberState* leader = cluster.source();
    if (leader != nullptr && !leader->primary && !leader->postgres_hung_since) {
        follow_remote(cluster, *leader);
    }
    std::vector<MemberState*> cascaded;
    for (MemberState& member : cluster.members) {
        if (cluster.sender(member) != leader) {
            cascaded.push_back(&member);
        } else if (&member != leader) {
            receive_wal(cluster, member);
        }
    }
    for (MemberState* member : cascaded) {
        receive_wal(cluster, *member);
    }
}

void publish_leader(ClusterState& cluster) {
    if (const MemberState* leader = cluster.source()) {
        cluster.optime = leader->location;
        for (MemberState& member : cluster.members) {
            member.slot_location = member.location;
        }
        if (cluster.sync != SimulatedSync::off) {
            choose_sync_standbys(cluster);
        }
    }
}

/// All members publish immediately. Those that cannot reach the DCS keep their old keys.
void publish_all(ClusterState& cluster) {
    publish_leader(cluster);
    for (MemberState& member : cluster.members) {
        if (member.alive && member.reaches_store && !member.postgres_hung_since) {
            member.published = member_key(cluster, member);
        }
    }
}

void settle_all(ClusterState& cluster) {
    for (MemberState& member : cluster.members) {
        member.connected = true;
    }
    stream(cluster);
    publish_all(cluster);
}

void settle(ClusterState& cluster) {
    if (cluster.automatic) {
        stream(cluster);
    } else {
        settle_all(cluster);
    }
}

}  // namespace patroni::simulation
