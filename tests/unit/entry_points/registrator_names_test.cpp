// Registrator's keys have the names of containers, and Patroni needs those of its members.
#include "base/wall_now.hpp"
#include "observe/member_identity.hpp"
#include "support/version_name.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <string>
#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

template <class Task>
OperationPlan plan_of(const Seeds& seeds, const Task& task) {
    return Maintenance(seeds).run(task, {.dry_run = true}).plan;
}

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

TEST_P(ThroughRegistrator, AClusterIsLedByEitherName) {
    for (const bool uses_member_names : {false, true}) {
        Client client(seeds_, {.uses_member_names = uses_member_names});
        const ClusterStatus cluster = client.status(30s).cluster("batman");
        EXPECT_TRUE(cluster.is_led_by("container-pg1"));
        EXPECT_TRUE(cluster.is_led_by("pg1"));
        for (const char* other : {"container-pg2", "pg2", "pg9", ""}) {
            EXPECT_FALSE(cluster.is_led_by(other)) << other;
        }
    }
}

TEST_P(ThroughRegistrator, TheNamesOfTheSourceCanBeRestored) {
    const ClusterStatus restored = observe::with_source_names(
        Client(seeds_, {.uses_member_names = true}).status(30s).cluster("batman"));
    EXPECT_EQ(restored.primary, "container-pg1");
    const MemberHealth& replica = restored.member("pg2");
    EXPECT_EQ(replica.name, "container-pg2");
    EXPECT_EQ(replica.discovered.name, "container-pg2");
    EXPECT_EQ(replica.discovered.alias, "container-pg2");
}

TEST_P(ThroughRegistrator, ThePublishedMembersOfAPlanHaveEitherName) {
    const Cluster seen = plan_of(seeds_, ReloadMembers{}).seen;
    ASSERT_NE(seen.find("pg2"), nullptr);
    EXPECT_EQ(seen.find("container-pg2"), seen.find("pg2"));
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
    const OperationPlan plan = plan_of(seeds_, Switchover{.candidate = "container-pg2"});
    EXPECT_EQ(plan_of(seeds_, Switchover{.candidate = "pg2"}).summary, plan.summary);
    const ChangeReport report = Maintenance(seeds_).run(Switchover{.candidate = "pg2"});
    EXPECT_TRUE(report.succeeded()) << report;
    EXPECT_EQ(sim_.leader(), "pg2");
}

TEST_P(ThroughRegistrator, AStatusHasBothNames) {
    const ClusterStatus cluster = Client(seeds_).status(30s).clusters.at(0);
    const MemberHealth& member = cluster.members.at(1);
    EXPECT_EQ(member.name, "container-pg2");
    EXPECT_EQ(member.patroni_name, "pg2");
    EXPECT_EQ(member.discovered.alias, "container-pg2");
    EXPECT_EQ(cluster.find("pg2"), &member);
    EXPECT_EQ(cluster.find(""), nullptr);
}

TEST_P(ThroughRegistrator, ASelectionAcceptsEitherName) {
    Monitor monitor{seeds_};
    for (const char* name : {"pg3", "container-pg3"}) {
        const Selection found = monitor.select({.target = Selector::Target::any, .names = {name}});
        EXPECT_EQ(found.member.name, "container-pg3");
        EXPECT_EQ(found.member.patroni_name, "pg3");
        EXPECT_EQ(found.member.alias, "container-pg3");
    }
}

TEST_P(ThroughRegistrator, EachTaskAcceptsEitherName) {
    Maintenance maintenance{seeds_};
    for (const char* name : {"pg1", "container-pg1"}) {
        const auto drain = maintenance.run(Drain{.host = name}, {.dry_run = true});
        ASSERT_EQ(drain.members.size(), 1U) << name;
        EXPECT_EQ(drain.members[0].member, "pg1");
        EXPECT_EQ(drain.members[0].alias, "container-pg1");

        const auto restart = maintenance.run(RollingRestart{.which = {{name}}}, {.dry_run = true});
        EXPECT_THAT(restart.members, ::testing::ElementsAre("pg1"));
        EXPECT_EQ(restart.aliases.at("pg1"), "container-pg1");

        const WaitFor running{
            .state = WaitFor::State::member_state, .member = name, .member_state = "running"};
        EXPECT_EQ(maintenance.run(running, {.timeout = 60s}).member(name).name, "container-pg1");
    }
}

TEST_P(ThroughRegistrator, ANewLeaderHasBothNames) {
    const auto report = Maintenance(seeds_).run(Switchover{.candidate = "container-pg2"});
    ASSERT_TRUE(report.succeeded());
    EXPECT_EQ(report.outcome->new_leader, "pg2");
    EXPECT_EQ(report.outcome->new_leader_alias, "container-pg2");
    const ClusterStatus after = Client(seeds_).status(30s).cluster("batman");
    EXPECT_TRUE(after.is_led_by("pg2"));
    EXPECT_TRUE(after.is_led_by("container-pg2"));
}

