#include "transport/no_fork.hpp"

#include <atomic>
#include <chrono>
#include <pthread.h>
#include <thread>

namespace patroni::transport {
namespace {

/// Each thread with a NoFork is a reader, and `fork` is the writer. It is never destroyed, because
/// threads may still run during `exit`.
pthread_rwlock_t fork_lock = PTHREAD_RWLOCK_INITIALIZER;
thread_local int no_fork_depth = 0;
std::atomic<int> fork_delays = 0;

constexpr std::chrono::milliseconds k_max_fork_delay{200};

void before_fork() {
    ::pthread_rwlock_wrlock(&fork_lock);
    constexpr std::chrono::milliseconds k_step{1};
    for (auto left = k_max_fork_delay; fork_delays > 0 && left >= k_step; left -= k_step) {
        std::this_thread::sleep_for(k_step);
    }
}

void after_fork_in_parent() {
    ::pthread_rwlock_unlock(&fork_lock);
}

/// The lock still counts the threads of the parent that wait for it.
void after_fork_in_child() {
    ::pthread_rwlock_init(&fork_lock, nullptr);
    fork_delays = 0;
}

[[maybe_unused]] const int k_fork_hooks =
    ::pthread_atfork(before_fork, after_fork_in_parent, after_fork_in_child);

}  // namespace

NoFork::NoFork() noexcept {
    if (no_fork_depth++ == 0) {
        ::pthread_rwlock_rdlock(&fork_lock);
    }
}

NoFork::~NoFork() {
    if (--no_fork_depth == 0) {
        ::pthread_rwlock_unlock(&fork_lock);
    }
}

ForkDelay::ForkDelay() noexcept {
    const NoFork no_fork;  // No new call begins while `fork` is waiting.
    ++fork_delays;
}

ForkDelay::~ForkDelay() {
    --fork_delays;
}

}  // namespace patroni::transport
