#include "pool/pool_timer.hpp"

#include "base/clock.hpp"
#include "base/earlier.hpp"
#include "base/start_thread.hpp"

namespace patroni {

PoolTimer::PoolTimer(Callback<std::optional<Time>()> on_due)
    : on_due_(std::move(on_due)), thread_(start_thread([this] { run(); })) {}

PoolTimer::~PoolTimer() {
    {
        const std::lock_guard lock(mutex_);
        is_stopped_ = true;
    }
    changed_.notify_one();
    thread_.join();
}

void PoolTimer::wake_at(Time time) noexcept {
    const std::lock_guard lock(mutex_);
    if (!due_ || time < *due_) {
        due_ = time;
        changed_.notify_one();
    }
}

void PoolTimer::run() {
    std::unique_lock lock(mutex_);
    while (!is_stopped_) {
        if (!due_) {
            changed_.wait(lock);
        } else if (const Time due = *due_; steady_now() < due) {
            changed_.wait_until(lock, due);
        } else {
            due_.reset();
            lock.unlock();
            const std::optional<Time> next = on_due_();
            lock.lock();
            due_ = earlier(due_, next);
        }
    }
}

}  // namespace patroni
