#include "base/start_task.hpp"

#include <gtest/gtest.h>

#include <csignal>

namespace patroni {
namespace {

bool is_blocked_here(int signal) {
    sigset_t blocked;
    pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
    return sigismember(&blocked, signal) == 1;
}

TEST(StartTask, BlocksSignalsOnlyInTheNewThread) {
    EXPECT_TRUE(start_task(is_blocked_here, SIGUSR2).get());
    EXPECT_FALSE(is_blocked_here(SIGUSR2));
}

}  // namespace
}  // namespace patroni
