#pragma once

#include <patroni/types/result.hpp>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>

namespace patroni {

/// The result that another thread expects from the Monitor's loop. The first one is kept.
template <class T>
class BlockedCall {
public:
    void end(Result<T> result) {
        const std::lock_guard lock(mutex_);
        if (!result_) {
            result_ = std::move(result);
            ended_.notify_one();
        }
    }

    Result<T> wait() {
        std::unique_lock lock(mutex_);
        ended_.wait(lock, [this] { return result_.has_value(); });
        return *result_;
    }

    /// Gives up even if the loop is not running.
    void wait_for(std::chrono::milliseconds time) {
        std::unique_lock lock(mutex_);
        ended_.wait_for(lock, time, [this] { return result_.has_value(); });
    }

private:
    std::mutex mutex_;
    std::condition_variable ended_;
    std::optional<Result<T>> result_;
};

}  // namespace patroni
