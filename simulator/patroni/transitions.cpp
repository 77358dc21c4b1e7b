#include "simulator/patroni/transitions.hpp"

#include "simulator/time_text.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace patroni::simulation {
namespace {

// WAL written by a shutdown checkpoint, and by an end-of-recovery record with its checkpoint, as in
// the recordings.
constexpr std::uint64_t shutdown_bytes = 112;
constexpr std::uint64_t promotion_bytes = 272;

void erase_field(Value& object, std::string_view key) {
    std::erase_if(*object.if_object(),
                  [&](const Value::Field& field) { return field.first == key; });
}

/// Reports errors in the test: actions that are impossible in a real cluster.
void require(bool condition, const std::string& message) {
    if (!condition) {
        throw std::logic_error("patroni::Simulator: " + message);
    }
}

/// Advances `end_of_wal`.
void commit(ClusterState& cluster, std::uint64_t& end_of_wal, std::uint64_t bytes, WallTime now) {
    if (bytes == 0) {
        return;
    }
    std::deque<Commits>& commits = cluster.commits;
    while (!commits.empty() && commits.back().begin >= end_of_wal) {
        commits.pop_back();  // A failover or a restore has discarded them.
    }
    const auto has_replayed_first = [&](const MemberState& member) {
        return member.primary || member.replayed >= commits.front().end;
    };
    while (!commits.empty() && std::ranges::all_of(cluster.members, has_replayed_first)) {
        commits.pop_front();
    }
    commits.push_back({end_of_wal, end_of_wal + bytes, now});
    end_of_wal += bytes;
}

}  // namespace

void require_responsive(const MemberState& member) {
    require(!member.postgres_hung_since, "PostgreSQL of '" + member.name + "' is hung");
}

void drop_keys(ClusterState& cluster, MemberState& member) {
    member.has_key = false;
    if (cluster.lock == member.name) {
        cluster.lock.reset();
    }
}

void restart_postgres(ClusterState& cluster, MemberState& member, WallTime now) {
    // Start times are unique: before 3.2 they are the only way to tell members apart.
    member.started_at =
        std::max(now - std::chrono::seconds(1), cluster.last_start + std::chrono::milliseconds(37));
    cluster.last_start = member.started_at;
    member.replayed_at.reset();
    member.received_since_start = false;
    member.streamed_until.reset();
    member.replay_paused = false;
}

void begin_timeline(ClusterState& cluster, MemberState& member, WallTime now) {
    if (!cluster.since(2, 1)) {
        now = std::chrono::floor<std::chrono::seconds>(now);
    }
    Value::Array row{member.timeline, member.location, "no recovery target specified",
                     iso_time(now)};
    if (cluster.since(2, 1, 1)) {  // the promoted member
        row.emplace_back(member.name);
    }
    cluster.history.push_back(Value(std::move(row)));
    end_recovery(member);
}

void end_recovery(MemberState& member) {
    member.primary = true;
    ++member.timeline;
    member.location += promotion_bytes;
    member.replayed_at.reset();
    member.receive_lag = member.replay_lag = 0;
    member.replay_paused = false;
}

void finish_wal(ClusterState& cluster, MemberState& leader) {
    // Patroni publishes the start of the shutdown checkpoint.
    cluster.optime = leader.location;
    leader.location += leader.primary ? shutdown_bytes : 0;
    // The WAL senders are the last processes to stop.
    const Postgres state = std::exchange(leader.state, Postgres::running);
    stream(cluster);
    leader.state = state;
}

void kill(ClusterState& cluster, MemberState& member) {
    if (member.alive) {
        member.alive = false;
        member.postgres_hung_since.reset();
        member.blocked_handlers.clear();
        member.action.clear();
        ++member.action_count;
        settle(cluster);
    }
}

void start(ClusterState& cluster, MemberState& member, WallTime now) {
    if (member.running()) {
        return;
    }
    member.action.clear();
    ++member.action_count;
    if (member.alive && member.state == Postgres::creating_replica) {
        require(cluster.source() != nullptr,
                "there is no leader to copy '" + member.name + "' from");
        member.state = Postgres::running;
    } else if (member.alive) {
        member.state = Postgres::running;
        if (member.primary && !cluster.lock) {
            // in maintenance mode a primary acquires the free lock again
            cluster.lock = member.name;
        }
    }
    member.alive = member.has_key = true;
    member.interim = Interim::none;
    member.primary = member.primary && cluster.lock == member.name;
    member.replayed = member.location;
    restart_postgres(cluster, member, now);
    settle_all(cluster);
}

