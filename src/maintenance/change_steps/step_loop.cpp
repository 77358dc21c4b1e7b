#include "change_steps/step_loop.hpp"

#include "base/deadline_after.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/runtime_impl.hpp"
#include "transport/loop_timer.hpp"

#include <algorithm>

namespace patroni::change_steps {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

namespace {

/// The limit for one change of a task without a timeout.
constexpr std::chrono::minutes k_change_limit{5};

}  // namespace

StepLoop::Waiting::Waiting(StepLoop& loop, std::string what) : loop_(loop) {
    loop_.awaited_ = std::move(what);
    loop_.next_progress_ = steady_clock::now() + k_progress_interval;
}

StepLoop::StepLoop(RunOptions options, std::shared_ptr<Runtime> runtime)
    : options_(std::move(options)),
      runtime_(runtime ? std::move(runtime) : std::make_shared<Runtime>()) {
    impl_of(*runtime_).awaits_logins = true;
    if (options_.timeout == milliseconds(0)) {
        options_.timeout.reset();
    }
    if (options_.timeout) {
        options_.timeout = std::clamp(*options_.timeout, milliseconds(1), k_longest_timeout);
    }
}

void StepLoop::sleep(milliseconds time) {
    sleep_until([] { return false; }, time);
}

void StepLoop::sleep_until(const std::function<bool()>& is_over, milliseconds limit) {
    bool has_passed = false;
    transport::LoopTimer timer(impl_of(*runtime_).context);
    timer.start(limit, [&] {
        has_passed = true;
        wake();
    });
    run_until([&] { return has_passed || is_cancelled() || is_over(); });
}

void StepLoop::restart_limit() {
    begun_ = change_begun_ = steady_clock::now();
}

StepLoop::Time StepLoop::deadline() const {
    return options_.timeout ? begun_ + *options_.timeout : change_begun_ + notice_ + k_change_limit;
}

milliseconds StepLoop::time_left() const {
    return std::max(milliseconds(1),
                    std::chrono::ceil<milliseconds>(deadline() - steady_clock::now()));
}

void StepLoop::begin_change() {
    change_begun_ = steady_clock::now();
    notice_ = {};
}

milliseconds StepLoop::change_duration() const {
    return std::chrono::ceil<milliseconds>(steady_clock::now() - change_begun_);
}

void StepLoop::report(const Progress& progress) const {
    if (options_.on_progress) {
        options_.on_progress(progress);
    }
}

void StepLoop::report_state(std::string message, std::optional<Time> begun) const {
    const auto elapsed = steady_clock::now() - begun.value_or(change_begun_);
    report({.message = std::move(message), .elapsed = std::chrono::round<milliseconds>(elapsed)});
}

void StepLoop::run_until(const std::function<bool()>& is_done) {
    while (!is_done()) {
        if (!awaited_.empty() && steady_clock::now() >= next_progress_) {
            next_progress_ = steady_clock::now() + k_progress_interval;
            report_state("waiting for " + awaited_);
        }
        runtime_->run_for(time_until_next_check());
    }
}

/// The time limit and the next progress are no events of the loop.
milliseconds StepLoop::time_until_next_check() const {
    const Time now = steady_clock::now();
    Time next = awaited_.empty() ? now + k_progress_interval : next_progress_;
    if (options_.timeout) {
        next = std::min(next, deadline());
    }
    return std::max(milliseconds(1), std::chrono::ceil<milliseconds>(next - now));
}

bool StepLoop::has_timed_out() const {
    return options_.timeout && steady_clock::now() >= deadline();
}

Error StepLoop::interruption() const {
    if (is_stopped()) {
        return cancelled_early();
    }
    return {.kind = ErrorKind::timeout,
            .message = "the time limit passed before anything was sent"};
}

void StepLoop::explain_timeout(Error& error) const {
    if (error.kind == ErrorKind::cancelled && !is_stopped() && has_timed_out()) {
        error.kind = ErrorKind::timeout;
        error.message = "the time limit passed before the response arrived";
    }
}

}  // namespace patroni::change_steps
