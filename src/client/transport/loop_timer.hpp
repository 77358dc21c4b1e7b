#pragma once

#include <patroni/types/callback.hpp>

#include <chrono>
#include <memory>

namespace boost::asio {
class io_context;
}

namespace patroni::transport {

/// Calls `work` from the loop, never from within this function.
void post(boost::asio::io_context& context, Callback<void()> work);

/// A timer for code that must not include Asio. Its destructor stops it. Not thread-safe; the loop
/// must outlive it.
class LoopTimer {
public:
    /// A `background` timer is no pending work: the loop can end before it rings.
    enum class Kind { foreground, background };

    explicit LoopTimer(boost::asio::io_context& context, Kind kind = Kind::foreground);
    ~LoopTimer();
    LoopTimer(const LoopTimer&) = delete;
    LoopTimer& operator=(const LoopTimer&) = delete;

    /// Replaces the previous setting. `work` may start the timer again.
    void start(std::chrono::milliseconds delay, Callback<void()> work);
    void start(std::chrono::steady_clock::time_point at, Callback<void()> work);
    /// Changes the time of the pending work. Returns false if there is none.
    bool reschedule(std::chrono::steady_clock::time_point at);
    /// Makes the loop call the pending work, if there is any, without further delay.
    void ring_early();
    void stop();

private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace patroni::transport
