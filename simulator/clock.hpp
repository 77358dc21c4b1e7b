#pragma once

#include <patroni/types/timestamp.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace patroni::simulation {

/// Time since the start of the simulation.
using SimulatedMoment = std::chrono::microseconds;

/// The time of a simulation and its scheduled events.
///
/// Everything that takes time is an event: an HA loop, a lease, a PostgreSQL start. A test moves
/// the time with `advance`, or `run` ties it to real time. Events run in order, with the clock at
/// their scheduled time even if they run late. Use it on the thread of the io_context only.
class Clock {
public:
    explicit Clock(boost::asio::io_context& context) : timer_(std::in_place, context) {}
    /// A clock that does not depend on the system's, and cannot `run`. `on_scheduled` gets the time
    /// of each new event, so that the owner can `advance` to it.
    Clock(WallTime start, std::function<void(SimulatedMoment)> on_scheduled)
        : wall_start_(start), on_scheduled_(std::move(on_scheduled)) {}

    SimulatedMoment time() const { return time_; }
    WallTime wall() const;

    /// Events due at the same time run in the order of these calls.
    void at(SimulatedMoment moment, std::function<void()> event);
    void after(SimulatedMoment delay, std::function<void()> event) {
        at(time_ + delay, std::move(event));
    }

    /// Moves the time and runs the events that are due.
    void advance(SimulatedMoment duration);
    /// `scale` is simulated seconds per real second. 0: only `advance` moves the time.
    void run(double scale);
    /// Runs the events that are due in real time. Call it before reading any cluster state.
    /// If the events are too slow, the time falls behind.
    void catch_up();
    /// The listener is called after the time has moved and before the events that are due.
    void when_time_passes(std::function<void()> listener) { listener_ = std::move(listener); }
    bool is_manual() const { return scale_ <= 0; }
    void stop();

private:
    using RealTime = std::chrono::steady_clock::time_point;

    void run_until(SimulatedMoment moment, RealTime limit = RealTime::max());
    void pass_until(SimulatedMoment moment);
    SimulatedMoment real_time_now() const;
    void arm();

    std::optional<boost::asio::steady_timer> timer_;
    std::multimap<SimulatedMoment, std::function<void()>> events_;
    SimulatedMoment time_{0};
    double scale_ = 0;
    RealTime real_start_{};         ///< When the scale was set.
    SimulatedMoment time_start_{};  ///< The simulated time at `real_start_`.
    WallTime wall_start_{};
    std::chrono::microseconds wall_ahead_{0};  ///< Ahead of the system's clock, in manual time.
    bool running_ = false;
    std::function<void()> listener_;
    std::function<void(SimulatedMoment)> on_scheduled_;
};

}  // namespace patroni::simulation
