#include "patctl/stop_signals.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <thread>
#include <unistd.h>

namespace patroni::testing {
namespace {

/// Simulates a blocked write to standard output.
void run_stalled(int signal) {
    Runtime runtime;
    const ::patctl::StopSignals signals(runtime, [&] { runtime.stop(); });
    runtime.post([signal] {
        ::kill(::getpid(), signal);
        std::this_thread::sleep_for(std::chrono::seconds(30));
    });
    runtime.run();
}

using StopSignalsDeathTest = ::testing::TestWithParam<int>;

/// Simulates a call of libpq, during which no event loop runs.
[[noreturn]] void wait_without_a_loop(int signal) {
    std::atomic<bool> is_stopped = false;
    const ::patctl::StopSignals signals([&] { is_stopped = true; }, std::chrono::seconds(30));
    ::kill(::getpid(), signal);
    while (!is_stopped) {
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    std::_Exit(0);
}

TEST_P(StopSignalsDeathTest, StopATaskThatRunsNoLoop) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    EXPECT_EXIT(wait_without_a_loop(GetParam()), ::testing::ExitedWithCode(0), "");
}

TEST_P(StopSignalsDeathTest, EndABlockedProgram) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto begin = std::chrono::steady_clock::now();
    EXPECT_EXIT(run_stalled(GetParam()), ::testing::KilledBySignal(GetParam()), "");
    EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::seconds(20));
}

INSTANTIATE_TEST_SUITE_P(Signals, StopSignalsDeathTest, ::testing::Values(SIGINT, SIGTERM));

[[noreturn]] void stop_by_hangup() {
    std::signal(SIGHUP, SIG_DFL);
    const ::patctl::StopSignals signals([] { std::_Exit(7); }, std::chrono::minutes(1),
                                        ::patctl::StopSignals::Hangup::stops);
    ::kill(::getpid(), SIGHUP);
    std::this_thread::sleep_for(std::chrono::minutes(1));
    std::_Exit(1);
}

TEST(HangupDeathTest, StopsAChange) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    EXPECT_EXIT(stop_by_hangup(), ::testing::ExitedWithCode(7), "");
}

}  // namespace
}  // namespace patroni::testing
