// The linker replaces the functions that read a clock or wait with a timeout by these
// (CMakeLists.txt). That does not affect calls within shared libraries.
#include "virtual_clock/virtual_clock.hpp"

#include <cerrno>
#include <climits>
#include <condition_variable>
#include <csignal>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#ifdef _LIBCPP_VERSION
#define STEADY_NOW "_ZNSt3__16chrono12steady_clock3nowEv"
#define SYSTEM_NOW "_ZNSt3__16chrono12system_clock3nowEv"
#define SLEEP_FOR \
    "_ZNSt3__111this_thread9sleep_forERKNS_6chrono8durationIxNS_5ratioILl1ELl1000000000EEEEE"
#define DATE_WAIT                                                                      \
    "_ZNSt3__118condition_variable15__do_timed_waitERNS_11unique_lockINS_5mutexEEENS_" \
    "6chrono10time_"                                                                   \
    "pointINS5_12system_clockENS5_8durationIxNS_5ratioILl1ELl1000000000EEEEEEE"
#else
#define STEADY_NOW "_ZNSt6chrono3_V212steady_clock3nowEv"
#define SYSTEM_NOW "_ZNSt6chrono3_V212system_clock3nowEv"
#define FUTURE_WAIT                                                                            \
    "_ZNSt28__atomic_futex_unsigned_base26_M_futex_wait_until_steadyEPjjbNSt6chrono8durationI" \
    "lSt5ratioILl1ELl1EEEENS2_IlS3_ILl1ELl1000000000EEEE"
#endif

/// Declares the replacement of a function of the C library, and the original.
#define REPLACE(name, ...)                                \
    int virtual_##name(__VA_ARGS__) asm("__wrap_" #name); \
    int real_##name(__VA_ARGS__) asm("__real_" #name)

namespace patroni::testing {

using std::chrono::steady_clock;
using std::chrono::system_clock;
using Time = VirtualClock::Time;

REPLACE(clock_gettime, clockid_t id, timespec* time);
REPLACE(nanosleep, const timespec* time, timespec* left);
REPLACE(poll, pollfd* files, nfds_t count, int timeout_ms);
REPLACE(epoll_wait, int epoll, epoll_event* events, int count, int timeout_ms);
REPLACE(timerfd_settime, int timer, int flags, const itimerspec* setting, itimerspec* before);
REPLACE(sigtimedwait, const sigset_t* signals, siginfo_t* info, const timespec* timeout);
REPLACE(pthread_cond_clockwait, pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t id,
        const timespec* deadline);
REPLACE(pthread_cond_timedwait, pthread_cond_t* condition, pthread_mutex_t* mutex,
        const timespec* deadline);
steady_clock::time_point virtual_steady_now() noexcept asm("__wrap_" STEADY_NOW);
system_clock::time_point virtual_system_now() noexcept asm("__wrap_" SYSTEM_NOW);

namespace {

/// Far enough for "never", and near enough to add a time to it.
constexpr std::chrono::seconds k_far_future = std::chrono::years(140);
/// No machine has been running for so long, so a later time is a date.
constexpr std::chrono::seconds k_earliest_date = std::chrono::years(30);

Time duration_of(const timespec& time) {
    return std::min(std::chrono::seconds(time.tv_sec), k_far_future) + Time(time.tv_nsec);
}

timespec timespec_of(Time time) {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
    return {.tv_sec = seconds.count(), .tv_nsec = (time - seconds).count()};
}

Time read_clock(clockid_t id) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr) {
        return real_time(id);
    }
    return id == CLOCK_REALTIME ? clock->now() + clock->date_offset() : clock->now();
}

/// It interrupts a system call. A descriptor for that would disturb the tests that count them.
int alarm_signal() {
    return SIGRTMAX;
}

/// `wait` has no timeout. It gets the signal mask with which it must wait.
template <class Wait>
int wait_with_timeout(VirtualClock& clock, Time timeout, Wait wait) {
    sigset_t alarm;
    sigset_t before;
    ::sigemptyset(&alarm);
    ::sigaddset(&alarm, alarm_signal());
    ::pthread_sigmask(SIG_BLOCK, &alarm, &before);
    sigset_t during = before;
    ::sigdelset(&during, alarm_signal());

    const Time deadline = clock.now() + timeout;
    int ready = 0;
    int error = 0;
    {
        const VirtualClock::Alarm interruption(clock, deadline, [thread = ::pthread_self()] {
            ::pthread_kill(thread, alarm_signal());
        });
        ready = wait(during);
        error = errno;
    }
    const timespec no_time{};
    while (real_sigtimedwait(&alarm, nullptr, &no_time) > 0) {  // It must not reach a later call.
    }
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
    errno = error;
    return ready < 0 && error == EINTR && clock.now() >= deadline ? 0 : ready;
}

[[gnu::constructor]] void start_virtual_clock() {
    struct sigaction interrupt{};
    interrupt.sa_handler = [](int) {};
    ::sigaction(alarm_signal(), &interrupt, nullptr);
    VirtualClock::start();
}

}  // namespace

Time real_time(clockid_t clock) {
    timespec time{};
    real_clock_gettime(clock, &time);
    return duration_of(time);
}

steady_clock::time_point virtual_steady_now() noexcept {
    return steady_clock::time_point(read_clock(CLOCK_MONOTONIC));
}

system_clock::time_point virtual_system_now() noexcept {
    return system_clock::time_point(
        std::chrono::floor<system_clock::duration>(read_clock(CLOCK_REALTIME)));
}

int virtual_clock_gettime(clockid_t id, timespec* time) {
    if (id != CLOCK_MONOTONIC && id != CLOCK_BOOTTIME && id != CLOCK_REALTIME) {
        return real_clock_gettime(id, time);
    }
    *time = timespec_of(read_clock(id));
    return 0;
}

