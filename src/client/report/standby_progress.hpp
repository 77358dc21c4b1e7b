// For the checks that take their own samples after a status: those of a change, and those with SQL.
#pragma once

#include "observe/wal_movement.hpp"

#include <patroni/status.hpp>

#include <string>

namespace patroni::report {

/// True if an asynchronous replica is unhealthy only because it has received nothing for a second.
/// A change gives it more time before it refuses.
bool is_only_stalled(const MemberHealth& member);
/// True if it is not streaming, and more time would not change that finding. A delayed replica
/// can be healthy in that state.
bool has_lost_stream(const MemberHealth& member);
/// True for a healthy or only stalled member, except a delayed replica that waits without a stream.
bool may_receive_wal(const MemberHealth& member);

/// True for such a member that should stream, and is not known to have all WAL
/// of the leader. It needs a second sample.
bool lacks_wal(const MemberHealth& member, const ClusterStatus& cluster);

/// Before PostgreSQL 13, a promotion waits until a paused replay is resumed. Returns that as
/// a message, or an empty text if it does not apply to this member.
std::string paused_promotion(const MemberHealth& member);

/// Adds the problem `not_streaming` to a finished status.
void mark_stalled(MemberHealth& member, ClusterStatus& cluster);

}  // namespace patroni::report
