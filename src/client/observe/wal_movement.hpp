// Whether a position of a replica keeps pace with its leader. A distance in bytes is one sample of
// a moving thing, and both ends of a dead connection report `streaming` for a minute.
#pragma once

#include <patroni/types/lsn.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

namespace patroni::observe {

using SampleTime = std::chrono::steady_clock::time_point;

/// A working standby that lacks WAL makes progress within this time.
inline constexpr std::chrono::milliseconds k_stall_time{1000};
/// A standby that keeps pace reaches a position of its leader within this time.
inline constexpr std::chrono::milliseconds k_pace_time{2000};

/// The received or the replayed position of a replica.
struct SampledPosition {
    std::optional<Lsn> lsn;  ///< nullopt: there is no sample.
    SampleTime advanced_at{};
    SampleTime seen_at{};
    bool has_just_advanced = false;  ///< Between two samples within a few seconds.
    /// The position that a sample must pass to count as progress, and when it was last seen.
    std::optional<Lsn> highest;
    SampleTime highest_at{};

    /// A restart sets a position back. That is no progress, and neither is its return.
    void add(Lsn position, SampleTime now);
    /// False for a sample that is older than the last one.
    bool accepts(SampleTime taken_at) const { return !lsn || taken_at >= seen_at; }
    bool has_advanced_since(SampleTime time) const { return advanced_at > time; }
};

/// The positions of a leader. Old ones are thinned out, which only widens the times between them.
class LeaderTrail {
public:
    /// Drops higher positions: a failover or a restore has discarded them.
    /// The positions on both sides of `needed` stay.
    void add(Lsn position, SampleTime now, std::optional<Lsn> needed = std::nullopt);
    /// The leader was not beyond its last position at that time.
    void confirm(SampleTime time);

    /// The last position that was seen until then, or else the first one.
    std::optional<Lsn> at(SampleTime time) const;
    /// When the leader was first seen beyond this position.
    std::optional<SampleTime> passed_at(Lsn position) const;
    /// When it was last seen at or before this position.
    std::optional<SampleTime> last_within(Lsn position) const;

private:
    struct Stop {
        Lsn lsn;
        SampleTime from;
        SampleTime until;
    };
    void thin_out(SampleTime now, std::optional<Lsn> needed);

    std::vector<Stop> stops_;  ///< Ascending.
};

enum class Movement {
    unknown,
    keeps_pace,    ///< It has reached a recent position of the leader.
    advances,      ///< It may still do so within `k_pace_time`.
    too_slow,      ///< It advances, but has not done so.
    stands_still,  ///< It has lacked WAL for `still_time` without any progress.
};

/// The receipt or the replay of WAL.
struct WalStep {
    std::optional<std::uint64_t> pending_bytes = std::nullopt;
    Movement movement = Movement::unknown;
};

Movement movement_of(const SampledPosition& position, const LeaderTrail& leader,
                     std::chrono::milliseconds still_time);

/// Without a commit, the primary sends only whole pages. The last record can then be incomplete,
/// and cannot be replayed.
bool may_lack_end_of_record(Lsn received, Lsn replayed);
/// True if the standby has received a whole record that it has not replayed.
bool has_wal_to_replay(std::optional<Lsn> received, std::optional<Lsn> replayed);

}  // namespace patroni::observe