int virtual_nanosleep(const timespec* time, timespec* left) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr) {
        return real_nanosleep(time, left);
    }
    sem_t is_over;
    ::sem_init(&is_over, 0, 0);
    {
        const VirtualClock::Alarm alarm(*clock, clock->now() + duration_of(*time),
                                        [&] { ::sem_post(&is_over); });
        while (::sem_wait(&is_over) != 0) {  // A signal has interrupted it.
        }
    }
    return ::sem_destroy(&is_over);
}

int virtual_poll(pollfd* files, nfds_t count, int timeout_ms) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr || timeout_ms <= 0) {
        return real_poll(files, count, timeout_ms);
    }
    return wait_with_timeout(
        *clock, std::chrono::milliseconds(timeout_ms),
        [&](const sigset_t& mask) { return ::ppoll(files, count, nullptr, &mask); });
}

int virtual_epoll_wait(int epoll, epoll_event* events, int count, int timeout_ms) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr || timeout_ms <= 0) {
        return real_epoll_wait(epoll, events, count, timeout_ms);
    }
    return wait_with_timeout(
        *clock, std::chrono::milliseconds(timeout_ms),
        [&](const sigset_t& mask) { return ::epoll_pwait(epoll, events, count, -1, &mask); });
}

int virtual_sigtimedwait(const sigset_t* signals, siginfo_t* info, const timespec* timeout) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr || timeout == nullptr || duration_of(*timeout) == Time::zero()) {
        return real_sigtimedwait(signals, info, timeout);
    }
    sigset_t with_alarm = *signals;
    ::sigaddset(&with_alarm, alarm_signal());
    const int received = wait_with_timeout(*clock, duration_of(*timeout), [&](const sigset_t&) {
        return ::sigwaitinfo(&with_alarm, info);
    });
    if (received == 0 || received == alarm_signal()) {
        errno = EAGAIN;
        return -1;
    }
    return received;
}

/// As far as Asio uses it: without an interval, and without the earlier setting.
int virtual_timerfd_settime(int timer, int flags, const itimerspec* setting, itimerspec* before) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr) {
        return real_timerfd_settime(timer, flags, setting, before);
    }
    const Time time = duration_of(setting->it_value);
    if (time == Time::zero()) {
        clock->set_timer(timer, std::nullopt);
    } else {
        clock->set_timer(timer, flags == TFD_TIMER_ABSTIME ? time : clock->now() + time);
    }
    return 0;
}

int virtual_pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t id,
                                   const timespec* deadline) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr) {
        return real_pthread_cond_clockwait(condition, mutex, id, deadline);
    }
    const Time end =
        duration_of(*deadline) - (id == CLOCK_REALTIME ? clock->date_offset() : Time());
    if (clock->now() < end) {
        const VirtualClock::Alarm alarm(*clock, end, [=] { ::pthread_cond_broadcast(condition); });
        ::pthread_cond_wait(condition, mutex);
    }
    return clock->now() < end ? 0 : ETIMEDOUT;
}

int virtual_pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                   const timespec* deadline) {
    if (VirtualClock::current() == nullptr) {
        return real_pthread_cond_timedwait(condition, mutex, deadline);
    }
    const bool is_date = duration_of(*deadline) > k_earliest_date;
    return virtual_pthread_cond_clockwait(condition, mutex,
                                          is_date ? CLOCK_REALTIME : CLOCK_MONOTONIC, deadline);
}

#ifdef _LIBCPP_VERSION

void virtual_sleep_for(const Time& time) asm("__wrap_" SLEEP_FOR);

void virtual_sleep_for(const Time& time) {
    timespec left = timespec_of(std::max(time, Time::zero()));
    while (virtual_nanosleep(&left, &left) != 0 && errno == EINTR) {
    }
}

/// A member function of std::condition_variable.
void virtual_date_wait(std::condition_variable* condition, std::unique_lock<std::mutex>& lock,
                       std::chrono::sys_time<Time> date) asm("__wrap_" DATE_WAIT);

void virtual_date_wait(std::condition_variable* condition, std::unique_lock<std::mutex>& lock,
                       std::chrono::sys_time<Time> date) {
    const timespec deadline = timespec_of(date.time_since_epoch());
    virtual_pthread_cond_clockwait(condition->native_handle(), lock.mutex()->native_handle(),
                                   CLOCK_REALTIME, &deadline);
}

#else

/// A member function of std::future's state. It returns false after a timeout.
bool virtual_future_wait(void* state, unsigned* word, unsigned value, bool has_deadline,
                         std::chrono::seconds seconds, Time rest) asm("__wrap_" FUTURE_WAIT);
bool real_future_wait(void* state, unsigned* word, unsigned value, bool has_deadline,
                      std::chrono::seconds seconds, Time rest) asm("__real_" FUTURE_WAIT);

bool virtual_future_wait(void* state, unsigned* word, unsigned value, bool has_deadline,
                         std::chrono::seconds seconds, Time rest) {
    VirtualClock* clock = VirtualClock::current();
    if (clock == nullptr || !has_deadline) {
        return real_future_wait(state, word, value, has_deadline, seconds, rest);
    }
    const Time end = std::min(seconds, k_far_future) + rest;
    if (clock->now() >= end) {
        return false;
    }
    const VirtualClock::Alarm alarm(*clock, end, [word] {
        ::syscall(SYS_futex, word, FUTEX_WAKE, INT_MAX);
        ::syscall(SYS_futex, word, FUTEX_WAKE_PRIVATE, INT_MAX);
    });
    return real_future_wait(state, word, value, false, {}, {});
}

#endif

}  // namespace patroni::testing
