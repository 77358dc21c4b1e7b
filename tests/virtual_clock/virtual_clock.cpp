#include "virtual_clock/virtual_clock.hpp"

#include "virtual_clock/real_time.hpp"

#include <algorithm>
#include <csignal>
#include <poll.h>
#include <pthread.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <utility>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using Time = VirtualClock::Time;

/// The kernel can deliver a packet a little later, while all threads are asleep.
constexpr int k_max_speed = 50;
constexpr Time k_shortest_pause = 50us;
constexpr Time k_longest_pause = 4ms;
/// Frequent checks would take the processor from the thread that is waiting for it.
constexpr Time k_longest_pause_while_busy = 32ms;
/// After this processor time without a rest, computing takes time. So a thread that spins until a
/// timer expires does not hang, and a limit still catches a computation that is far too slow.
constexpr Time k_free_computing = 500ms;
/// An alarm repeats, because its thread misses a call that comes just before the wait.
constexpr Time k_alarm_interval = 10ms;

std::atomic<VirtualClock*> current_clock = nullptr;

/// Of all threads but the caller.
Time processor_time() {
    return real_time(CLOCK_PROCESS_CPUTIME_ID) - real_time(CLOCK_THREAD_CPUTIME_ID);
}

void pause_for(Time time) {
    const timespec pause{.tv_sec = 0, .tv_nsec = time.count()};
    ::clock_nanosleep(CLOCK_MONOTONIC, 0, &pause, nullptr);
}

/// The clock cannot know whether a child is busy.
bool has_child_process() {
    siginfo_t ignored{};
    return ::waitid(P_ALL, 0, &ignored, WEXITED | WNOHANG | WNOWAIT) == 0;
}

/// The clock does not learn that a timer was closed, so the descriptor may be invalid. Direct
/// system calls keep the sanitizers from reporting that.
bool arm(int timer, Time time) {
    const itimerspec setting{.it_interval = {}, .it_value = {.tv_sec = 0, .tv_nsec = time.count()}};
    return ::syscall(SYS_timerfd_settime, timer, TFD_TIMER_ABSTIME, &setting, nullptr) == 0;
}

/// Returns when the threads that wait for the timer are no longer asleep.
void expire(int timer) {
    if (arm(timer, 1ns)) {
        pollfd readable{.fd = timer, .events = POLLIN, .revents = 0};
        timespec limit{.tv_sec = 1, .tv_nsec = 0};
        ::syscall(SYS_ppoll, &readable, 1, &limit, nullptr, 0);
    }
}

}  // namespace

VirtualClock::Alarm::Alarm(VirtualClock& clock, Time deadline, std::function<void()> wake)
    : clock_(clock) {
    const std::lock_guard lock(clock_.mutex_);
    clock_.alarms_.emplace(this, Wait{deadline, std::move(wake)});
}

VirtualClock::Alarm::~Alarm() {
    const std::lock_guard lock(clock_.mutex_);
    clock_.alarms_.erase(this);
}

VirtualClock* VirtualClock::current() {
    return current_clock;
}

void VirtualClock::start() {
    auto* clock = new VirtualClock;  // Never destroyed, because threads use it during `exit`.
    clock->reset_date();
    current_clock = clock;
    ::pthread_atfork(nullptr, nullptr, [] { current_clock = nullptr; });

    // The signals of the process are for the threads of the tests.
    sigset_t all;
    sigset_t before;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &before);
    std::thread([clock] { clock->run(); }).detach();
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

Time VirtualClock::now() {
    return Time(now_.fetch_add(Time(1us).count(), std::memory_order_relaxed));
}

void VirtualClock::advance(Time step) {
    now_.fetch_add(step.count(), std::memory_order_relaxed);
}

void VirtualClock::reset_date() {
    date_offset_ = (real_time(CLOCK_REALTIME) - now()).count();
}

void VirtualClock::set_timer(int descriptor, std::optional<Time> deadline) {
    const std::lock_guard lock(mutex_);
    timers_.erase(descriptor);
    if (deadline && *deadline <= now()) {
        return expire(descriptor);
    }
    arm(descriptor, 0ns);
    if (deadline) {
        timers_.emplace(descriptor, *deadline);
    }
}

void VirtualClock::run() {
    Time free_until = processor_time() + k_free_computing;
    Time pause = k_shortest_pause;
    while (true) {
        if (pass_time_if_all_sleep()) {
            free_until = processor_time() + k_free_computing;
            pause = k_shortest_pause;
            continue;
        }
        pause_for(pause);
        pause = std::min(2 * pause, k_longest_pause_while_busy);
        if (const Time used = processor_time(); used > free_until) {
            advance(used - std::exchange(free_until, used));
            end_next_wait();
        }
    }
}

/// Returns false if a thread was busy.
bool VirtualClock::pass_time_if_all_sleep() {
    if (!threads_.are_asleep()) {
        return false;
    }
    const int speed = RealTime::is_wanted() || has_child_process() ? 1 : k_max_speed;
    const Time step = std::min(time_to_next_deadline(), k_longest_pause * speed);
    if (step >= k_shortest_pause) {
        pause_for(step / speed);
    }
    if (threads_.have_run()) {
        return false;
    }
    advance(step);
    end_next_wait();
    return true;
}

Time VirtualClock::time_to_next_deadline() {
    const std::lock_guard lock(mutex_);
    Time next = Time::max();
    for (const auto& [alarm, wait] : alarms_) {
        next = std::min(next, wait.deadline);
    }
    for (const auto& [timer, deadline] : timers_) {
        next = std::min(next, deadline);
    }
    const Time time(now_);
    return std::max(next, time) - time;
}

/// Ends only one wait, so that its consequences precede the next one.
void VirtualClock::end_next_wait() {
    const std::lock_guard lock(mutex_);
    const auto alarm =
        std::ranges::min_element(alarms_, {}, [](const auto& one) { return one.second.deadline; });
    const auto timer =
        std::ranges::min_element(timers_, {}, [](const auto& one) { return one.second; });
    const Time alarm_at = alarm == alarms_.end() ? Time::max() : alarm->second.deadline;
    const Time timer_at = timer == timers_.end() ? Time::max() : timer->second;
    const Time time(now_);
    if (std::min(alarm_at, timer_at) > time) {
        return;
    }
    if (timer_at <= alarm_at) {
        expire(timers_.extract(timer).key());
    } else {
        alarm->second.wake();
        alarm->second.deadline = time + k_alarm_interval;
    }
}

}  // namespace patroni::testing
