#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

namespace [[gnu::visibility("default")]] patroni {

/// The state of a Pool, and its totals since it was created.
struct PoolStatistics {
    /// The number of closed connections, by reason.
    struct Closed {
        /// The server has lost its role, has failed, or no longer matches the selector.
        std::uint64_t stale = 0;
        /// The server or the network has ended the session, or the caller has reported that.
        std::uint64_t broken = 0;
        /// It was returned in a transaction, by an exception, or after a read-only error.
        std::uint64_t unclean = 0;
        std::uint64_t interrupted = 0;    ///< The timeout of its call, or a stop request.
        std::uint64_t max_age = 0;        ///< `PoolOptions::max_age`.
        std::uint64_t max_idle_time = 0;  ///< `PoolOptions::max_idle_time`.
        std::uint64_t pool_closed = 0;    ///< `Pool::close`.
    };

    std::size_t in_use = 0;  ///< Connections that callers have.
    std::size_t idle = 0;    ///< Open connections that no caller has.
    /// Calls that wait for their turn, for a member, or for a new connection.
    std::size_t waiting = 0;
    std::chrono::nanoseconds time_waited{0};  ///< The sum of all such waits that have ended.
    Closed closed = {};                       ///< Connections that the pool has closed.
};

/// One line for people: "4 in use, 0 idle, 2 waiting, waited 1.5 s in total, closed 3 (stale 3)".
std::string to_line(const PoolStatistics& statistics);

}  // namespace patroni
