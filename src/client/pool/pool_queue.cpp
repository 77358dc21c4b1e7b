#include "pool/pool_queue.hpp"

#include <utility>

namespace patroni {

PoolQueue::Turn PoolQueue::try_enter() {
    const std::lock_guard lock(mutex_);
    if (free_ == 0) {
        return nullptr;
    }
    --free_;
    return Turn(this);
}

PoolQueue::Turn PoolQueue::enter(std::chrono::steady_clock::time_point deadline,
                                 const std::stop_token& stop) {
    const auto waiter = std::make_shared<Waiter>();
    const std::stop_callback on_stop(stop, [&] {
        const std::lock_guard lock(mutex_);
        waiter->served.notify_one();
    });
    std::unique_lock lock(mutex_);
    if (free_ > 0) {
        --free_;
        return Turn(this);
    }
    const auto place = waiters_.insert(waiters_.end(), waiter);
    waiter->served.wait_until(lock, deadline,
                              [&] { return waiter->has_turn || stop.stop_requested(); });
    if (waiter->has_turn) {
        return Turn(this);
    }
    waiters_.erase(place);
    return nullptr;
}

std::size_t PoolQueue::length() const {
    const std::lock_guard lock(mutex_);
    return waiters_.size();
}

void PoolQueue::leave() noexcept {
    std::unique_lock lock(mutex_);
    if (waiters_.empty()) {
        ++free_;
        return;
    }
    const std::shared_ptr<Waiter> first = std::move(waiters_.front());
    waiters_.pop_front();
    first->has_turn = true;
    // The woken thread often takes this processor. It would only sleep again on a locked mutex.
    lock.unlock();
    first->served.notify_one();
}

}  // namespace patroni