TEST(StatusAfterAChange, HasTheNamesOfTheSource) {
    Simulator sim{{.time = SimulatedTime::real, .time_scale = 10}};
    sim.add_cluster({});
    sim.register_in_etcd("pg");
    Maintenance maintenance{Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value()};
    const auto report = maintenance.run(ChangeConfig{.parameters = {{"work_mem", "8MB"}}});
    ASSERT_TRUE(report.status_after) << report;
    EXPECT_EQ(report.status_after->primary, "container-pg1");
    EXPECT_TRUE(report.status_after->is_led_by("pg1"));
}

TEST(UnreachableContainer, MayHaveAScheduledRestart) {
    Simulator sim;
    sim.add_cluster({});
    sim.register_in_etcd("pg");
    sim.fault("pg3", Fault::refuse());
    Maintenance maintenance{Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value()};
    const auto report = maintenance.run(CancelRestarts{}, {.dry_run = true});
    ASSERT_EQ(report.plan.requests.size(), 1U);
    EXPECT_EQ(report.plan.requests[0].member, "pg3");
}

TEST(AnnouncedSwitchover, HoldsTheWritesToAContainer) {
    Simulator sim;
    sim.add_cluster({});
    sim.register_in_etcd("pg");
    const Seeds seeds = Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value();
    const WallTime at = std::max(sim.now(), wall_now()) + 30min;
    ASSERT_TRUE(Maintenance(seeds).run(Switchover{.at = at}, {.waits = false}).succeeded());
    Monitor monitor{seeds, {.planned_hold = 1h}};
    monitor.select({.target = Selector::Target::replica}, 30s);
    EXPECT_THAT([&] { monitor.select({}, 1s); },
                ::testing::ThrowsMessage<Failure>(::testing::HasSubstr("is about to stop")));
}

TEST(SwappedNames, ANameThatFitsTwoMembersSelectsNeither) {
    Simulator sim{{.time = SimulatedTime::real, .time_scale = 10}};
    sim.add_cluster({});
    sim.put(SimulatedStore::etcd2, "/other/pg2", sim.api("pg1").text());
    sim.put(SimulatedStore::etcd2, "/other/pg3", sim.api("pg2").text());
    Monitor monitor{Seeds::registrator("etcd://" + sim.etcd().text() + "/other").value()};
    const auto select = [&](const std::string& name) {
        return monitor.select({.target = Selector::Target::any, .names = {name}}).member;
    };
    EXPECT_EQ(select(sim.api("pg1").text()).patroni_name, "pg1");
    EXPECT_EQ(select("pg3").patroni_name, "pg2");
    EXPECT_THAT([&] { select("pg2"); },
                ::testing::ThrowsMessage<Failure>(::testing::HasSubstr("fits 2 members")));
}

TEST(WithoutMemberNames, AStatusLooksAgainAfterAFailedRead) {
    Simulator sim;
    sim.add_cluster({.patroni_version = "0.90"});
    sim.register_in_etcd("pg");
    Client client(Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value());
    sim.fault_etcd(Fault::reset_after_request().on("/v2/keys/service"));
    EXPECT_EQ(client.status(30s).clusters.at(0).members.at(0).patroni_name, "");
    sim.clear_etcd_fault();
    EXPECT_EQ(client.status(30s).clusters.at(0).members.at(0).patroni_name, "pg1");
}

TEST(WithoutMemberNames, AStatusLooksForThemOnlyOnce) {
    Simulator sim;
    sim.add_cluster({.patroni_version = "0.90", .name_space = "elsewhere"});
    sim.register_in_etcd("pg");
    Client client(Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value());
    const auto requests_of_status = [&] {
        const std::size_t before = sim.etcd_traffic().requests;
        EXPECT_EQ(client.status(30s).clusters.at(0).members.at(0).patroni_name, "");
        return sim.etcd_traffic().requests - before;
    };
    const std::size_t first = requests_of_status();
    EXPECT_LT(requests_of_status(), first);
}

TEST_P(ThroughRegistrator, AKeyWithAServiceIdIsNoMemberName) {
    sim_.put(SimulatedStore::etcd2, "/other/first", sim_.api("pg1").text());
    const Seeds seeds = Seeds::registrator("etcd://" + sim_.etcd().text() + "/other").value();
    EXPECT_EQ(Client(seeds).status(30s).clusters.at(0).primary, "first");
    EXPECT_EQ(plan_of(seeds, RestartMembers{}).requests.at(0).member, "pg1");
}

TEST(WithoutMemberNames, ALeaderChangeIsRefusedWithTheSourceThatWorks) {
    Simulator sim;
    sim.add_cluster({.patroni_version = "0.90", .name_space = "elsewhere"});
    sim.register_in_etcd("pg");
    for (const Seeds& seeds :
         {Seeds::registrator("etcd://" + sim.etcd().text() + "/pg-8008").value(),
          Seeds::members(sim.api("pg1").text() + "," + sim.api("pg2").text()).value()}) {
        EXPECT_THAT(plan_of(seeds, Switchover{}).refusal.value().message,
                    ::testing::HasSubstr("Use Patroni's DCS as the source"));
        EXPECT_FALSE(plan_of(seeds, RestartMembers{}).refusal) << "it needs no names";
    }
}

INSTANTIATE_TEST_SUITE_P(Of, ThroughRegistrator, ::testing::Values("0.90", "2.1", "4.1"),
                         [](const auto& tested) { return version_name(tested.param); });

}  // namespace
}  // namespace patroni::testing