void promote(ClusterState& cluster, MemberState& member, WallTime now) {
    require_responsive(member);
    require(member.running() && !cluster.holds_lock(member),
            "'" + member.name + "' is not a running replica");
    if (MemberState* old = cluster.source(); old != nullptr && !old->postgres_hung_since) {
        // A clean shutdown waits until the replicas have received all WAL.
        old->location += old->primary ? shutdown_bytes : 0;
        member.location = member.stalled_since ? member.location : old->location;
        old->primary = false;
        old->replayed = old->location;
        restart_postgres(cluster, *old, now);
        // This key remains after a switchover. A failover without a leader had no request.
        cluster.failover_key = "{}";
        cluster.failover.reset();
    } else if (cluster.lock) {
        MemberState* holder = cluster.find(*cluster.lock);
        if (holder != nullptr) {
            drop_keys(cluster, *holder);
        }
    }
    cluster.lock = member.name;
    if (cluster.standby_of) {
        member.receive_lag = member.replay_lag = 0;
        member.replay_paused = false;
    } else {
        begin_timeline(cluster, member, now);
    }
    // Before 2.0 a standby restarts to follow another primary, which changes its start time.
    if (!cluster.since(2)) {
        for (MemberState& other : cluster.members) {
            if (&other != &member && other.running()) {
                restart_postgres(cluster, other, now);
            }
        }
    }
    settle_all(cluster);
}

void stop_postgres(ClusterState& cluster, MemberState& member) {
    require(cluster.paused, "Patroni restarts PostgreSQL unless the cluster is paused");
    require(member.running(), "PostgreSQL of '" + member.name + "' is not running");
    require_responsive(member);
    if (cluster.holds_lock(member)) {
        cluster.lock.reset();
    }
    member.state = Postgres::stopped;
    settle(cluster);
}

/// A standby cannot lose WAL. So the leader writes enough for the standby to be that far behind.
void lag(ClusterState& cluster, MemberState& member, std::uint64_t receive_bytes,
         std::uint64_t replay_bytes, WallTime now) {
    require(cluster.follows(member) && &member != cluster.source(),
            "'" + member.name + "' is not replicating from a leader");
    member.receive_lag = receive_bytes;
    member.replay_lag = std::max(receive_bytes, replay_bytes);
    const std::uint64_t needed =
        std::max(member.location + member.receive_lag, member.replayed + member.replay_lag);
    const std::uint64_t written = cluster.source()->location;
    if (needed > written) {
        write(cluster, needed - written, now);
    } else {
        settle(cluster);
    }
}

void pause_replay(ClusterState& cluster, MemberState& member, bool on, WallTime now) {
    require(member.running() && !member.primary, "'" + member.name + "' is not a running replica");
    member.replay_paused = on;
    write(cluster, 0, now);
}

void write(ClusterState& cluster, std::uint64_t bytes, WallTime now) {
    require(cluster.source() != nullptr || bytes == 0,
            "cluster '" + cluster.scope + "' has no leader");
    if (MemberState* leader = cluster.source(); leader != nullptr && cluster.is_source_an_archive) {
        cluster.remote_location = std::max(cluster.remote_location, leader->location);
        commit(cluster, cluster.remote_location, bytes, now);
    } else if (leader != nullptr) {
        // For a standby cluster: received from the remote primary.
        commit(cluster, leader->location, bytes, now);
    }
    settle(cluster);
}

void set_sync(ClusterState& cluster, SimulatedSync mode) {
    require(cluster.since(1, 4) || mode == SimulatedSync::off,
            "Patroni " + cluster.version + " has no synchronous mode");
    require(cluster.since(4) || mode != SimulatedSync::quorum,
            "Patroni " + cluster.version + " has no quorum mode");
    require(!cluster.standby_of, "a standby cluster has no synchronous mode");
    if (mode == SimulatedSync::off) {
        erase_field(cluster.config, "synchronous_mode");
    } else {
        cluster.config.set("synchronous_mode",
                           mode == SimulatedSync::quorum ? Value("quorum") : Value(true));
    }
    cluster.sync = SimulatedSync::off;  // so that standbys are selected again
    cluster.sync_standbys.clear();
    cluster.sync_leader.clear();
    apply_config(cluster);
    settle_all(cluster);
}

void set_paused(ClusterState& cluster, bool on, WallTime now) {
    require(cluster.since(1, 4), "Patroni " + cluster.version + " has no maintenance mode");
    if (on) {
        cluster.config.set("pause", true);
    } else {
        erase_field(cluster.config, "pause");
    }
    apply_config(cluster);
    for (MemberState& member : cluster.members) {
        // After maintenance mode Patroni starts a stopped PostgreSQL. No other member was promoted,
        // so the former leader acquires the lock again.
        if (!on && member.alive && member.state == Postgres::stopped) {
            start(cluster, member, now);
        }
    }
    settle_all(cluster);
}

void set_tags(ClusterState& cluster, MemberState& member, const Value& tags) {
    require(member.alive, "Patroni of '" + member.name + "' is not running");
    member.tags = effective_tags(tags);
    settle_all(cluster);
}

}  // namespace patroni::simulation
