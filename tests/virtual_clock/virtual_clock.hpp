#pragma once

#include "virtual_clock/other_threads.hpp"

#include <atomic>
#include <chrono>
#include <ctime>
#include <functional>
#include <map>
#include <mutex>
#include <optional>

namespace patroni::testing {

/// Reads a clock of the kernel.
std::chrono::nanoseconds real_time(clockid_t clock);

/// The clock of all threads of a program that links this directory; see tests/README.md. It stands
/// still while a thread is busy. When all are asleep, it moves to the earliest deadline and ends
/// that wait. timed_calls.cpp leads the clocks and the waits of the program here.
class VirtualClock {
public:
    /// A duration, or a time of `steady_clock`.
    using Time = std::chrono::nanoseconds;

    /// From the deadline until its destruction, it calls `wake` on the thread of the clock.
    class Alarm {
    public:
        Alarm(VirtualClock& clock, Time deadline, std::function<void()> wake);
        ~Alarm();
        Alarm(const Alarm&) = delete;
        Alarm& operator=(const Alarm&) = delete;

    private:
        VirtualClock& clock_;
    };

    /// nullptr before the start, and in a forked process. Both have the real time.
    static VirtualClock* current();
    static void start();

    /// Each call takes a microsecond, so that two events never have the same time.
    Time now();
    /// Add it to `now` for the date.
    Time date_offset() const { return Time(date_offset_.load(std::memory_order_relaxed)); }
    /// Returns to the real date, which files and other processes have.
    void reset_date();
    /// Makes a timerfd readable at the deadline. nullopt disarms it.
    void set_timer(int descriptor, std::optional<Time> deadline);

private:
    struct Wait {
        Time deadline;
        std::function<void()> wake;
    };

    VirtualClock() = default;
    [[noreturn]] void run();
    bool pass_time_if_all_sleep();
    void advance(Time step);
    Time time_to_next_deadline();
    void end_next_wait();

    std::atomic<Time::rep> now_ = real_time(CLOCK_MONOTONIC).count();
    std::atomic<Time::rep> date_offset_ = 0;
    OtherThreads threads_;  ///< Only the thread of the clock uses it.
    std::mutex mutex_;
    std::map<const Alarm*, Wait> alarms_;
    std::map<int, Time> timers_;
};

}  // namespace patroni::testing
