// The linker replaces the functions with which the library waits by these (tests/CMakeLists.txt).
// Each has the arguments of the original. Those of a member function begin with its object.
#include "base/clock.hpp"
#include "simulation/virtual_threads.hpp"

#include <cerrno>
#include <condition_variable>
#include <ctime>
#include <mutex>
#include <pthread.h>

#ifdef _LIBCPP_VERSION
#define STEADY_NOW "_ZNSt3__16chrono12steady_clock3nowEv"
#define CONDITION_WAIT "_ZNSt3__118condition_variable4waitERNS_11unique_lockINS_5mutexEEE"
#define NOTIFY_ONE "_ZNSt3__118condition_variable10notify_oneEv"
#define NOTIFY_ALL "_ZNSt3__118condition_variable10notify_allEv"
#define THREAD_JOIN "_ZNSt3__16thread4joinEv"
#define RUNTIME_RUN_FOR \
    "_ZN7patroni7Runtime7run_forENSt3__16chrono8durationIxNS1_5ratioILl1ELl1000EEEEE"
#else
#define STEADY_NOW "_ZNSt6chrono3_V212steady_clock3nowEv"
#define CONDITION_WAIT "_ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE"
#define NOTIFY_ONE "_ZNSt18condition_variable10notify_oneEv"
#define NOTIFY_ALL "_ZNSt18condition_variable10notify_allEv"
#define THREAD_JOIN "_ZNSt6thread4joinEv"
#define RUNTIME_RUN_FOR "_ZN7patroni7Runtime7run_forENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE"
#endif

namespace patroni::many_clients::blocking_calls {

using Time = VirtualThreads::Time;

Time now() noexcept asm("__wrap_" STEADY_NOW);
void wait(std::condition_variable& condition,
          std::unique_lock<std::mutex>& lock) asm("__wrap_" CONDITION_WAIT);
int wait_until(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
               const timespec* deadline) asm("__wrap_pthread_cond_clockwait");
void notify_one(std::condition_variable& condition) asm("__wrap_" NOTIFY_ONE);
void notify_all(std::condition_variable& condition) asm("__wrap_" NOTIFY_ALL);
std::thread start(Callback<void()> work) asm(
    "__wrap__ZN7patroni12start_threadENS_8CallbackIFvvEEE");
void join(std::thread& thread) asm("__wrap_" THREAD_JOIN);
void real_join(std::thread& thread) asm("__real_" THREAD_JOIN);
void run_for(Runtime& runtime, std::chrono::milliseconds limit) asm("__wrap_" RUNTIME_RUN_FOR);
void stop(Runtime& runtime) asm("__wrap__ZN7patroni7Runtime4stopEv");

namespace {

Time time_of(const timespec& time) {
    return Time(std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec));
}

}  // namespace

Time now() noexcept {
    if (VirtualThreads::current() != nullptr) {
        return steady_now();
    }
    timespec time{};
    ::clock_gettime(CLOCK_MONOTONIC, &time);
    return time_of(time);
}

void wait(std::condition_variable& condition, std::unique_lock<std::mutex>& lock) {
    lock.unlock();
    VirtualThreads::current()->wait(condition.native_handle());
    lock.lock();
}

int wait_until(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t /*clock*/,
               const timespec* deadline) {
    ::pthread_mutex_unlock(mutex);
    const bool is_notified = VirtualThreads::current()->wait(condition, time_of(*deadline));
    ::pthread_mutex_lock(mutex);
    return is_notified ? 0 : ETIMEDOUT;
}

// A libstdc++ for glibc before 2.30, such as conda-forge's, converts each deadline to the system
// clock. So that clock must show the virtual time too. These two hide those of shared libraries.
#if defined(__GLIBCXX__) && !defined(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT)
using Date = std::chrono::system_clock::time_point;

Date date() noexcept asm("_ZNSt6chrono3_V212system_clock3nowEv");
int wait_until_date(pthread_cond_t* condition, pthread_mutex_t* mutex,
                    const timespec* deadline) asm("pthread_cond_timedwait");

Date date() noexcept {
    if (VirtualThreads::current() != nullptr) {
        return Date(steady_now().time_since_epoch());
    }
    timespec time{};
    ::clock_gettime(CLOCK_REALTIME, &time);
    return Date(time_of(time).time_since_epoch());
}

int wait_until_date(pthread_cond_t* condition, pthread_mutex_t* mutex, const timespec* deadline) {
    return wait_until(condition, mutex, CLOCK_REALTIME, deadline);
}
#endif

/// For all but one thread, that is a spurious wakeup.
void notify_one(std::condition_variable& condition) {
    notify_all(condition);
}

void notify_all(std::condition_variable& condition) {
    if (VirtualThreads* threads = VirtualThreads::current()) {
        threads->notify(condition.native_handle());
    }
}

std::thread start(Callback<void()> work) {
    return VirtualThreads::current()->start_sibling(std::move(work));
}

void join(std::thread& thread) {
    VirtualThreads::current()->wait_for_end(thread.get_id());
    real_join(thread);
}

/// The world runs the loop in the meantime.
void run_for(Runtime& runtime, std::chrono::milliseconds limit) {
    VirtualThreads::current()->wait(&runtime, steady_now() + limit);
}

void stop(Runtime& runtime) {
    VirtualThreads::current()->notify(&runtime);
}

}  // namespace patroni::many_clients::blocking_calls
