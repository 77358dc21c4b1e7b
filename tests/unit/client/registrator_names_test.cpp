// Registrator's keys have the names of containers, and Patroni needs those of its members.
#include "support/version_name.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/operations.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <string>
#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class ThroughRegistrator : public ::testing::TestWithParam<std::string> {
protected:
    ThroughRegistrator() {
        sim_.add_cluster({.patroni_version = GetParam()});
        sim_.register_in_etcd("pg");
    }

    Simulator sim_{{.time = SimulatedTime::real, .time_scale = 10}};
    Seeds seeds_ = Seeds::registrator("etcd://" + sim_.etcd().text() + "/pg-8008").value();
};

TEST_P(ThroughRegistrator, StatusHasEitherName) {
    EXPECT_EQ(Client(seeds_).status(30s).clusters.at(0).primary, "container-pg1");
    ClientOptions options;
    options.uses_member_names = true;
    EXPECT_EQ(Client(seeds_, options).status(30s).clusters.at(0).primary, "pg1");
}

TEST_P(ThroughRegistrator, AProbeConfirmsThePrimary) {
    std::atomic<int> withdrawn = 0;
    Monitor monitor{seeds_};
    monitor.start_events([&](const TopologyEvent& event) {
        withdrawn += event.kind == TopologyEvent::Kind::not_writable ? 1 : 0;
    });
    const Selection primary = monitor.select();
    // The third request after this follows the result of a probe.
    const std::size_t before = sim_.traffic("pg1").requests;
    PoolGuard guard(monitor, {});
    for (int turn = 0; turn < 600 && sim_.traffic("pg1").requests < before + 3; ++turn) {
        guard.report_error(primary.postgres, guard.generation(primary.postgres), "57P02");
        std::this_thread::sleep_for(100ms);
    }
    EXPECT_GE(sim_.traffic("pg1").requests, before + 3);
    EXPECT_EQ(withdrawn, 0);
    EXPECT_EQ(monitor.topology()->writable, "container-pg1");
}

TEST_P(ThroughRegistrator, ASwitchoverHasTheNamesOfPatroni) {
    Operations operations{seeds_};
    const OperationPlan plan = operations.prepare("", SwitchLeader{.candidate = "container-pg2"});
    EXPECT_EQ(operations.prepare("", SwitchLeader{.candidate = "pg2"}).summary, plan.summary);
    const OperationResult result = operations.execute(plan);
    EXPECT_TRUE(result.outcome.as_asked()) << to_line(result.outcome);
    EXPECT_EQ(sim_.leader(), "pg2");
}

TEST_P(ThroughRegistrator, AKeyWithAServiceIdIsNoMemberName) {
    sim_.put(SimulatedStore::etcd2, "/other/first", sim_.api("pg1").text());
    const Seeds seeds = Seeds::registrator("etcd://" + sim_.etcd().text() + "/other").value();
    EXPECT_EQ(Client(seeds).status(30s).clusters.at(0).primary, "first");
    EXPECT_EQ(Operations(seeds).prepare("", RestartMembers{}).requests.at(0).member, "pg1");
}

TEST(WithoutMemberNames, ALeaderChangeIsRefusedWithTheSourceThatWorks) {
    Simulator sim;
    sim.add_cluster({.patroni_version = "0.90", .name_space = "elsewhere"});
    sim.register_in_etcd("pg");
    for (const Seeds& seeds :
         {Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value(),
          Seeds::members(sim.api("pg1").text() + "," + sim.api("pg2").text()).value()}) {
        Operations operations{seeds};
        EXPECT_THAT(operations.prepare("", SwitchLeader{}).refusal.value().message,
                    ::testing::HasSubstr("Use Patroni's DCS as the source"));
        EXPECT_FALSE(operations.prepare("", RestartMembers{}).refusal) << "it needs no names";
    }
}

INSTANTIATE_TEST_SUITE_P(Of, ThroughRegistrator, ::testing::Values("0.90", "2.1", "4.1"),
                         [](const auto& tested) { return version_name(tested.param); });

}  // namespace
}  // namespace patroni::testing
