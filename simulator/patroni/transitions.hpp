#pragma once

#include "simulator/patroni/cluster_state.hpp"

#include <chrono>

namespace patroni::simulation {

// Immediate changes of a cluster. In manual time they implement the functions of `Simulator`.
// `HaLoop` uses the smaller ones for its steps.

/// Returns a healthy cluster without ports. Throws std::invalid_argument.
ClusterState make_cluster(const SimulatedCluster& options, WallTime now);
MemberState& add_member(ClusterState& cluster, const SimulatedMember& member, WallTime now);

// These implement Simulator's functions of the same names. Each leaves the cluster settled.
void kill(ClusterState& cluster, MemberState& member);
void start(ClusterState& cluster, MemberState& member, WallTime now);
void promote(ClusterState& cluster, MemberState& member, WallTime now);
void stop_postgres(ClusterState& cluster, MemberState& member);
void lag(ClusterState& cluster, MemberState& member, std::uint64_t receive_bytes,
         std::uint64_t replay_bytes, WallTime now);
void pause_replay(ClusterState& cluster, MemberState& member, bool on, WallTime now);
void write(ClusterState& cluster, std::uint64_t bytes, WallTime now);
void set_sync(ClusterState& cluster, SimulatedSync mode);
void set_tags(ClusterState& cluster, MemberState& member, const Value& tags);
void set_paused(ClusterState& cluster, bool on, WallTime now);

/// Throws std::logic_error if the member's PostgreSQL is hung.
void require_responsive(const MemberState& member);
/// Restarts PostgreSQL: the start time changes, and the received position is reset.
void restart_postgres(ClusterState& cluster, MemberState& member, WallTime now);
/// Promotes the member's PostgreSQL. The old timeline ends at its position.
void begin_timeline(ClusterState& cluster, MemberState& member, WallTime now);
/// `pg_promote()` alone. Only a leader adds its new timeline to the history in the DCS.
void end_recovery(MemberState& member);
void finish_wal(ClusterState& cluster, MemberState& leader);
void drop_keys(ClusterState& cluster, MemberState& member);

/// Sets the replayed position, and the time of the last replayed commit.
void replay_to(const ClusterState& cluster, MemberState& member, std::uint64_t position);
/// Advances connected replicas as far as their lag allows.
void stream(ClusterState& cluster);
/// The leader's HA loop: publishes the position and selects the synchronous standbys.
void publish_leader(ClusterState& cluster);
void publish_all(ClusterState& cluster);
/// Applies the effects of all members' next HA loops immediately.
void settle_all(ClusterState& cluster);
/// The same, but in an automatic cluster only what does not wait for an HA loop.
void settle(ClusterState& cluster);

}  // namespace patroni::simulation
