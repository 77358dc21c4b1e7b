// PostgreSQL starts a WAL receiver only when it has replayed all WAL that it has. So after a
// switchover or a restart, a replica with `recovery_min_apply_delay` has no stream for that time.
#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/lsn.hpp>
#include <patroni/types/timestamp.hpp>

#include <cstdint>
#include <optional>
#include <vector>

namespace patroni::observe {

/// What can explain why a delayed replica has no stream.
struct DelayEvidence {
    std::optional<Lsn> received = std::nullopt;
    std::optional<Lsn> replayed = std::nullopt;
    /// Of its own timeline, in the history of the leader.
    std::optional<Lsn> end_of_timeline = std::nullopt;
    /// It has not run out of WAL since its own start.
    bool has_never_connected = false;
    /// The leader's PostgreSQL has started after the last commit that the replica has replayed.
    bool has_leader_restarted = false;
};

/// Empty if the DCS has none.
std::vector<HistoryEntry> stored_history(const Cluster& cluster);
std::optional<Lsn> end_of_timeline(const std::vector<HistoryEntry>& history,
                                   std::optional<std::int64_t> timeline);

/// What its member key shows, or its row in `GET /cluster`. That needs Patroni >= 4.1.
DelayEvidence published_delay(const PublishedMember& replica);

/// The time of the last replayed commit, or the start of a replica that has replayed none.
std::optional<WallTime> replayed_until(const std::optional<Timestamp>& last_commit,
                                       const std::optional<Timestamp>& start);

/// False if a time is unknown.
bool has_started_after(const std::optional<Timestamp>& start, std::optional<WallTime> time);

}  // namespace patroni::observe
