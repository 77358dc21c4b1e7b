#include "transport/loop_timer.hpp"

#include "base/clock.hpp"
#include "transport/virtual_io.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstdint>
#include <optional>
#include <utility>

namespace patroni::transport {

using Clock = std::chrono::steady_clock;
using Time = Clock::time_point;

void post(boost::asio::io_context& context, Callback<void()> work) {
    boost::asio::post(context, [work = std::move(work)]() mutable { work(); });
}

struct LoopTimer::State : std::enable_shared_from_this<State> {
    State(boost::asio::io_context& context, Kind kind)
        : loop(context.get_executor()), is_background(kind == Kind::background) {
        if (VirtualIo::current() == nullptr) {
            timer.emplace(context);
        }
    }

    void set() {
        rings_at = due;
        if (!timer) {
            virtual_ring =
                std::make_shared<Callback<void()>>([this] { shared_from_this()->ring(); });
            return VirtualIo::current()->call_at(loop.context(), due, virtual_ring);
        }
        timer->expires_at(due);
        timer->async_wait(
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

    void set_due(Time at) {
        due = at;
        if (at < rings_at) {
            set();
        }
    }

    void ring() {
        rings_at = Time::max();
        if (steady_now() < due) {
            return set();
        }
        std::exchange(work, nullptr)();
    }

    std::optional<boost::asio::steady_timer> timer;  ///< Empty in a simulation.
    std::shared_ptr<Callback<void()>> virtual_ring;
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
    state_->set_due(at);
    state_->work = std::move(work);  // Last: it may own this timer, and `set` may throw.
}

bool LoopTimer::reschedule(std::chrono::steady_clock::time_point at) {
    if (!state_->work) {
        return false;
    }
    state_->set_due(at);
    return true;
}

void LoopTimer::ring_early() {
    if (!state_->work) {
        return;
    }
    state_->due = steady_now();
    if (state_->timer) {
        state_->timer->cancel();  // Unlike `set`, it needs no memory.
    } else {
        state_->set();
    }
}

void LoopTimer::stop() {
    ++state_->setting;
    state_->rings_at = Time::max();
    state_->work = nullptr;
    state_->virtual_ring.reset();
    if (state_->timer) {
        state_->timer->cancel();
    }
}

}  // namespace patroni::transport
