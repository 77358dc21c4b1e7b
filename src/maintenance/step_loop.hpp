#pragma once

#include <patroni/maintenance.hpp>
#include <patroni/operation.hpp>
#include <patroni/result.hpp>
#include <patroni/runtime.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>

namespace patroni::maintenance {

/// Runs the asynchronous operations of a task one at a time, within its time limit.
class StepLoop {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// The longest time without progress.
    static constexpr std::chrono::milliseconds k_progress_interval{10'000};

    /// `timeout_name` is what the user calls the time limit.
    explicit StepLoop(RunOptions options, std::string timeout_name = "timeout");

    Runtime& runtime() { return runtime_; }
    const RunOptions& options() const { return options_; }

    /// Starts an operation and returns its result. At the time limit or a stop, the operation is
    /// cancelled, and returns what is known. `awaited` is reported from time to time; empty:
    /// nothing is.
    template <class T, class Start>
    Result<T> run(Start start, const std::string& awaited = "") {
        return run<T>(std::move(start), awaited, OnStop::cancel);
    }
    /// The same for a short operation that finds out what has happened. A stop does not cancel it.
    template <class T, class Start>
    Result<T> run_despite_stop(Start start) {
        return run<T>(std::move(start), "", OnStop::finish);
    }
    /// Runs the loop for this time, or until the task is stopped.
    void sleep(std::chrono::milliseconds time);

    /// Starts the time limit again, for example after a question to the user.
    void restart_limit();
    /// Excludes a time that has passed, for example in an editor.
    void extend_limit(std::chrono::steady_clock::duration time) { begun_ += time; }
    /// The end of the task's timeout, or else of the limit for one change.
    Time deadline() const;
    /// At least 1 ms.
    std::chrono::milliseconds time_left() const;

    void begin_change();
    /// Adds the time between the announcement and the beginning of a change to its limit.
    void set_notice(std::chrono::seconds notice) { notice_ = notice; }
    std::chrono::milliseconds change_duration() const;

    /// True after a stop, and after the time limit.
    bool is_cancelled() const { return has_timed_out_ || is_stopped(); }
    bool is_stopped() const { return options_.stop.stop_requested(); }

    void report(const Progress& progress) const;
    /// Reports the time since `begun`; nullopt: since the beginning of the change.
    void report_state(std::string message, std::optional<Time> begun = std::nullopt) const;

private:
    enum class OnStop { cancel, finish };

    template <class T, class Start>
    Result<T> run(Start start, const std::string& awaited, OnStop on_stop) {
        // Shared, because an exception of a callback leaves the operation pending.
        const auto shared = std::make_shared<std::optional<Result<T>>>();
        std::optional<Result<T>>& result = *shared;
        set_operation(start([this, shared](Result<T> value) {
                          *shared = std::move(value);
                          runtime_.stop();
                      }),
                      on_stop);
        const bool is_in_time = run_until([&] { return result.has_value(); }, awaited);
        if (!is_in_time && result && !*result) {
            explain_timeout(result->error(), awaited);
        }
        return result ? *std::move(result) : Result<T>();
    }
    void set_operation(Operation operation, OnStop on_stop);
    void post_stop();
    bool run_until(const std::function<bool()>& is_done, const std::string& awaited);
    void explain_timeout(Error& error, const std::string& awaited) const;

    RunOptions options_;
    std::string timeout_name_;
    Runtime runtime_;
    Operation operation_;
    OnStop on_stop_ = OnStop::cancel;
    Time begun_ = std::chrono::steady_clock::now();
    Time change_begun_ = begun_;
    std::chrono::seconds notice_{};
    bool has_timed_out_ = false;
    std::stop_callback<std::function<void()>> stop_callback_;
};

}  // namespace patroni::maintenance
