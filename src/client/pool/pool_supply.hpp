#pragma once

#include "pool/pool_call.hpp"
#include "pool/pool_connections.hpp"
#include "pool/pool_opener.hpp"
#include "pool/pool_queue.hpp"
#include "pool/pool_sessions.hpp"

#include <patroni/detail/pool_core.hpp>
#include <patroni/pool_guard.hpp>

#include <atomic>
#include <chrono>
#include <cstddef>

namespace patroni {

/// The steps that get a connection for a call, and the parts of a Pool that they need. Thread-safe.
class PoolSupply {
public:
    /// `monitor` and `options` must outlive this object.
    PoolSupply(Monitor& monitor, const PoolOptions& options, PoolCore::Connect connect,
               PoolCore::ReadSqlstate sqlstate, PoolCore::SessionFunctions functions);
    ~PoolSupply();

    PoolConnections& connections() noexcept { return connections_; }
    const PoolSessions& sessions() const noexcept { return sessions_; }

    /// Throws Failure (timeout), also if the call was cancelled.
    PoolQueue::Turn wait_for_turn(PoolCall& call);
    /// The error of a call that never got its turn.
    Error queue_timeout() const;
    /// Returns an idle or a new connection, or nullptr if a later try may succeed. Throws like
    /// `Monitor::select` and `PoolOpener::open`.
    PoolEntry* find(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector);
    /// Like `find`, but returns nullptr if no member matches within `wait`.
    PoolEntry* find_within(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector,
                           std::chrono::milliseconds wait);
    /// Throws like `Monitor::select`.
    void wait_for_member(PoolCall& call, const Selector& selector);
    /// Like `PoolCall::pause`, and counts the call as waiting.
    void pause(PoolCall& call, std::chrono::milliseconds time);

    /// The statistics count a call as waiting until `end_wait` gets the returned time.
    PoolCall::Time begin_wait() noexcept;
    void end_wait(PoolCall::Time since) noexcept;

    PoolStatistics statistics() const;
    /// Adds them to the message of a timeout.
    Error with_statistics(Error timeout) const;

private:
    class Waiting;

    void count_wait(std::chrono::steady_clock::time_point since) noexcept;
    PoolEntry* take_or_open(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector,
                            const Selection& selection);
    Result<Selection> select(PoolCall& call, const Selector& selector,
                             std::chrono::milliseconds wait);

    Monitor::Impl& monitor_;  ///< `guard_` keeps it alive.
    const PoolOptions& options_;
    std::atomic<std::size_t> waiting_ = 0;  ///< Without the calls in `queue_`.
    std::atomic<std::chrono::nanoseconds::rep> nanoseconds_waited_ = 0;
    // Each of these uses those before it.
    PoolGuard guard_;
    PoolQueue queue_;
    PoolSessions sessions_;
    PoolConnections connections_;
    PoolOpener opener_;
};

}  // namespace patroni
