#pragma once

#include "pool/pool_canceller.hpp"
#include "pool/pool_entry.hpp"
#include "pool/pool_sessions.hpp"
#include "pool/pool_timer.hpp"

#include <patroni/detail/pool_core.hpp>
#include <patroni/pool_guard.hpp>

#include <chrono>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>

namespace patroni {

/// The open connections of a Pool. Thread-safe. A connection is never closed while the mutex is
/// held, because that runs code of the driver.
class PoolConnections {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// The references must outlive this object.
    PoolConnections(Monitor::Impl& monitor, const PoolOptions& options, const PoolGuard& guard,
                    const PoolSessions& sessions);

    /// Returns an idle connection to a member that matches `wanted`, or nullptr. If `wanted` is
    /// the object in the options, a connection serves until the guard moves it.
    PoolEntry* take(const Selector& wanted);
    /// The new connection is in use. Returns nullptr if it has become stale, or the pool was
    /// closed, while it was opened. Throws Failure (limit).
    PoolEntry* add(PoolCore::Slot slot, std::uint64_t generation);
    /// Closes the connection if there is a reason, or if it cannot be used again. Ends its turn.
    /// A statement that may still be running is cancelled.
    void release(PoolEntry& entry, PoolCloseReason reason = nullptr) noexcept;

    /// Cancels the statement of a connection in use, and shuts its socket down. It does not wait.
    void interrupt(PoolEntry& entry, PoolEntry::Cut reason) noexcept;
    /// This connection in use is interrupted at the deadline.
    void set_deadline(PoolEntry& entry, Time deadline);
    void clear_deadline(PoolEntry& entry) noexcept;

    bool is_current(const PoolEntry& entry) const;
    void on_clear(const PoolClear& clear);
    void close();
    /// Has no numbers about waiting calls.
    PoolStatistics statistics() const;

private:
    using Entries = std::list<PoolEntry>;

    /// Marks an idle connection as in use. The caller must still `check` it.
    std::optional<Entries::iterator> reserve_idle(const Selector& wanted);
    void start_interruption(PoolEntry& entry, PoolEntry::Cut reason) noexcept;
    void end_statement(PoolEntry& entry) noexcept;
    bool serves(const PoolEntry& entry, const Selector& wanted) const;
    bool has_failed_server(const PoolEntry& entry) const;
    bool matches(const PoolEntry& entry, const Selector& selector) const;
    PoolCloseReason why_unusable(const PoolEntry& entry) const;
    PoolCloseReason check(PoolEntry& entry) const;
    bool has_time_limits() const noexcept;
    PoolCloseReason why_expired(const PoolEntry& entry, Time now) const;
    std::optional<Time> expiry(const PoolEntry& entry) const;
    void discard(Entries& from, Entries::iterator entry, PoolCloseReason reason, Entries& closing);
    std::optional<Time> on_timer();

    Monitor::Impl& monitor_;
    const PoolOptions& options_;
    const PoolGuard& guard_;
    const PoolSessions& sessions_;
    PoolCanceller canceller_;
    mutable std::mutex mutex_;
    Entries idle_;  ///< The most recently used one is the first.
    Entries in_use_;
    PoolStatistics::Closed closed_;
    bool is_closed_ = false;
    PoolTimer timer_;  ///< The last member, so that its thread ends before the others.
};

/// Selects the primary of the same cluster.
Selector primary_of_cluster(const Selector& selector);

}  // namespace patroni
