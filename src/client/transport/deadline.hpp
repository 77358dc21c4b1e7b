#pragma once

#include "transport/loop_timer.hpp"

#include <chrono>
#include <functional>

namespace patroni::transport {

/// The timer of a call. Each phase of the call (waiting, connecting, sending, ...) has its own
/// limit, below the limit of the whole call.
class Deadline {
public:
    using Time = std::chrono::steady_clock::time_point;
    using Milliseconds = std::chrono::milliseconds;

    /// `expired` is called when a phase has reached its limit. It may begin another phase.
    Deadline(boost::asio::io_context& context, Time total, std::function<void()> expired);

    /// Ends the previous phase. With a limit of 0 only `total` applies.
    void begin_phase(Milliseconds limit = Milliseconds(0));
    /// Ends the last phase. No other one can begin after this.
    void stop();

    bool is_total_over() const;
    /// The time limit of the current phase, for the message of a timeout.
    Milliseconds phase_limit() const;

private:
    LoopTimer timer_;
    Time total_;
    Time phase_start_{};
    Time due_ = Time::max();
    bool is_stopped_ = false;
    std::function<void()> expired_;
};

}  // namespace patroni::transport
