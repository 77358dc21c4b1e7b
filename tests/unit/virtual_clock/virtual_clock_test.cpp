#include "virtual_clock/virtual_clock.hpp"

#include "support/stopwatch.hpp"
#include "virtual_clock/real_time.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <gtest/gtest.h>

#include <cerrno>
#include <condition_variable>
#include <csignal>
#include <future>
#include <poll.h>
#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

TEST(VirtualClock, EndsEachKindOfWaitAtItsDeadline) {
    const Stopwatch watch;
    const auto date = std::chrono::system_clock::now();
    std::this_thread::sleep_for(1s);
    EXPECT_EQ(watch.elapsed(), 1s);

    EXPECT_EQ(::poll(nullptr, 0, 1000), 0);
    EXPECT_EQ(watch.elapsed(), 2s);

    std::mutex mutex;
    std::unique_lock lock(mutex);
    EXPECT_FALSE(std::condition_variable().wait_for(lock, 1s, [] { return false; }));
    EXPECT_EQ(watch.elapsed(), 3s);

    std::promise<void> promise;
    EXPECT_EQ(promise.get_future().wait_for(1s), std::future_status::timeout);
    EXPECT_EQ(watch.elapsed(), 4s);

    boost::asio::io_context context;
    boost::asio::steady_timer timer(context, 2s);
    timer.async_wait([](const auto&) {});
    context.run_for(1s);
    EXPECT_EQ(watch.elapsed(), 5s);
    context.run();
    EXPECT_EQ(watch.elapsed(), 6s);
    EXPECT_EQ(
        std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now() - date), 6s);
}

TEST(VirtualClock, EndsAWaitForADate) {
    const Stopwatch watch;
    std::mutex mutex;
    std::unique_lock lock(mutex);
    const auto date = std::chrono::system_clock::now() + 1s;
    EXPECT_FALSE(std::condition_variable().wait_until(lock, date, [] { return false; }));
    EXPECT_EQ(watch.elapsed(), 1s);
}

TEST(VirtualClock, EndsAWaitForASignal) {
    const Stopwatch watch;
    sigset_t none;
    ::sigemptyset(&none);
    const timespec limit{.tv_sec = 1, .tv_nsec = 0};
    EXPECT_EQ(::sigtimedwait(&none, nullptr, &limit), -1);
    EXPECT_EQ(errno, EAGAIN);
    EXPECT_EQ(watch.elapsed(), 1s);
}

TEST(VirtualClock, StandsStillWhileAnotherThreadIsComputing) {
    auto work = std::async(std::launch::async, [] {
        while (real_time(CLOCK_THREAD_CPUTIME_ID) < 50ms) {
        }
    });
    EXPECT_EQ(work.wait_for(1ms), std::future_status::ready);
}

TEST(VirtualClock, EndsAWaitBesideAThreadThatNeverRests) {
    const Stopwatch watch;
    std::atomic<bool> is_over = false;
    std::thread spinner([&] {
        while (!is_over) {
        }
    });
    std::this_thread::sleep_for(10ms);
    is_over = true;
    spinner.join();
    EXPECT_GE(watch.elapsed(), 10ms);
}

TEST(VirtualClock, CanBeAsSlowAsTheRealOne) {
    const RealTime slow;
    const auto start = real_time(CLOCK_MONOTONIC);
    std::this_thread::sleep_for(500ms);
    EXPECT_GE(real_time(CLOCK_MONOTONIC) - start, 250ms);  // One step may have begun before.
}

}  // namespace
}  // namespace patroni::testing
