#include "simulator/patroni/transitions.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

namespace patroni::simulation {
namespace {

/// The position of a standby is limited by its primary and its configured lag.
void follow(const MemberState& primary, MemberState& member, bool streams) {
    const auto behind = [&](std::uint64_t bytes) {
        return primary.location - std::min(primary.location, bytes);
    };
    member.timeline = primary.timeline;
    // It can be ahead of the primary only after a failover with data loss; pg_rewind then runs.
    member.location =
        std::min(std::max(member.location, behind(member.receive_lag)), primary.location);
    member.received_since_start = member.received_since_start || streams;
    if (!member.replay_paused) {
        member.replayed =
            std::max(member.replayed, behind(std::max(member.receive_lag, member.replay_lag)));
    }
    member.replayed = std::min(member.replayed, member.location);
}

/// The standby leader has all WAL that the remote primary sent.
void follow_remote(MemberState& leader) {
    leader.received_since_start = true;
    if (!leader.replay_paused) {
        leader.replayed = leader.location;
    }
}

/// The leader selects `synchronous_node_count` synchronous standbys among those that stream from
/// it. In quorum mode all of them vote.
void choose_sync_standbys(ClusterState& cluster) {
    std::vector<std::string> eligible;
    const auto count = static_cast<std::size_t>(
        std::max<std::int64_t>(1, config_integer(cluster, "synchronous_node_count", 1)));
    for (const MemberState& member : cluster.members) {
        if (cluster.streaming(member) && !member.has_tag("nosync")) {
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

void stream(ClusterState& cluster) {
    MemberState* leader = cluster.source();
    if (leader == nullptr || leader->postgres_hung_since) {
        return;
    }
    if (!leader->primary) {
        follow_remote(*leader);
    }
    for (MemberState& member : cluster.members) {
        if (&member != leader && cluster.follows(member) && !member.receives_nothing()) {
            follow(*leader, member, cluster.streaming(member));
        }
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
