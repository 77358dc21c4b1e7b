#pragma once

#include "base/descriptor.hpp"
#include "base/stall_detector.hpp"
#include "monitor/notice_log.hpp"
#include "pool/pool_queue.hpp"

#include <patroni/detail/pool_core.hpp>
#include <patroni/types/lsn.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace patroni {

/// The counter of the reason for which a connection is closed. nullptr: it stays open.
using PoolCloseReason = std::uint64_t PoolStatistics::Closed::*;

/// An open connection of a Pool. While it is in use, only its caller changes it, except for `cut`
/// and the fields that say so.
struct PoolEntry : PoolCore::Slot {
    using Time = std::chrono::steady_clock::time_point;

    /// Why the pool has given up a connection in use.
    enum class Cut { none, stale, cancelled, overdue };

    /// Returns false if it was cut before. The first reason is kept. Thread-safe.
    bool mark_as_cut(Cut reason) noexcept;
    /// Also marks it as cut. Thread-safe.
    void shut_down(Cut reason) noexcept;
    /// Shuts the socket down if its network link is cut. The driver then reports a lost connection.
    /// Call it each second, with the mutex of PoolConnections.
    void check_link() noexcept;
    /// An idle session receives data when PostgreSQL ends it. A notification counts as that too.
    bool has_received() const noexcept;
    /// True if the socket has failed, or if one side has closed it.
    bool has_hung_up() const noexcept;

    /// A driver closes its socket after an error, and the number can be reused. It is shared with
    /// the threads of PoolCanceller.
    std::shared_ptr<Descriptor> duplicate;
    StallDetector stall_detector;
    std::unique_ptr<monitor::NoticeRoute> notices;
    /// Set by `notices` when a commit has stopped waiting for its synchronous standby.
    std::shared_ptr<std::atomic<bool>> has_skipped_standby;
    std::uint64_t generation = 0;
    std::uint64_t system_identifier = 0;  ///< 0: unknown.
    Time opened_at;
    Time idle_since;  ///< Only if the pool has a limit for it.
    Time checked_at;  ///< When it was last found current, with a quiet socket.
    /// The guard has cleared it while it was in use. Only with the mutex of PoolConnections.
    bool is_cleared = false;
    std::atomic<Cut> cut = Cut::none;
    /// Any thread sets it before it sends the request.
    std::atomic<bool> has_cancel_request = false;
    /// When the socket is shut down at the latest. Only with the mutex of PoolConnections.
    std::optional<Time> end_of_cancel;

    // While it is in use
    PoolQueue::Turn turn;
    std::optional<Time> deadline;         ///< Changed only with the mutex of PoolConnections.
    std::optional<std::string> reported;  ///< An SQLSTATE of `Lease::report_error`.

    // For reads with a CommitPosition
    bool is_primary_for_reads = false;     ///< It stays open although the selector excludes it.
    std::optional<std::int64_t> timeline;  ///< Of a primary. It never changes within a session.
    Lsn replayed;                          ///< By a replica. It never decreases within a session.
};

}  // namespace patroni
