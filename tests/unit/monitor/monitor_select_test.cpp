// Monitor::select on simulated clusters, as the first call of a program.
#include "base/logging.hpp"
#include "support/failure_of.hpp"
#include "support/version_name.hpp"
#include "unit/entry_points/fake_member.hpp"
#include "unit/entry_points/listed.hpp"

#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <functional>
#include <future>
#include <thread>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using ::testing::AllOf;
using ::testing::HasSubstr;
using Target = Selector::Target;

class EveryVersion : public ::testing::TestWithParam<std::string> {};

TEST_P(EveryVersion, FindsThePrimaryFromEachSource) {
    Simulator sim;
    sim.add_cluster({.patroni_version = GetParam()});
    sim.register_in_etcd("postgresql");
    const bool v2 = GetParam() == "0.90" || GetParam() == "1.6";
    const std::string etcd = sim.etcd().text();
    for (const auto& seeds :
         {listed(sim, {"pg2", "pg1", "pg3"}),
          Seeds::registrator("etcd://" + etcd + "/postgresql-8008").value(),
          v2 ? Seeds::etcd2(etcd, "batman").value() : Seeds::etcd3(etcd, "batman").value()}) {
        SCOPED_TRACE(to_string(seeds.kind));
        // Patroni >= 1.6.1 reports the address of PostgreSQL (GET /cluster).
        if (seeds.kind == Seeds::Kind::members && GetParam() == "0.90") {
            const auto error = failure_of([&] { Monitor(seeds).select({}, seconds(1)); });
            EXPECT_THAT(error.message, HasSubstr("has no known PostgreSQL address"));
            EXPECT_THAT(error.message, HasSubstr("use the DCS"));
            continue;
        }
        EXPECT_EQ(Monitor(seeds).select({}, seconds(5)).postgres, sim.postgres("pg1"));
    }
}

TEST_P(EveryVersion, WaitsForAFailover) {
    Simulator sim{{.time = SimulatedTime::real, .time_scale = 60}};
    sim.add_cluster({.patroni_version = GetParam()});
    sim.register_in_etcd("postgresql");
    Monitor monitor{Seeds::registrator("etcd://" + sim.etcd().text() + "/postgresql-8008").value()};
    sim.kill("pg1");
    EXPECT_NE(monitor.select({}, seconds(20)).postgres, sim.postgres("pg1"));
}

INSTANTIATE_TEST_SUITE_P(Versions, EveryVersion, ::testing::ValuesIn(Simulator::versions()),
                         [](const auto& tested) { return version_name(tested.param); });

Seeds etcd_of(const Simulator& sim) {
    return Seeds::etcd3(sim.etcd().text(), "batman").value();
}

/// Counts the lines of a monitor's trace that contain a text.
class Seen {
public:
    explicit Seen(std::string text) : text_(std::move(text)) {}

    Log log() {
        return trace_log(
            [this](std::string_view line) { count_ += line.find(text_) != line.npos ? 1 : 0; });
    }
    void wait(int count) const {
        while (count_ < count) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        }
    }

private:
    const std::string text_;
    std::atomic<int> count_ = 0;
};

TEST(MonitorSelect, DoesNotWaitForUnreachableMembers) {
    Simulator sim;
    sim.add_cluster({});
    sim.silence("pg3");
    bool is_quick = false;
    for (int i = 0; i < 5 && !is_quick; ++i) {  // A busy host can be slow.
        const Stopwatch watch;
        EXPECT_EQ(Monitor(listed(sim, {"pg1", "pg2", "pg3"})).select().member.name, "pg1");
        is_quick = watch.elapsed() < milliseconds(1500);
    }
    EXPECT_TRUE(is_quick) << "a look at a silent member takes 2 s";
}

