// Whether a standby is stalled. Both ends of a dead connection report `streaming` for a minute, so
// only two samples of its position can show that.
#pragma once

#include <patroni/lsn.hpp>
#include <patroni/status.hpp>

#include <chrono>
#include <optional>

namespace patroni::topology {

/// A working standby that lacks WAL makes progress within this time.
inline constexpr std::chrono::milliseconds k_stall_time{1000};

/// True for a healthy member that should stream, and is not known to have all WAL of the leader. It
/// needs a second sample.
bool lacks_wal(const MemberHealth& member, const ClusterStatus& cluster);

/// A restart sets the positions back, which is no progress.
inline bool has_advanced(std::optional<Lsn> before, std::optional<Lsn> after) {
    return after > before;
}

/// For two positions of a standby that lacked WAL. nullopt if it is too early to tell.
std::optional<bool> is_stalled(std::optional<Lsn> before, std::optional<Lsn> after,
                               std::chrono::steady_clock::duration between);

/// Without a commit, the primary sends only whole pages. The last record can then be incomplete,
/// and cannot be replayed.
bool may_lack_end_of_record(Lsn received, Lsn replayed);

/// Adds the problem `not_streaming` to a finished status.
void mark_stalled(MemberHealth& member, ClusterStatus& cluster);

}  // namespace patroni::topology
