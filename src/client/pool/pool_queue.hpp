#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <list>
#include <memory>
#include <mutex>
#include <stop_token>

namespace patroni {

/// Limits the connections in use, and serves waiting calls in order. Thread-safe.
class PoolQueue {
    struct Leave {
        void operator()(PoolQueue* queue) const noexcept { queue->leave(); }
    };

public:
    /// The right to use or to open one connection. Its end passes it to the next waiting call.
    using Turn = std::unique_ptr<PoolQueue, Leave>;

    explicit PoolQueue(std::size_t turns) : free_(turns) {}

    /// The result is empty if no turn is free.
    Turn try_enter();
    /// The result is empty after the deadline or a stop request.
    Turn enter(std::chrono::steady_clock::time_point deadline, const std::stop_token& stop);
    /// The number of waiting calls.
    std::size_t length() const;

private:
    struct Waiter {
        std::condition_variable served;
        bool has_turn = false;
    };

    void leave() noexcept;

    mutable std::mutex mutex_;
    std::size_t free_;  ///< 0 while a call is waiting, so a new call cannot pass it.
    /// Shared, so that `leave` can wake a waiter after it has released the mutex.
    std::list<std::shared_ptr<Waiter>> waiters_;
};

}  // namespace patroni
