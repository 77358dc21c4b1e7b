#include "transport/no_fork.hpp"

#include <pthread.h>

namespace patroni::transport {
namespace {

/// Each thread with a NoFork is a reader, and `fork` is the writer. It is never destroyed, because
/// threads may still run during `exit`.
pthread_rwlock_t fork_lock = PTHREAD_RWLOCK_INITIALIZER;
thread_local int no_fork_depth = 0;

void before_fork() {
    ::pthread_rwlock_wrlock(&fork_lock);
}

void after_fork_in_parent() {
    ::pthread_rwlock_unlock(&fork_lock);
}

/// The lock still counts the threads of the parent that wait for it.
void after_fork_in_child() {
    ::pthread_rwlock_init(&fork_lock, nullptr);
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

}  // namespace patroni::transport
