#include "pool/pool_queue.hpp"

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
    Waiter waiter;
    std::unique_lock lock(mutex_);
    if (free_ > 0) {
        --free_;
        return Turn(this);
    }
    const auto place = waiters_.insert(waiters_.end(), &waiter);
    if (waiter.served.wait_until(lock, stop, deadline, [&] { return waiter.has_turn; })) {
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
    const std::lock_guard lock(mutex_);
    if (waiters_.empty()) {
        ++free_;
        return;
    }
    Waiter& first = *waiters_.front();
    waiters_.pop_front();
    first.has_turn = true;
    first.served.notify_one();  // With the mutex, because the waiter is on its thread's stack.
}

}  // namespace patroni
