#pragma once

#include "base/descriptor.hpp"

#include <patroni/pool_core.hpp>
#include <patroni/pool_guard.hpp>

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <string_view>

namespace patroni {

/// The open connections of a Pool. Thread-safe. A connection is never closed while the mutex is
/// held, because that runs code of the driver.
class PoolConnections {
public:
    using Slot = PoolCore::Slot;

    PoolConnections(Monitor& monitor, const PoolOptions& options);

    PoolGuard& guard() noexcept { return guard_; }

    /// Returns an idle connection. If it returns nullptr, the caller may open one, and must then
    /// call `add` or `cancel_reservation`. Throws Failure (timeout or cancelled).
    const Slot* take_or_reserve(std::chrono::steady_clock::time_point deadline);
    /// Returns nullptr and keeps the reservation if the connection has become stale, or the
    /// pool was closed, while it was opened. Throws Failure (limit).
    const Slot* add(Slot slot, std::uint64_t generation);
    void cancel_reservation() noexcept;

    void report_error(const Slot& slot, std::string_view sqlstate);
    void release(const Slot& slot, bool is_reusable) noexcept;
    void close();

private:
    struct Entry {
        /// A duplicate. A driver closes its socket after an error, and the number can be reused.
        Descriptor socket;
        Slot slot;
        std::uint64_t generation = 0;
    };
    using Entries = std::list<Entry>;

    bool is_current(const Entry& entry) const;
    bool is_selected(const Entry& entry) const;
    bool is_full() const noexcept;
    Entries::iterator find_in_use(const Slot& slot) noexcept;
    void on_clear(const PoolClear& clear);

    Monitor& monitor_;
    const Selector selector_;
    const std::size_t max_connections_;
    std::mutex mutex_;
    std::condition_variable changed_;
    Entries idle_;  ///< The most recently used one is the last.
    Entries in_use_;
    std::size_t reserved_ = 0;
    bool is_closed_ = false;
    PoolGuard guard_;  ///< The last member, so that `on_clear` ends before the others.
};

inline Error pool_closed() {
    return Error{.kind = ErrorKind::cancelled, .message = "the pool was closed"};
}

}  // namespace patroni
