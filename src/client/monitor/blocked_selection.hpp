#pragma once

#include <patroni/result.hpp>
#include <patroni/topology.hpp>

#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>

namespace patroni {

/// The result that a thread in `Monitor::select` is waiting for. The first one is kept.
class BlockedSelection {
public:
    void end(Result<Selection> result) {
        const std::lock_guard lock(mutex_);
        if (!result_) {
            result_ = std::move(result);
            ended_.notify_one();
        }
    }

    Result<Selection> wait() {
        std::unique_lock lock(mutex_);
        ended_.wait(lock, [this] { return result_.has_value(); });
        return *result_;
    }

private:
    std::mutex mutex_;
    std::condition_variable ended_;
    std::optional<Result<Selection>> result_;
};

}  // namespace patroni
