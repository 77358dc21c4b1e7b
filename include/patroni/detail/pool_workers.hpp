#pragma once

/// @file
/// The part of AsioPool that depends neither on the driver nor on Boost. It is not for users, and
/// can change in any release.

#include <patroni/detail/pool_core.hpp>
#include <patroni/types/pool_options.hpp>

#include <cstdint>
#include <exception>
#include <memory>

namespace [[gnu::visibility("default")]] patroni {

/// A queue of calls of a Pool, and up to `max_connections` threads that run them in order.
/// Thread-safe.
class PoolWorkers {
public:
    class Job;
    /// A job frees itself, because it has the allocator of its handler.
    struct Destroy {
        void operator()(Job* job) const noexcept { job->destroy(); }
    };
    using OwnedJob = std::unique_ptr<Job, Destroy>;

    class Job {
    public:
        /// Calls the pool. It runs at most once, on a thread of the workers.
        virtual void run(const PoolCallOptions& options, PoolCore::Time wait_deadline) = 0;
        /// Is called once, on any thread, after `run` or instead of it. `self` is this object.
        virtual void complete(OwnedJob self) = 0;
        virtual void destroy() noexcept = 0;

        /// The exception of `run`, or the reason why it was not called.
        std::exception_ptr error;

    protected:
        ~Job() = default;
    };
    /// Identifies the execution context that `Job::complete` uses.
    using Context = const void*;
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
    void start(Ticket ticket, const PoolCallOptions& options, Context context, OwnedJob job);
    void cancel(Ticket ticket);
    /// Cancels the jobs of this context, and waits until they are completed.
    void end_jobs_of(Context context);
    /// Like `close`, and then `end_jobs_of` for each context.
    void end_all_jobs();

    /// Ends the queued jobs, and refuses new ones.
    void close();
    /// Like `end_all_jobs`, and waits for the threads.
    void stop();

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
