// Which requests a Monitor sends for what its program uses.
#include "codec/yaml.hpp"
#include "support/stopwatch.hpp"
#include "unit/monitor/scripted_cluster.hpp"

#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::AnyOf;
using ::testing::Contains;
using ::testing::Each;
using ::testing::EndsWith;
using ::testing::Not;

/// Changes are written as the phases of a conformance file.
class RequestsWithMemberUrls : public ::testing::Test {
protected:
    RequestsWithMemberUrls() {
        change("{overview: {leader: pg1, timeline: 1}, config: {failsafe_mode: true}}");
        respond("pg1", "role: primary, replication: [{application_name: pg2}]");
        respond("pg2", "role: replica, replication_state: streaming");
    }

    void change(const std::string& phase) {
        members_.apply(codec::parse_yaml(phase, "").value().value);
    }
    void respond(const std::string& member, const std::string& status) {
        change("{answers: {" + member + ": {timeline: 1, dcs_silence: 1s, " + status + "}}}");
    }

    /// Returns the name of the member, or the error.
    std::string select(Selector selector = {}) {
        std::optional<std::string> result;
        monitor_.start_select(std::move(selector), 60s, [&](const Result<Selection>& selection) {
            result = selection ? selection->member.name : selection.error().message;
        });
        while (!result) {
            world_.run_for(10ms);
        }
        return *result;
    }

    std::vector<std::string> requests_in(std::chrono::seconds time) {
        members_.requests.clear();
        world_.run_for(time);
        return members_.requests;
    }

    VirtualWorld world_;
    ScriptedMembers members_{world_};
    Monitor monitor_{world_.add_client().runtime,
                     Seeds::api("http://pg2:8008,http://pg1:8008").value()};
};

TEST_F(RequestsWithMemberUrls, AWriterAsksOnlyThePrimary) {
    ASSERT_EQ(select(), "pg1");
    EXPECT_THAT(members_.requests, Not(Contains("pg2 /cluster")));
    respond(
        "pg1",
        "role: primary, replication: [{application_name: pg2}, {application_name: pg_receivewal}]");
    const auto requests = requests_in(1h);
    EXPECT_THAT(requests, Each(AnyOf("pg1 /patroni", "pg1 /config")));
    EXPECT_NEAR(static_cast<double>(requests.size()), 3600.0 / 5 + 12, 20);
}

TEST_F(RequestsWithMemberUrls, AWriterKnowsANewMemberBeforeItIsNeeded) {
    ASSERT_EQ(select(), "pg1");
    respond("pg3", "role: replica");
    respond("pg1", "role: primary, replication: [{application_name: pg3}]");
    world_.run_for(1min);
    change("{answers: {pg1: refused, pg2: refused, pg3: {role: primary, timeline: 2}}}");
    world_.run_for(10s);
    EXPECT_EQ(select(), "pg3");
}

TEST_F(RequestsWithMemberUrls, AWriterListsANewMemberWhenThePrimaryFails) {
    ASSERT_EQ(select(), "pg1");
    respond("pg3", "role: replica");
    respond("pg1",
            "role: primary, replication: [{application_name: pg2}, {application_name: pg3}]");
    world_.run_for(6s);
    change("{answers: {pg1: refused}}");
    EXPECT_THAT(requests_in(15s), Contains("pg3 /patroni"));
}

TEST_F(RequestsWithMemberUrls, AReplicaNamesALeaderThatIsNew) {
    ASSERT_EQ(select(), "pg1");
    change(
        "{overview: {leader: pg3, timeline: 2}, answers: {pg1: refused, "
        "pg2: {role: replica, timeline: 2}, pg3: {role: primary, timeline: 2}}}");
    world_.run_for(20s);
    EXPECT_EQ(select(), "pg3");
}

TEST_F(RequestsWithMemberUrls, ASlowPrimaryIsNoReasonToAskAReplicaForTheCluster) {
    change("{answers: {pg1: silent}}");
    EXPECT_THAT(requests_in(9s), Each(EndsWith("/patroni")));
}

TEST_F(RequestsWithMemberUrls, AnObserverSeesChangesOfReplicasUntilItStops) {
    std::shared_ptr<const Topology> seen;
    Operation events = monitor_.start_events([&](const TopologyEvent& event) { seen = event.now; });
    ASSERT_EQ(select(), "pg1");
    respond("pg2", "role: replica, state: stopped");
    respond("pg3", "role: replica");
    world_.run_for(40s);
    EXPECT_EQ(seen->find("pg2")->state, "stopped");
    EXPECT_NE(seen->find("pg3"), nullptr);
    events.cancel();
    EXPECT_THAT(requests_in(2min), Each("pg1 /patroni"));
}

TEST_F(RequestsWithMemberUrls, ASeedIsCheckedForAHangAfterItsKeyHasExpired) {
    members_.listen(world_.port({"alias", 8008}), "pg2");
    const Monitor observer(world_.add_client().runtime,
                           Seeds::api("http://alias:8008,http://pg1:8008").value());
    observer.topology();
    ASSERT_EQ(select(), "pg1");
    world_.port(ScriptedMembers::postgres_of("pg2")).set_accepting(false);
    change("{keys: {pg2: gone}}");
    EXPECT_THAT(requests_in(5min), Not(Contains("pg2 /patroni")));
    EXPECT_EQ(observer.topology()->find("pg2")->role, Role::gone);
}

