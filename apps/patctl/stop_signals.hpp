#pragma once

#include <patroni/runtime.hpp>

#include <atomic>
#include <chrono>
#include <csignal>
#include <functional>
#include <thread>

namespace patctl {

/// The grace time of a change. The withdrawal of its announcement takes up to 5 s.
inline constexpr std::chrono::seconds k_grace_of_change{8};

/// Calls `stop` after SIGINT or SIGTERM. Create it before other threads,
/// because they inherit the blocked signals. If the object still exists
/// after `grace`, for example because nothing reads standard output, the signal ends the process.
class StopSignals {
public:
    /// What SIGHUP does. `stops` has no effect if the signal is ignored, as after `nohup`.
    enum class Hangup { unchanged, stops };

    /// `stop` is called on another thread, even while this one is blocked.
    StopSignals(std::function<void()> stop, std::chrono::seconds grace,
                Hangup hangup = Hangup::unchanged);
    /// `stop` is called on the thread of `runtime`, which must outlive this object.
    StopSignals(patroni::Runtime& runtime, const std::function<void()>& stop,
                std::chrono::seconds grace = std::chrono::seconds(2),
                Hangup hangup = Hangup::unchanged);
    ~StopSignals();
    StopSignals(const StopSignals&) = delete;
    StopSignals& operator=(const StopSignals&) = delete;

private:
    void wait() const;

    std::function<void()> stop_;
    std::chrono::seconds grace_;
    sigset_t signals_ = {};
    sigset_t old_ = {};
    std::atomic<bool> is_over_ = false;
    std::thread waiter_;
};

}  // namespace patctl
