#pragma once

#include <patroni/types/callback.hpp>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

namespace patroni {

/// Calls a function on its own thread at the earliest requested time. Thread-safe.
class PoolTimer {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// `on_due` returns the time of its next call. It runs without a lock of this object.
    /// Throws Failure (limit).
    explicit PoolTimer(Callback<std::optional<Time>()> on_due);
    ~PoolTimer();

    void wake_at(Time time) noexcept;

private:
    void run();

    Callback<std::optional<Time>()> on_due_;
    std::mutex mutex_;
    std::condition_variable changed_;
    std::optional<Time> due_;
    bool is_stopped_ = false;
    std::thread thread_;
};

}  // namespace patroni
