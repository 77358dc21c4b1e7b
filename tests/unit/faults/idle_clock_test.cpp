#include "support/idle_clock.hpp"

#include <gtest/gtest.h>

#include <ctime>
#include <sched.h>
#include <thread>
#include <vector>

namespace patroni::testing {
namespace {

std::chrono::nanoseconds time_of(clockid_t clock) {
    timespec time{};
    ::clock_gettime(clock, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

void compute_for(std::chrono::milliseconds time) {
    const auto end = time_of(CLOCK_THREAD_CPUTIME_ID) + time;
    while (time_of(CLOCK_THREAD_CPUTIME_ID) < end) {
    }
}

/// The clock slows down while another thread waits for a processor, and the thread sanitizer has a
/// thread that wakes up by itself. So not every sleep counts in full on a busy machine.
TEST(IdleClock, CountsSleeping) {
    std::chrono::milliseconds counted{};
    for (int attempt = 0; attempt < 20 && counted.count() < 90; ++attempt) {
        const IdleClock clock;
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        counted = clock.elapsed();
    }
    EXPECT_GE(counted.count(), 90);
}

TEST(IdleClock, CountsComputing) {
    const IdleClock clock;
    compute_for(std::chrono::milliseconds(100));
    EXPECT_GE(clock.elapsed().count(), 90);
}

TEST(IdleClock, LeavesOutTheWaitForAProcessor) {
    cpu_set_t one_processor;
    CPU_ZERO(&one_processor);
    CPU_SET(static_cast<std::size_t>(::sched_getcpu()), &one_processor);
    const auto start = time_of(CLOCK_MONOTONIC);
    {
        const IdleClock clock;
        std::vector<std::jthread> threads;
        threads.reserve(8);
        for (int i = 0; i < 8; ++i) {
            threads.emplace_back([&](const std::stop_token& stop) {
                ::sched_setaffinity(0, sizeof one_processor, &one_processor);
                while (!stop.stop_requested()) {
                }
            });
        }
        IdleClock::sleep_for(std::chrono::milliseconds(50));
        EXPECT_GT(time_of(CLOCK_MONOTONIC) - start, std::chrono::milliseconds(100));
    }
    const auto real = time_of(CLOCK_MONOTONIC);
    EXPECT_GE(std::chrono::steady_clock::now().time_since_epoch(), real) << "it has caught up";
}

}  // namespace
}  // namespace patroni::testing
