#pragma once

#include <patroni/types/commit_position.hpp>
#include <patroni/types/topology.hpp>

#include <chrono>
#include <cstddef>
#include <stop_token>

namespace [[gnu::visibility("default")]] patroni {

/// The members and the limits of a Pool.
struct PoolOptions {
    /// This selects the members to connect to. The default is the primary.
    Selector selector = {};
    /// Callers wait while this many connections are in use. They are served in order.
    std::size_t max_connections = 10;
    /// This limits each wait for a member or a free connection. Zero selects the default. It does
    /// not end a running statement or attempt to connect; `PoolCallOptions::timeout` does.
    std::chrono::milliseconds timeout{30'000};
    /// `Pool::transaction` runs a transaction at most this many times, because the transaction
    /// itself may be what crashes the server.
    int max_attempts = 3;
    /// A connection of this age is closed as soon as it is not in use. Zero: no limit.
    std::chrono::milliseconds max_age{0};
    /// A connection that was not used for this long is closed. Zero: no limit.
    std::chrono::milliseconds max_idle_time{0};
};

/// The limits of one call of a Pool. For `acquire`, they end when it returns.
///
/// After a timeout or a stop request, the pool cancels the running statement, and closes the
/// connection. If the server does not respond to that, the call ends half a second later.
struct PoolCallOptions {
    /// This limits the whole call, with its statements and all attempts. Zero: only
    /// `PoolOptions::timeout` applies.
    std::chrono::milliseconds timeout{0};
    /// A stop request ends the call with Failure (cancelled), even during a statement.
    std::stop_token stop = {};
    /// The call gets a replica that has replayed this transaction, or else the primary. It throws
    /// DiscardedWrite if a failover has discarded the transaction, and another Failure (conflict)
    /// if that is possible but not certain, or if the transaction belongs to another cluster. The
    /// default is no transaction.
    CommitPosition after = {};
};

}  // namespace patroni
