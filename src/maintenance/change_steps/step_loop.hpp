#pragma once

#include <patroni/maintenance.hpp>
#include <patroni/runtime.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>

namespace patroni::change_steps {

/// Turns asynchronous requests into blocking calls, so that a task is sequential code. It has the
/// only way to cancel a task: a stop and the time limit end each request and each sleep.
class StepLoop {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// The longest time without progress.
    static constexpr std::chrono::milliseconds k_progress_interval{10'000};

    /// Reports "waiting for WHAT" from time to time, as long as it exists.
    class Waiting {
    public:
        Waiting(StepLoop& loop, std::string what);
        ~Waiting() { loop_.awaited_.clear(); }
        Waiting(const Waiting&) = delete;
        Waiting& operator=(const Waiting&) = delete;

    private:
        StepLoop& loop_;
    };

    /// Without a `runtime`, it has one of its own. No other thread may use it meanwhile.
    explicit StepLoop(RunOptions options, std::shared_ptr<Runtime> runtime = nullptr);

    Runtime& runtime() { return *runtime_; }
    const RunOptions& options() const { return options_; }

    /// Calls `start(done)`, which returns an Operation, and returns its result. If the task is
    /// cancelled, so is the operation, which then returns what is known. Nothing is started for a
    /// task that was cancelled before.
    template <class T, class Start>
    Result<T> run(Start start) {
        return run<T>(std::move(start), [this] { return is_cancelled(); });
    }
    /// The same for a short request that finds out what has happened. A stop does not cancel it.
    template <class T, class Start>
    Result<T> run_despite_stop(Start start) {
        return run<T>(std::move(start), [this] { return has_timed_out(); });
    }
    /// Runs the loop for this time, or until the task is cancelled.
    void sleep(std::chrono::milliseconds time);
    /// The same until `is_over` returns true. Call `wake` when that may have changed.
    void sleep_until(const std::function<bool()>& is_over, std::chrono::milliseconds limit);
    /// Thread-safe.
    void wake() { runtime_->stop(); }

    /// Starts the time limit again, for example after a question to the user.
    void restart_limit();
    /// The end of the task's timeout, or else of the limit for one change.
    Time deadline() const;
    /// At least 1 ms.
    std::chrono::milliseconds time_left() const;

    void begin_change();
    /// Adds the time between the announcement and the beginning of a change to its limit.
    void set_notice(std::chrono::seconds notice) { notice_ = notice; }
    std::chrono::milliseconds change_duration() const;

    bool is_cancelled() const { return is_stopped() || has_timed_out(); }
    bool is_stopped() const { return options_.stop.stop_requested(); }
    bool has_timed_out() const;
    /// The Error of a task that was cancelled before its change was sent.
    Error interruption() const;

    void report(const Progress& progress) const;
    /// Reports the time since `begun`; nullopt: since the beginning of the change.
    void report_state(std::string message, std::optional<Time> begun = std::nullopt) const;

private:
    template <class T, class Start>
    Result<T> run(Start start, const std::function<bool()>& must_end) {
        if (must_end()) {
            return interruption();
        }
        // Shared, because an exception of a callback leaves the operation pending.
        const auto result = std::make_shared<std::optional<Result<T>>>();
        Operation operation = start([this, result](Result<T> value) {
            *result = std::move(value);
            wake();
        });
        const auto has_result = [&] { return result->has_value(); };
        run_until([&] { return has_result() || must_end(); });
        if (!has_result()) {
            operation.cancel();
            run_until(has_result);
        }
        if (!**result) {
            explain_timeout((*result)->error());
        }
        return std::move(**result);
    }
    void run_until(const std::function<bool()>& is_done);
    std::chrono::milliseconds time_until_next_check() const;
    void explain_timeout(Error& error) const;

    RunOptions options_;
    std::shared_ptr<Runtime> runtime_;
    Time begun_ = std::chrono::steady_clock::now();
    Time change_begun_ = begun_;
    std::chrono::seconds notice_{};
    std::string awaited_;  ///< Empty without a Waiting.
    Time next_progress_{};
    std::stop_callback<std::function<void()>> on_stop_{options_.stop, [this] { wake(); }};
};

}  // namespace patroni::change_steps
