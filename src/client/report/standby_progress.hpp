// For the checks that take their own samples after a status: those of a change, and those with SQL.
#pragma once

#include "observe/wal_movement.hpp"

#include <patroni/lsn.hpp>
#include <patroni/status.hpp>

#include <optional>

namespace patroni::topology {

/// True if an asynchronous replica is unhealthy only because it has received nothing for a second.
/// A change gives it more time before it refuses.
bool is_only_stalled(const MemberHealth& member);
/// True if it is not streaming, and more time would not change that finding.
bool has_lost_stream(const MemberHealth& member);

/// True for a healthy or only stalled member that should stream, and is not known to have all WAL
/// of the leader. It needs a second sample.
bool lacks_wal(const MemberHealth& member, const ClusterStatus& cluster);

/// A restart sets the positions back, which is no progress.
inline bool has_advanced(std::optional<Lsn> before, std::optional<Lsn> after) {
    return after > before;
}

/// Adds the problem `not_streaming` to a finished status.
void mark_stalled(MemberHealth& member, ClusterStatus& cluster);

}  // namespace patroni::topology
