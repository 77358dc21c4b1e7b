// The library keeps working after a callback of the user has thrown.
#include "base/logging.hpp"

#include <patroni/asio.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

/// Not derived from std::exception.
struct Thrown {};

class CallbackException : public ::testing::Test {
protected:
    static constexpr std::chrono::seconds k_ample{30};

    CallbackException() { sim_.add_cluster({}); }

    Seeds seeds() const { return Seeds::etcd3(sim_.etcd().text(), "batman").value(); }

    /// Runs the loop as a service does that logs exceptions and continues.
    template <class Condition>
    bool run_until(Condition holds) {
        const auto end = std::chrono::steady_clock::now() + k_ample;
        while (!holds() && std::chrono::steady_clock::now() < end) {
            try {
                runtime_.run_for(std::chrono::milliseconds(10));
            } catch (const Thrown&) {
                ++caught_;
            }
        }
        return holds();
    }

    bool run_until_writable(const Monitor& monitor, const std::string& member) {
        return run_until(
            [&] { return monitor.topology() && monitor.topology()->writable == member; });
    }

    auto throwing() {
        return [this](const auto&...) {
            ++thrown_;
            throw Thrown();
        };
    }

    Simulator sim_;
    Runtime runtime_;
    std::atomic<int> thrown_ = 0;
    int caught_ = 0;
};

TEST_F(CallbackException, OfAListenerCostsNoEventAndIsThrownByRun) {
    Monitor monitor{runtime_, seeds()};
    monitor.start_events(throwing());
    int events = 0;
    monitor.start_events([&](const TopologyEvent&) { ++events; });
    ASSERT_TRUE(run_until_writable(monitor, "pg1"));
    sim_.promote("pg2");
    EXPECT_TRUE(run_until_writable(monitor, "pg2"));
    EXPECT_EQ(events, thrown_);
    EXPECT_TRUE(run_until([&] { return caught_ == thrown_; }));
}

TEST_F(CallbackException, OfASelectionOrAPoolDoesNotStopTheMonitor) {
    Monitor monitor{runtime_, seeds()};
    PoolGuard guard{monitor, {}};
    guard.on_clear(throwing());
    monitor.start_select({}, k_ample, throwing());
    monitor.start_select({.names = {"pg2"}}, k_ample, throwing());
    ASSERT_TRUE(run_until([&] { return caught_ == 1; }));
    const auto generation = guard.generation(sim_.postgres("pg1"));
    sim_.promote("pg2");
    EXPECT_TRUE(run_until([&] { return caught_ == 3; }));
    EXPECT_FALSE(guard.is_current(sim_.postgres("pg1"), generation));
    sim_.promote("pg3");
    EXPECT_TRUE(run_until_writable(monitor, "pg3"));
}

TEST_F(CallbackException, OfATraceDoesNotStopTheMonitor) {
    const Monitor monitor{runtime_, seeds(), {.log = trace_log(throwing())}};
    ASSERT_TRUE(run_until_writable(monitor, "pg1"));
    sim_.promote("pg2");
    EXPECT_TRUE(run_until_writable(monitor, "pg2"));
    EXPECT_GT(caught_, 0);
}

TEST_F(CallbackException, OnTheMonitorsOwnThreadIsTraced) {
    std::vector<std::string> lines;
    {
        Monitor monitor{seeds(), {.log = trace_log([&](std::string_view line) {
                                      lines.emplace_back(line);
                                      throw Thrown();
                                  })}};
        monitor.start_events(throwing());
        PoolGuard guard{monitor, {}};
        guard.on_clear(throwing());
        EXPECT_EQ(monitor.select().member.name, "pg1");
        sim_.promote("pg2");
        EXPECT_EQ(monitor.select({.names = {"pg2"}}).member.name, "pg2");
    }
    EXPECT_GT(thrown_, 2);
    EXPECT_THAT(lines, ::testing::Contains(::testing::HasSubstr("thrown an exception")));
}

TEST_F(CallbackException, DoesNotEndAWatch) {
    Store store{runtime_, seeds()};
    std::optional<std::string> stored;
    store.start_watch("batman", {}, [&](const StoreEvent& event) {
        if (event.cluster) {
            stored = event.cluster->leader;
        }
        throw Thrown();
    });
    ASSERT_TRUE(run_until([&] { return stored == "pg1"; }));
    sim_.promote("pg2");
    EXPECT_TRUE(run_until([&] { return stored == "pg2"; }));
}

TEST_F(CallbackException, DoesNotDisturbOtherCalls) {
    Client client{runtime_, seeds()};
    Store store{runtime_, seeds()};
    Member member{runtime_, {false, sim_.api("pg1")}};
    Maintenance maintenance{runtime_, seeds()};
    int succeeded = 0;
    const auto done = [&](const auto& result) {
        succeeded += result ? 1 : 0;
        throw Thrown();
    };
    for (int i = 0; i < 3; ++i) {
        client.start_status(k_ample, done);
        store.start_clusters("batman", k_ample, done);
        member.start(GetStatus{}, {.timeout = k_ample}, done);
        maintenance.start(Switchover{}, {.scope = "batman", .dry_run = true}, done);
    }
    EXPECT_TRUE(run_until([&] { return caught_ == 12; }));
    EXPECT_EQ(succeeded, 12);
}

TEST_F(CallbackException, EndsOnlyTheCurrentBlockingCall) {
    bool is_throwing = true;
    Store store{seeds(), {.log = trace_log([&](std::string_view) {
                              if (is_throwing) {
                                  throw Thrown();
                              }
                          })}};
    EXPECT_THROW(store.clusters("batman"), Thrown);
    is_throwing = false;
    EXPECT_EQ(store.clusters("batman").size(), 1U);
}

TEST_F(CallbackException, DoesNotStopAnAsioMonitor) {
    boost::asio::io_context io;
    const AsioLoop loop;
    AsioMonitor monitor{io.get_executor(), loop, seeds(), {.log = trace_log(throwing())}};
    const auto guard = monitor.guard();
    guard->on_clear(throwing());
    const Selector primary;
    monitor.async_select(primary, k_ample, throwing());
    EXPECT_THROW(io.run(), Thrown);
    sim_.promote("pg2");
    const Selector next{.names = {"pg2"}};
    auto selected = monitor.async_select(next, k_ample, boost::asio::use_future);
    io.restart();
    io.run();
    EXPECT_EQ(selected.get().value().member.name, "pg2");
}

}  // namespace
}  // namespace patroni::testing
