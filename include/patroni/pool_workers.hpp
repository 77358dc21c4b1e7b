#pragma once

/// @file
/// The part of AsioPool that depends neither on the driver nor on Boost. It is not for users, and
/// can change in any release.

#include <patroni/pool_core.hpp>
#include <patroni/pool_options.hpp>

#include <cstdint>
#include <exception>
#include <memory>

namespace [[gnu::visibility("default")]] patroni {

/// A queue of calls of a Pool, and up to `max_connections` threads that run them in order.
/// Thread-safe.
class PoolWorkers {
public:
    class Job {
    public:
        virtual ~Job() = default;
        /// Calls the pool. It runs at most once, on a thread of the workers.
        virtual void run(const PoolCallOptions& options, PoolCore::Time wait_deadline) = 0;
        /// Is called once, on any thread, after `run` or instead of it. `self` is this object.
        virtual void complete(std::unique_ptr<Job> self) = 0;

        /// The exception of `run`, or the reason why it was not called.
        std::exception_ptr error;
    };
    /// Identifies a job, even before its start and after its end.
    using Ticket = std::uint64_t;

    /// `core` must live until `stop` has returned. Throws Failure (limit).
    explicit PoolWorkers(PoolCore& core);
    /// Like `stop`.
    ~PoolWorkers();
    PoolWorkers(const PoolWorkers&) = delete;
    PoolWorkers& operator=(const PoolWorkers&) = delete;

    Ticket next_ticket() noexcept;
    /// `options.stop` is ignored. A job that is refused completes before this function returns.
    void start(Ticket ticket, const PoolCallOptions& options, std::unique_ptr<Job> job);
    void cancel(Ticket ticket);

    /// Ends the queued jobs, and refuses new ones.
    void close();
    /// Also cancels the running jobs, and waits for the threads.
    void stop();

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
