#include "maintenance/step_loop.hpp"

#include "base/deadline_after.hpp"
#include "client/runtime_impl.hpp"
#include "transport/loop_timer.hpp"

#include <algorithm>

namespace patroni::maintenance {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

namespace {

/// The limit for one change of a task without a timeout.
constexpr std::chrono::minutes k_change_limit{5};

}  // namespace

StepLoop::StepLoop(RunOptions options, std::string timeout_name)
    : options_(std::move(options)),
      timeout_name_(std::move(timeout_name)),
      stop_callback_(options_.stop, [this] { post_stop(); }) {
    if (options_.timeout) {
        options_.timeout = std::clamp(*options_.timeout, milliseconds(1), k_longest_timeout);
    }
}

/// Any thread may call it.
void StepLoop::post_stop() {
    runtime_.post([this] {
        if (on_stop_ == OnStop::cancel) {
            operation_.cancel();
        }
    });
}

void StepLoop::set_operation(Operation operation, OnStop on_stop) {
    operation_ = std::move(operation);
    on_stop_ = on_stop;
    if (is_stopped()) {
        post_stop();
    }
}

void StepLoop::sleep(milliseconds time) {
    transport::LoopTimer timer(runtime_.impl().context);
    timer.start(time, [this] { runtime_.stop(); });
    set_operation(Operation([this] { runtime_.stop(); }), OnStop::cancel);
    runtime_.run();
    operation_ = {};
}

void StepLoop::restart_limit() {
    begun_ = change_begun_ = steady_clock::now();
    has_timed_out_ = false;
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

/// Returns false if the time limit has passed.
bool StepLoop::run_until(const std::function<bool()>& is_done, const std::string& awaited) {
    while (!is_done()) {
        if (options_.timeout && steady_clock::now() >= deadline()) {
            has_timed_out_ = true;
            operation_.cancel();
            runtime_.run();
            return false;
        }
        runtime_.run_for(options_.timeout ? std::min(time_left(), k_progress_interval)
                                          : k_progress_interval);
        if (!is_done() && !awaited.empty()) {
            report_state("waiting for " + awaited);
        }
    }
    return true;
}

void StepLoop::explain_timeout(Error& error, const std::string& awaited) const {
    if (error.kind == ErrorKind::cancelled) {
        error.kind = ErrorKind::timeout;
        error.message =
            "the " + timeout_name_ + " of " + std::to_string(options_.timeout->count()) +
            " ms passed before " +
            (awaited.empty() ? "the state of the cluster was known" : "anything was sent");
    }
}

}  // namespace patroni::maintenance