TEST(MonitorSelect, IgnoresADeadPrimaryWithAMemberKey) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    const auto error = failure_of([&] { Monitor(etcd_of(sim)).select({}, seconds(3)); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_THAT(error.message, AllOf(HasSubstr("pg1 holds the leader lock but refuses connections"),
                                     HasSubstr("\n  pg2  replica, ")));
}

TEST(MonitorSelect, IgnoresADeadReplicaUntilItIsBack) {
    Simulator sim;
    sim.add_cluster({.members = {"pg1", "pg2"}});
    sim.kill("pg2");
    Monitor monitor{etcd_of(sim)};
    const Selector replica{.target = Target::replica};
    const Selector only_replica{.target = Target::replica, .or_primary = false};
    EXPECT_EQ(monitor.select(replica, seconds(5)).member.name, "pg1");
    const auto error = failure_of([&] { monitor.select(only_replica, milliseconds(100)); });
    EXPECT_THAT(error.message, HasSubstr("pg2  accepts no connections"));
    sim.start("pg2");
    sim.advance(seconds(20));
    EXPECT_EQ(monitor.select(only_replica, seconds(8)).member.name, "pg2");
}

TEST(MonitorSelect, FindsAMemberWithAHungPatroni) {
    Simulator sim;
    sim.add_cluster({});
    for (const char* name : {"pg1", "pg2", "pg3"}) {
        sim.silence(name);
    }
    Monitor monitor{etcd_of(sim)};
    EXPECT_EQ(monitor.select({}, seconds(5)).member.name, "pg1");
    EXPECT_NE(monitor.select({.target = Target::replica}, seconds(5)).member.name, "pg1");
}

TEST(MonitorSelect, ReturnsOnlyRequestedMembers) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{etcd_of(sim)};
    EXPECT_EQ(monitor.select({.target = Target::any, .names = {"pg3"}}, seconds(5)).member.name,
              "pg3");
    const auto error = failure_of([&] { monitor.select({.names = {"pg3"}}, milliseconds(100)); });
    EXPECT_THAT(error.message, AllOf(HasSubstr("no member of batman matches \"primary\""),
                                     HasSubstr("pg3  does not accept writes")));
}

TEST(MonitorSelect, KeepsThePrimaryWhilePaused) {
    Simulator sim;
    sim.add_cluster({});
    sim.maintenance();
    sim.remove(SimulatedStore::etcd3, "/service/batman/leader");
    EXPECT_EQ(Monitor(listed(sim, {"pg1", "pg2", "pg3"})).select().member.name, "pg1");
}

TEST(MonitorSelect, UnreachableMembersAreNoSecondCluster) {
    Simulator sim;
    sim.add_cluster({});
    Seen refused("refused");
    Monitor monitor{listed(sim, {"pg1", "pg2", "pg3"}), {.log = refused.log()}};
    EXPECT_EQ(monitor.select().member.name, "pg1");
    for (const char* name : {"pg1", "pg2", "pg3"}) {
        sim.fault(name, Fault::refuse());
    }
    refused.wait(8);  // At least one complete poll without a response.
    for (const char* name : {"pg1", "pg2", "pg3"}) {
        sim.clear_fault(name);
    }
    EXPECT_EQ(monitor.select({}, seconds(5)).member.name, "pg1");
    EXPECT_EQ(monitor.topology()->scope, "batman");
}

TEST(MonitorSelect, ProbesAPrimaryWithoutKeysOnce) {
    Simulator sim;
    sim.add_cluster({});
    sim.maintenance();
    Monitor monitor{etcd_of(sim)};
    std::promise<void> known;
    std::promise<void> left;
    monitor.start_events([&](const TopologyEvent& event) {
        if (event.kind == TopologyEvent::Kind::current) {
            known.set_value();
        } else if (event.kind == TopologyEvent::Kind::lock_lost) {
            left.set_value();
        }
    });
    known.get_future().wait();
    // Only its Patroni was stopped.
    sim.silence("pg1");
    sim.remove(SimulatedStore::etcd3, "/service/batman/leader");
    sim.remove(SimulatedStore::etcd3, "/service/batman/members/pg1");
    left.get_future().wait();
    EXPECT_EQ(monitor.select({}, seconds(8)).member.name, "pg1");
    EXPECT_LE(sim.traffic("pg1").requests, 20U);
}

TEST(MonitorSelect, SeveralClustersNeedAScope) {
    Simulator sim;
    sim.add_cluster({});
    sim.add_cluster({.scope = "robin"});
    Monitor monitor{listed(sim, {"batman/pg1", "batman/pg2", "robin/pg1", "robin/pg2"})};
    const auto error = failure_of([&] { monitor.select(); });
    EXPECT_EQ(error.kind, ErrorKind::config);
    EXPECT_THAT(error.message, HasSubstr("(\"batman\", \"robin\")"));
    EXPECT_EQ(monitor.select({.scope = "robin"}, seconds(5)).member.api->address,
              sim.api("robin/pg1"));
    EXPECT_EQ(failure_of([&] { monitor.select({.scope = "joker"}, milliseconds(300)); }).kind,
              ErrorKind::timeout);
}

