#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/start_thread.hpp"
#include "entry_points/inherited.hpp"
#include "pool/pool_call.hpp"
#include "pool/pool_timer.hpp"

#include <patroni/pool_workers.hpp>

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

    void start(Ticket ticket, const PoolCallOptions& options, std::unique_ptr<Job> job) {
        try {
            refuse_if_inherited(owner_);
            enqueue(ticket, options, job);
            return;
        } catch (const Failure&) {
            job->error = std::current_exception();
        }
        complete(std::move(job));
    }

    void cancel(Ticket ticket) {
        std::unique_lock lock(mutex_);
        if (const auto running = running_.find(ticket); running != running_.end()) {
            std::stop_source source = running->second;
            lock.unlock();
            source.request_stop();
        } else if (queued_.contains(ticket)) {
            Call call = dequeue(ticket);
            lock.unlock();
            fail(std::move(call.job), pool_call_cancelled());
        }
    }

    void close() {
        std::unique_lock lock(mutex_);
        is_closed_ = true;
        std::vector<Call> calls;
        while (!queued_.empty()) {
            calls.push_back(dequeue(queued_.begin()->first));
        }
        complete_finished(lock);
        lock.unlock();
        changed_.notify_all();
        for (Call& call : calls) {
            fail(std::move(call.job), pool_was_closed());
        }
    }

    void stop() {
        close();
        std::unique_lock lock(mutex_);
        auto running = running_;
        auto threads = std::exchange(threads_, {});
        lock.unlock();
        for (auto& [ticket, source] : running) {
            source.request_stop();
        }
        for (std::thread& thread : threads) {
            thread.join();
        }
        timer_.reset();
    }

private:
    using Time = PoolCore::Time;
    struct Call {
        std::unique_ptr<Job> job;
        PoolCallOptions options;
        Time queued_at;
        Time wait_deadline;
    };

    /// Takes `job` unless it throws Failure.
    void enqueue(Ticket ticket, const PoolCallOptions& options, std::unique_ptr<Job>& job) {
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
        queued_.emplace(ticket, Call{std::move(job), options, now, deadline});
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

    void serve() {
        std::unique_lock lock(mutex_);
        for (;;) {
            changed_.wait(lock, [this] { return is_closed_ || !queued_.empty(); });
            if (is_closed_) {
                return;
            }
            const Ticket ticket = queued_.begin()->first;
            Call call = dequeue(ticket);
            call.options.stop = running_[ticket].get_token();
            lock.unlock();
            run(call);
            lock.lock();
            running_.erase(ticket);
            finished_.push_back(std::move(call.job));
            if (queued_.size() < k_long_queue_per_thread * threads_.size() || is_closed_) {
                complete_finished(lock);
            } else if (finished_.size() == 1) {
                timer_->wake_at(steady_now() + k_completion_delay);
            }
        }
    }

    /// Releases the mutex in the meantime.
    void complete_finished(std::unique_lock<std::mutex>& lock) {
        auto jobs = std::exchange(finished_, {});
        lock.unlock();
        for (std::unique_ptr<Job>& job : jobs) {
            complete(std::move(job));
        }
        lock.lock();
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
            Call call = dequeue(ticket);
            lock.unlock();
            fail(std::move(call.job), core_.queue_timeout());
            lock.lock();
        }
        return std::nullopt;
    }

    static void fail(std::unique_ptr<Job> job, Error error) {
        job->error = std::make_exception_ptr(Failure(std::move(error)));
        complete(std::move(job));
    }

    static void complete(std::unique_ptr<Job> job) {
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
    std::map<Ticket, std::stop_source> running_;
    std::vector<std::unique_ptr<Job>> finished_;  ///< They have run, but are not completed yet.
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

void PoolWorkers::start(Ticket ticket, const PoolCallOptions& options, std::unique_ptr<Job> job) {
    impl_->start(ticket, options, std::move(job));
}

void PoolWorkers::cancel(Ticket ticket) {
    if (!impl_->owner().is_inherited()) {
        impl_->cancel(ticket);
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