TEST_F(RequestsWithMemberUrls, AStoppedMemberDoesNotLeaveAndJoinInASwitchover) {
    respond("pg3", "role: replica");
    std::vector<TopologyEvent::Kind> kinds;
    monitor_.start_events([&](const TopologyEvent& event) { kinds.push_back(event.kind); });
    world_.run_for(10s);
    change("{keys: {pg3: gone}, answers: {pg3: refused}}");
    world_.run_for(2min);
    change(
        "{overview: {leader: pg2, timeline: 2}, answers: {pg1: {role: replica, timeline: 2}, "
        "pg2: {role: primary, timeline: 2}}}");
    world_.run_for(2min);
    EXPECT_EQ(select(), "pg2");
    EXPECT_THAT(kinds, Not(Contains(TopologyEvent::Kind::member_joined)));
}

TEST_F(RequestsWithMemberUrls, ReplicasArePolledSoonAfterASwitchover) {
    ASSERT_EQ(select({.target = Selector::Target::replica}), "pg2");
    change("{answers: {pg1: {role: replica, state: starting}, pg2: {role: primary, timeline: 2}}}");
    while (monitor_.topology()->writable != "pg2") {
        ASSERT_LT(world_.now(), 20s);
        world_.run_for(10ms);
    }
    EXPECT_THAT(requests_in(6s), Contains("pg1 /patroni"));
}

TEST_F(RequestsWithMemberUrls, BriefObserversShareAPoll) {
    ASSERT_EQ(select(), "pg1");
    members_.requests.clear();
    for (int second = 0; second < 60; ++second) {
        Operation events = monitor_.start_events([](const TopologyEvent&) {});
        world_.run_for(100ms);
        events.cancel();
        world_.run_for(900ms);
    }
    EXPECT_LE(std::ranges::count(members_.requests, "pg2 /patroni"), 6);
}

TEST_F(RequestsWithMemberUrls, AFirstReadDoesNotTrustOldResponses) {
    ASSERT_EQ(select(), "pg1");
    respond("pg2", "role: replica, tags: {noloadbalance: true}");
    world_.run_for(10min);
    EXPECT_EQ(select({.target = Selector::Target::replica}), "pg1");
}

TEST_F(RequestsWithMemberUrls, AFirstReadSkipsAReplicaWithoutANewResponse) {
    respond("pg3", "role: replica, replication_state: streaming");
    ASSERT_EQ(select(), "pg1");
    change("{answers: {pg2: silent}}");
    world_.run_for(10min);
    for (int attempt = 0; attempt < 10; ++attempt) {
        EXPECT_EQ(select({.target = Selector::Target::replica}), "pg3");
    }
}

TEST_F(RequestsWithMemberUrls, WalSinceTheResponseOfAReplicaIsNoLag) {
    for (int second = 1; second < 100; ++second) {
        const std::string position = std::to_string(second * 1'000'000);
        respond("pg1",
                "role: primary, tags: {n: " + position + "}, xlog: {location: " + position + "}");
        respond("pg2", "role: replica, replication_state: streaming, xlog: {replayed_location: " +
                           position + "}");
        ASSERT_EQ(select({.target = Selector::Target::replica, .max_lag_bytes = 1000}), "pg2");
        world_.run_for(1s);
    }
}

TEST_F(RequestsWithMemberUrls, UnreplayedWalIsLagBeforeThePrimaryHasResponded) {
    change("{answers: {pg1: timeout}}");
    respond("pg2", "role: replica, xlog: {received_location: 9000, replayed_location: 1000}");
    ASSERT_EQ(select({.target = Selector::Target::replica}), "pg2");
    EXPECT_EQ(monitor_.topology()->find("pg2")->lag, 8000U);
}

TEST(RequestsInANamespace, ProtectTheSelectedClusterAndSpareTheOthers) {
    const Stopwatch clock;
    Simulator sim;
    sim.add_cluster({});
    for (int number = 0; number < 25; ++number) {
        const std::string name = "other" + std::to_string(number);
        sim.add_cluster({.scope = name, .members = {name}});
    }
    Runtime runtime;
    Monitor monitor(runtime, Seeds::etcd3(sim.etcd().text()).value());
    const PoolGuard guard(monitor, {.scope = "batman"});
    const auto is_writable = [&] {
        runtime.run_for(20ms);
        return guard.generation(sim.postgres("pg1")) != 0;
    };
    while (!is_writable()) {
        ASSERT_LT(clock.elapsed(), 60s);
    }
    sim.fault_etcd(Fault::refuse());
    sim.fault("pg1", Fault::refuse());
    while (is_writable()) {
        sim.cut_etcd_watches();
        ASSERT_LT(clock.elapsed(), 120s);
    }
    EXPECT_EQ(sim.traffic("other7").requests, 0U);

    sim.fault("other7", Fault::silent());
    const PoolGuard late(monitor, {.scope = "other7"});
    runtime.run_for(20ms);
    EXPECT_EQ(late.generation(sim.postgres("other7")), 0U) << "it may have failed over unnoticed";
}

}  // namespace
}  // namespace patroni::testing
