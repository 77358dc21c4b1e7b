#pragma once

#include "observe/confirmed_lag.hpp"
#include "observe/replica_age.hpp"
#include "observe/wal_movement.hpp"

#include <patroni/types/lsn.hpp>
#include <patroni/types/member_status.hpp>

#include <chrono>
#include <cstdint>
#include <optional>

namespace patroni::observe {

/// One response, member key or row of `pg_stat_replication`.
struct ReplicaSample {
    std::optional<Lsn> received = std::nullopt;
    std::optional<Lsn> replayed = std::nullopt;
    bool is_replay_paused = false;
    bool is_response = false;
    /// Of the last commit that it has replayed. Only a response can have that.
    std::optional<std::chrono::milliseconds> commit_age = std::nullopt;

    /// `leader_time` is the time of the response by the clock of the leader.
    static ReplicaSample of(const MemberStatus& response, WallTime leader_time);
};

/// The positions of one standby and of its leader over time. A Monitor, a status, a change and the
/// check with SQL differ only in when they take a sample, and in how long they wait for progress.
///
/// Samples arrive at different times. So each position of the standby is compared with the one that
/// its leader was known to have at that time. No I/O and no clock.
class ReplicaSampler {
public:
    using Time = SampleTime;
    using Duration = std::chrono::milliseconds;

    void add_leader(Lsn position, Time time) { leader_.add(position, time, replay_end()); }
    /// Ignores a position that is older than the last one.
    void add(const ReplicaSample& sample, Time taken_at);

    /// The last position still held at that time.
    void confirm_leader(Time time) { leader_.confirm(time); }
    void confirm_received(Time time);
    void confirm_replayed(Time time);

    /// Overrides whether the last two samples show progress. nullopt changes nothing.
    void set_advancing(std::optional<bool> receipt, bool replay);

    const LeaderTrail& leader() const noexcept { return leader_; }
    std::optional<Lsn> received() const noexcept { return received_.lsn; }
    /// When its replayed position was last sampled.
    std::optional<Time> replay_seen_at() const;
    std::optional<Time> responded_at() const noexcept { return responded_at_; }
    /// When the leader was first seen more than `bytes` beyond the replayed position.
    std::optional<Time> replay_passed_at(std::uint64_t bytes = 0) const;

    // Whether it stands still

    /// True if it has received WAL that it should replay.
    bool lacks_replay() const;
    /// `pending_bytes` leaves out new WAL, which can be in transit to a replica that keeps pace.
    WalStep receipt(Duration still_time) const;
    /// A replica with nothing to replay keeps pace, even if it receives nothing.
    WalStep replay(Duration still_time) const;
    /// True if it lacked WAL at that time, and has received none since then.
    bool receives_nothing_since(Time time) const;
    bool replays_nothing_since(Time time) const;

    // How far behind it is

    /// At the time of its last sample.
    ReplicaAge age() const;
    /// The larger of the replay lag and the receive lag.
    std::optional<std::uint64_t> lag() const;
    /// What it had received but not replayed in one sample. nullopt if that is no whole record.
    std::optional<std::uint64_t> unreplayed_bytes() const;
    /// Like `lag`, but needs a replayed position, and a lag above `limit` must last. The replay
    /// counts as unchanged until `unchanged_until`.
    std::optional<std::uint64_t> confirm_lag(std::uint64_t limit, Time unchanged_until, Time now);
    const ConfirmedLag& confirmed_lag() const noexcept { return confirmed_lag_; }
    void forget_confirmed_lag() { confirmed_lag_ = {}; }

private:
    std::optional<Lsn> replay_end() const;
    Duration time_without(std::optional<Lsn> position, Time seen_at) const;
    std::optional<Duration> longest_time_without(Lsn position, Time seen_at) const;
    std::optional<Time> passed_at(Lsn position, std::uint64_t bytes) const;
    std::optional<ConfirmedLag::Sample> lag_sample(std::uint64_t limit, Time replayed_at) const;

    LeaderTrail leader_;
    SampledPosition received_;
    SampledPosition replayed_;
    ReplicaSample last_replay_;  ///< The last sample that had a replayed position.
    std::optional<Time> responded_at_;
    std::optional<Duration> commit_age_;  ///< At `responded_at_`.
    ConfirmedLag confirmed_lag_;
};

}  // namespace patroni::observe
