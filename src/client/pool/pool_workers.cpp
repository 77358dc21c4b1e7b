#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/start_thread.hpp"
#include "entry_points/inherited.hpp"
#include "pool/pool_call.hpp"
#include "pool/pool_timer.hpp"

#include <patroni/detail/pool_workers.hpp>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <stop_token>
#include <thread>
#include <utility>
#include <vector>

namespace patroni {
namespace {

/// Waking the thread of a handler after each short transaction lowers the throughput. So while the
/// queue has this many calls for each thread, finished jobs are completed together, after a delay.
constexpr std::size_t k_long_queue_per_thread = 8;
constexpr std::chrono::milliseconds k_completion_delay{10};

}  // namespace

/// A job is completed only while the mutex is not held, because that runs code of the user.
class [[gnu::visibility("hidden")]] PoolWorkers::Impl {
public:
    explicit Impl(PoolCore& core)
        : core_(core), timer_(std::in_place, [this] { return on_timer(); }) {}

    const OwningProcess& owner() const noexcept { return owner_; }
    Ticket next_ticket() noexcept { return ++last_ticket_; }

    void start(Ticket ticket, const PoolCallOptions& options, Context context, OwnedJob job) {
        try {
            refuse_if_inherited(owner_);
            enqueue(ticket, options, context, job);
            return;
        } catch (const Failure&) {
            job->error = std::current_exception();
        }
        complete(std::move(job));
    }

    void cancel(Ticket ticket) {
        std::unique_lock lock(mutex_);
        if (const auto running = running_.find(ticket); running != running_.end()) {
            std::stop_source source = running->second.stop;
            lock.unlock();
            source.request_stop();
        } else if (queued_.contains(ticket)) {
            fail_queued(ticket, pool_call_cancelled());
            complete_finished(lock);
        }
    }

    void end_jobs_of(Context context) {
        std::unique_lock lock(mutex_);
        std::vector<Ticket> tickets;
        for (const auto& [ticket, call] : queued_) {
            if (call.context == context) {
                tickets.push_back(ticket);
            }
        }
        for (const auto& [ticket, running] : running_) {
            if (running.context == context) {
                tickets.push_back(ticket);
            }
        }
        lock.unlock();
        for (const Ticket ticket : tickets) {
            cancel(ticket);
        }
        lock.lock();
        completed_.wait(lock, [&] { return !uncompleted_.contains(context); });
    }

    void end_all_jobs() {
        close();
        std::unique_lock lock(mutex_);
        auto all_running = running_;
        lock.unlock();
        for (auto& [ticket, running] : all_running) {
            running.stop.request_stop();
        }
        lock.lock();
        completed_.wait(lock, [this] { return uncompleted_.empty(); });
    }

    void close() {
        std::unique_lock lock(mutex_);
        is_closed_ = true;
        while (!queued_.empty()) {
            fail_queued(queued_.begin()->first, pool_was_closed());
        }
        complete_finished(lock);
        changed_.notify_all();
    }

    void stop() {
        end_all_jobs();
        std::unique_lock lock(mutex_);
        auto threads = std::exchange(threads_, {});
        lock.unlock();
        for (std::thread& thread : threads) {
            thread.join();
        }
        timer_.reset();
    }

private:
    using Time = PoolCore::Time;
    struct Call {
        OwnedJob job;
        Context context;
        PoolCallOptions options;
        Time queued_at;
        Time wait_deadline;
    };
    struct Running {
        Context context;
        std::stop_source stop = {};
    };

    /// Takes `job` unless it throws Failure.
    void enqueue(Ticket ticket, const PoolCallOptions& options, Context context, OwnedJob& job) {
        std::unique_lock lock(mutex_);
        if (is_closed_) {
            throw Failure(pool_was_closed());
        }
        const bool has_free_thread = running_.size() + queued_.size() < threads_.size();
        if (!has_free_thread && threads_.size() < core_.options().max_connections) {
            add_thread();
        }
        const Time deadline = deadline_after(or_default(options.timeout, core_.options().timeout));
        const Time now = core_.begin_queued_wait();
        queued_.emplace(ticket, Call{std::move(job), context, options, now, deadline});
        ++uncompleted_[context];
        deadlines_.emplace(deadline, ticket);
        timer_->wake_at(deadline);
        lock.unlock();
        changed_.notify_one();
    }

    /// The caller holds the mutex. Throws Failure (limit) only if no thread could run the call.
    void add_thread() {
        threads_.reserve(threads_.size() + 1);
        try {
            threads_.push_back(start_thread([this] { serve(); }));
        } catch (const Failure&) {
            if (threads_.empty()) {
                throw;
            }
        }
    }