TEST(MonitorSelect, KeepsItsClusterWhenAnotherOneAppears) {
    Simulator sim{{.time = SimulatedTime::real}};
    sim.add_cluster({.scope = "shop", .members = {"shop-1"}});
    Monitor monitor{Seeds::etcd3(sim.etcd().text()).value()};
    EXPECT_EQ(monitor.select({}, seconds(5)).member.name, "shop-1");
    sim.add_cluster({.scope = "bank", .members = {"bank-1"}});
    EXPECT_EQ(monitor.select({.scope = "bank"}, seconds(5)).member.name, "bank-1");
    EXPECT_EQ(monitor.select({}, seconds(5)).member.name, "shop-1");
}

TEST(MonitorSelect, ReportsAWrongScope) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor(Seeds::etcd3(sim.etcd().text(), "batmann").value());
    const auto error = failure_of([&] { monitor.select({}, seconds(2)); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_THAT(error.message, HasSubstr("did you mean \"batman\"?"));
}

TEST(MonitorSelect, RejectsAMemberOfAnotherCluster) {
    Simulator sim;
    sim.add_cluster({});
    Seeds seeds = listed(sim, {"pg1", "pg2", "pg3"});
    seeds.scope = "prod";
    Monitor monitor(seeds);
    const auto begin = std::chrono::steady_clock::now();
    const auto error = failure_of([&] { monitor.select({}, seconds(20)); });
    EXPECT_EQ(error.kind, ErrorKind::not_found);
    EXPECT_THAT(error.message, HasSubstr("no cluster \"prod\", only \"batman\""));
    EXPECT_LT(std::chrono::steady_clock::now() - begin, seconds(10)) << "waiting cannot help";
    EXPECT_TRUE(monitor.topology()->members.empty());
    seeds.scope = "batman";
    EXPECT_EQ(Monitor(seeds).select({}, seconds(5)).postgres, sim.postgres("pg1"));
}

TEST(MonitorSelect, CanBeCancelled) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    Seen asked(sim.api("pg1").text());  // Only a selection queries it.
    Runtime runtime;
    Monitor monitor{runtime, etcd_of(sim), {.log = asked.log()}};
    std::optional<Result<Selection>> answer;
    auto operation = monitor.start_select({}, seconds(30), [&](Result<Selection> result) {
        answer = std::move(result);
        runtime.stop();
    });
    std::thread canceller([&] {
        asked.wait(1);
        operation.cancel();
    });
    const Stopwatch watch;
    runtime.run();
    canceller.join();
    ASSERT_TRUE(answer);
    EXPECT_EQ(answer->error().kind, ErrorKind::cancelled);
    EXPECT_LT(watch.elapsed(), seconds(5));
}

TEST(MonitorSelect, BlockedCallEndsWithItsMonitor) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    Seen asked(sim.api("pg1").text());
    auto monitor = std::make_unique<Monitor>(etcd_of(sim), MonitorOptions{.log = asked.log()});
    auto waiting = std::async(std::launch::async, [&monitor = *monitor] {
        return failure_of([&] { monitor.select({}, seconds(30)); }).kind;
    });
    asked.wait(1);
    monitor.reset();
    ASSERT_EQ(waiting.wait_for(seconds(5)), std::future_status::ready);
    EXPECT_EQ(waiting.get(), ErrorKind::cancelled);
}

TEST(MonitorSelect, IsDroppedWithItsMonitor) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");  // Without a leader it polls repeatedly.
    for (const int after_ms : {0, 20, 120, 250}) {
        SCOPED_TRACE(after_ms);
        Runtime runtime;
        std::optional<Monitor> monitor;
        monitor.emplace(runtime, Seeds::members(sim.api("pg2").text()).value());
        int calls = 0;
        monitor->start_select({}, seconds(30), [&](const auto&) { ++calls; });
        runtime.run_for(milliseconds(after_ms));
        monitor.reset();
        runtime.run();
        EXPECT_EQ(calls, 0);
    }
}

}  // namespace
}  // namespace patroni::testing
