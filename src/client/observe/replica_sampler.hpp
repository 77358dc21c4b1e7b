// The samples of one replica, for a Monitor, a status, a change and the check with SQL. These
// differ only in when they take a sample, and in how long they wait for progress.
#pragma once

#include "observe/wal_movement.hpp"

#include <patroni/lsn.hpp>
#include <patroni/member_status.hpp>

#include <chrono>
#include <optional>

namespace patroni::topology {

/// One response, member key or row of `pg_stat_replication`.
struct ReplicaSample {
    std::optional<Lsn> received = std::nullopt;
    std::optional<Lsn> replayed = std::nullopt;
    bool is_replay_paused = false;

    static ReplicaSample of(const MemberStatus& response);
};

/// No I/O and no clock.
struct ReplicaPositions {
    SampledPosition received;
    SampledPosition replayed;
    /// The last sample that had a replayed position.
    ReplicaSample last_replay;

    /// Ignores a position that is older than the last one.
    void add(const ReplicaSample& sample, SampleTime taken_at);

    /// True if it has received WAL that it should replay.
    bool lacks_replay() const;
    Movement receipt(const LeaderTrail& leader, std::chrono::milliseconds still_time) const;
    /// A replica with nothing to replay keeps pace, even if it receives nothing.
    Movement replay(const LeaderTrail& leader, std::chrono::milliseconds still_time) const;
};

}  // namespace patroni::topology
