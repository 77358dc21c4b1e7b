#include "transport/loop_timer.hpp"

#include "base/clock.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstdint>
#include <utility>

namespace patroni::transport {

using Clock = std::chrono::steady_clock;
using Time = Clock::time_point;

void post(boost::asio::io_context& context, Callback<void()> work) {
    boost::asio::post(context, [work = std::move(work)]() mutable { work(); });
}

struct LoopTimer::State : std::enable_shared_from_this<State> {
    State(boost::asio::io_context& context, Kind kind)
        : timer(context), loop(context.get_executor()), is_background(kind == Kind::background) {}

    void set() {
        rings_at = due;
        timer.expires_at(due);
        timer.async_wait(
            [state = shared_from_this(), number = ++setting](const boost::system::error_code&) {
                if (state->is_background) {
                    state->loop.on_work_started();  // Asio counts the end of this handler.
                }
                if (number == state->setting) {
                    state->ring();
                }
            });
        if (is_background) {
            loop.on_work_finished();
        }
    }

    void ring() {
        rings_at = Time::max();
        if (steady_now() < due) {
            return set();
        }
        std::exchange(work, nullptr)();
    }

    boost::asio::steady_timer timer;
    boost::asio::io_context::executor_type loop;
    bool is_background;
    Callback<void()> work;
    Time due = Time::max();
    /// May be earlier than `due`: postponed work does not set the timer again.
    Time rings_at = Time::max();
    /// The callback of an earlier setting may already be queued and must be ignored.
    std::uint64_t setting = 0;
};

LoopTimer::LoopTimer(boost::asio::io_context& context, Kind kind)
    : state_(std::make_shared<State>(context, kind)) {}

LoopTimer::~LoopTimer() {
    stop();
}

void LoopTimer::start(std::chrono::milliseconds delay, Callback<void()> work) {
    start(steady_now() + delay, std::move(work));
}

void LoopTimer::start(std::chrono::steady_clock::time_point at, Callback<void()> work) {
    state_->work = std::move(work);
    state_->due = at;
    if (at < state_->rings_at) {
        state_->set();
    }
}

void LoopTimer::stop() {
    ++state_->setting;
    state_->rings_at = Time::max();
    state_->work = nullptr;
    state_->timer.cancel();
}

}  // namespace patroni::transport
