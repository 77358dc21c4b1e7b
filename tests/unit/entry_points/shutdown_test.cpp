// What a program needs to start and end cleanly around the library.

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/member.hpp>
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/runtime.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>
#include <patroni/types/diagnosis.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <future>
#include <optional>
#include <stop_token>
#include <thread>

namespace patroni::testing {
namespace {

TEST(StopOfARuntime, EndsTheNextRunOnly) {
    Runtime runtime;
    runtime.stop();
    runtime.run_until_stopped();
    bool has_run = false;
    runtime.post([&] { return has_run = true; });  // Its result is ignored.
    runtime.run();
    EXPECT_TRUE(has_run);
}

TEST(RunOfARuntime, DoesNotWaitForAnIdleConnection) {
    Simulator sim;
    sim.add_cluster({});
    Runtime runtime;
    Client client(runtime, Seeds::etcd3(sim.etcd().text()).value());
    for (int round = 0; round < 2; ++round) {
        client.start_discover(std::chrono::seconds(60),
                              [](const Result<Discovery>& found) { EXPECT_TRUE(found); });
        runtime.run();
    }
    EXPECT_EQ(sim.etcd_traffic().connections, 1U) << "it was still open after the first run";
}

TEST(ThreadOfAMonitor, BlocksSignals) {
    Monitor monitor("etcd3://127.0.0.1:1");
    std::promise<sigset_t> mask;
    monitor.start_select({}, std::chrono::milliseconds(0), [&](const Result<Selection>&) {
        sigset_t blocked;
        pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
        mask.set_value(blocked);
    });
    const sigset_t blocked = mask.get_future().get();
    EXPECT_EQ(sigismember(&blocked, SIGTERM), 1);
}

TEST(CallbackOfAMonitor, CanUseItWhileTheDestructorWaits) {
    std::promise<void> is_running;
    std::promise<void> is_ending;
    std::optional<Monitor> monitor(std::in_place, "etcd3://127.0.0.1:1");
    Monitor& same = *monitor;
    monitor->start_select({}, std::chrono::milliseconds(0), [&](const Result<Selection>&) {
        is_running.set_value();
        is_ending.get_future().wait();
        std::this_thread::sleep_for(std::chrono::milliseconds(20));  // Only makes a fault likely.
        EXPECT_EQ(same.topology(), nullptr);
    });
    is_running.get_future().wait();
    is_ending.set_value();
    monitor.reset();
}

class WaitingSelection : public ::testing::Test {
protected:
    static constexpr auto k_forever = std::chrono::milliseconds::max();

    /// Returns the kind of its error.
    static std::future<ErrorKind> select(Monitor& monitor, const std::stop_token& stop = {}) {
        return std::async(std::launch::async, [&monitor, stop] {
            try {
                monitor.select_until(stop, {}, k_forever);
            } catch (const Failure& failure) {
                return failure.error().kind;
            }
            return ErrorKind::internal;
        });
    }

    Seeds seeds_ = Seeds::etcd3("127.0.0.1:1").value();
};

TEST_F(WaitingSelection, EndsWhenTheMonitorIsClosed) {
    Monitor monitor(seeds_);
    auto blocked = select(monitor);
    std::promise<ErrorKind> started;
    monitor.start_select({}, k_forever, [&](const Result<Selection>& result) {
        started.set_value(result.error().kind);
    });
    monitor.close();
    EXPECT_EQ(blocked.get(), ErrorKind::cancelled);
    EXPECT_EQ(started.get_future().get(), ErrorKind::cancelled);
    EXPECT_EQ(select(monitor).get(), ErrorKind::cancelled) << "later ones too";
}

TEST_F(WaitingSelection, EndsEvenIfTheLoopIsNotRunning) {
    Runtime runtime;
    Monitor monitor(runtime, seeds_);
    std::stop_source stop;
    auto stopped = select(monitor, stop.get_token());
    auto closed = select(monitor);
    stop.request_stop();
    EXPECT_EQ(stopped.get(), ErrorKind::cancelled);
    EXPECT_EQ(closed.wait_for(std::chrono::seconds(0)), std::future_status::timeout);
    monitor.close();
    EXPECT_EQ(closed.get(), ErrorKind::cancelled);
}

TEST(ClosedMonitor, StillMakesConnectionsStale) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor(Seeds::etcd3(sim.etcd().text(), "batman").value());
    std::promise<PoolClear> cleared;
    PoolGuard guard(monitor, {});
    guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
    const Selection primary = monitor.select();
    monitor.close();
    sim.promote("pg2");
    EXPECT_EQ(cleared.get_future().get().endpoint, primary.postgres);
}

class SpecialTimeout : public ::testing::TestWithParam<std::chrono::milliseconds> {};

TEST_P(SpecialTimeout, DoesNotEndACall) {
    const auto timeout = GetParam();
    Simulator sim;
    sim.add_cluster({});
    const Seeds seeds = Seeds::etcd3(sim.etcd().text(), "batman").value();
    EXPECT_EQ(Client(seeds).status(timeout).clusters.at(0).verdict, Verdict::ok);
    EXPECT_EQ(Store(seeds).clusters("batman", timeout).size(), 1U);
    EXPECT_EQ(Member(sim.api("pg1").text()).call(GetStatus{}, {.timeout = timeout}).status, 200);
    EXPECT_FALSE(diagnose_endpoints(seeds, {.timeout = timeout}).value().at(0).error);
    EXPECT_TRUE(Maintenance(seeds).run(ReloadMembers{}, {.timeout = timeout}).succeeded());
    EXPECT_EQ(Maintenance(seeds).run(WaitFor{}, {.timeout = timeout}).primary, "pg1");
}

INSTANTIATE_TEST_SUITE_P(ZeroAndLongest, SpecialTimeout,
                         ::testing::Values(std::chrono::milliseconds(0),
                                           std::chrono::milliseconds::max()));

TEST(EmptyCallback, IsRefusedAtTheCall) {
    const auto is_refused = ::testing::Throws<Failure>(::testing::ResultOf(
        [](const Failure& failure) { return failure.error().kind; }, ErrorKind::config));
    const Seeds seeds = Seeds::etcd3("127.0.0.1:1").value();
    const std::chrono::seconds timeout(1);
    Runtime runtime;
    Client client(runtime, seeds);
    Store store(runtime, seeds);
    Member member(runtime, seeds.endpoints.at(0));
    Maintenance maintenance(runtime, seeds);
    Monitor monitor(runtime, seeds);
    void (*no_function)() = nullptr;
    EXPECT_THAT([&] { runtime.post(no_function); }, is_refused);
    EXPECT_THAT([&] { runtime.post(std::function<void()>()); }, is_refused);
    EXPECT_THAT([&] { client.start_status(timeout, nullptr); }, is_refused);
    EXPECT_THAT([&] { store.start_fleet(timeout, nullptr); }, is_refused);
    EXPECT_THAT([&] { store.start_snapshot("/", timeout, nullptr); }, is_refused);
    EXPECT_THAT([&] { store.start_watch("demo", {}, nullptr); }, is_refused);
    EXPECT_THAT([&] { member.start(GetStatus{}, {}, nullptr); }, is_refused);
    EXPECT_THAT([&] { maintenance.start(SetPause{}, {}, nullptr); }, is_refused);
    EXPECT_THAT([&] { monitor.start_select({}, timeout, nullptr); }, is_refused);
    EXPECT_THAT([&] { monitor.start_events(nullptr); }, is_refused);
}

}  // namespace
}  // namespace patroni::testing