    /// The caller holds the mutex.
    Call dequeue(Ticket ticket) {
        Call call = std::move(queued_.extract(ticket).mapped());
        deadlines_.erase({call.wait_deadline, ticket});
        core_.end_queued_wait(call.queued_at);
        return call;
    }

    /// The caller holds the mutex, and calls `complete_finished` afterwards.
    void fail_queued(Ticket ticket, Error error) {
        const Call& call = finished_.emplace_back(dequeue(ticket));
        call.job->error = std::make_exception_ptr(Failure(std::move(error)));
    }

    void serve() {
        std::unique_lock lock(mutex_);
        for (;;) {
            changed_.wait(lock, [this] { return is_closed_ || !queued_.empty(); });
            if (is_closed_) {
                return;
            }
            const Ticket ticket = queued_.begin()->first;
            Call call = dequeue(ticket);
            const Running& running = running_.emplace(ticket, Running{call.context}).first->second;
            call.options.stop = running.stop.get_token();
            lock.unlock();
            run(call);
            lock.lock();
            running_.erase(ticket);
            finished_.push_back(std::move(call));
            if (queued_.size() < k_long_queue_per_thread * threads_.size() || is_closed_) {
                complete_finished(lock);
            } else if (finished_.size() == 1) {
                timer_->wake_at(steady_now() + k_completion_delay);
            }
        }
    }

    /// Releases the mutex in the meantime.
    void complete_finished(std::unique_lock<std::mutex>& lock) {
        auto calls = std::exchange(finished_, {});
        lock.unlock();
        for (Call& call : calls) {
            complete(std::move(call.job));
        }
        lock.lock();
        for (const Call& call : calls) {
            if (--uncompleted_[call.context] == 0) {
                uncompleted_.erase(call.context);
                completed_.notify_all();
            }
        }
    }

    void run(const Call& call) const {
        try {
            if (steady_now() >= call.wait_deadline) {
                throw Failure(core_.queue_timeout());
            }
            call.job->run(call.options, call.wait_deadline);
        } catch (...) {
            call.job->error = std::current_exception();
        }
    }

    /// Returns the next deadline.
    std::optional<Time> on_timer() {
        std::unique_lock lock(mutex_);
        complete_finished(lock);
        while (!deadlines_.empty()) {
            const auto [deadline, ticket] = *deadlines_.begin();
            if (deadline > steady_now()) {
                return deadline;
            }
            fail_queued(ticket, core_.queue_timeout());
            complete_finished(lock);
        }
        return std::nullopt;
    }

    static void complete(OwnedJob job) {
        Job& completed = *job;
        completed.complete(std::move(job));
    }

    OwningProcess owner_;
    PoolCore& core_;
    std::atomic<Ticket> last_ticket_ = 0;
    std::mutex mutex_;
    std::condition_variable changed_;
    std::map<Ticket, Call> queued_;                ///< It is empty after `close`.
    std::set<std::pair<Time, Ticket>> deadlines_;  ///< One for each queued call.
    std::map<Ticket, Running> running_;
    std::vector<Call> finished_;  ///< They have their results, but are not completed yet.
    std::map<Context, std::size_t> uncompleted_;  ///< Counts jobs until `complete` has returned.
    std::condition_variable completed_;
    std::vector<std::thread> threads_;
    bool is_closed_ = false;
    std::optional<PoolTimer> timer_;  ///< It is empty after `stop`.
};

PoolWorkers::PoolWorkers(PoolCore& core) : impl_(std::make_unique<Impl>(core)) {}

PoolWorkers::~PoolWorkers() {
    stop();
    abandon_if_inherited(impl_);
}

PoolWorkers::Ticket PoolWorkers::next_ticket() noexcept {
    return impl_->next_ticket();
}

void PoolWorkers::start(Ticket ticket, const PoolCallOptions& options, Context context,
                        OwnedJob job) {
    impl_->start(ticket, options, context, std::move(job));
}

void PoolWorkers::cancel(Ticket ticket) {
    if (!impl_->owner().is_inherited()) {
        impl_->cancel(ticket);
    }
}

void PoolWorkers::end_jobs_of(Context context) {
    if (!impl_->owner().is_inherited()) {
        impl_->end_jobs_of(context);
    }
}

void PoolWorkers::end_all_jobs() {
    if (!impl_->owner().is_inherited()) {
        impl_->end_all_jobs();
    }
}

void PoolWorkers::close() {
    if (!impl_->owner().is_inherited()) {
        impl_->close();
    }
}

void PoolWorkers::stop() {
    if (!impl_->owner().is_inherited()) {
        impl_->stop();
    }
}

}  // namespace patroni
