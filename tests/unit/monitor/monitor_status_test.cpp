#include "codec/packed_cluster.hpp"
#include "codec/roster_types.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/runtime.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class TwoTenants : public ::testing::Test {
protected:
    TwoTenants() {
        sim.add_cluster(
            {.scope = "shop", .members = {"shop1", "shop2"}, .store = SimulatedStore::etcd2});
        sim.add_cluster({.scope = "crm", .patroni_version = "0.90", .members = {"crm1", "crm2"}});
        sim.register_in_etcd("patroni", "shop");
        sim.register_in_etcd("patroni", "crm");
        directory = Seeds::registrator("etcd://" + sim.etcd().text() + "/patroni-8008").value();
    }

    static std::vector<std::string> scopes_in(const StatusReport& report) {
        std::vector<std::string> scopes;
        scopes.reserve(report.clusters.size());
        for (const ClusterStatus& cluster : report.clusters) {
            scopes.push_back(cluster.scope);
        }
        return scopes;
    }

    template <class Call>
    static std::optional<ErrorKind> failure_of(Call call) {
        try {
            call();
        } catch (const Failure& failure) {
            return failure.error().kind;
        }
        return std::nullopt;
    }

    Client client_of(const std::string& scope, Known known = {}) const {
        Seeds seeds = directory;
        seeds.scope = scope;
        return Client(seeds, {.known = std::move(known)});
    }

    Simulator sim;
    Seeds directory;
};

TEST_F(TwoTenants, AStatusOfOneScopeQueriesTheOthersOnlyOnce) {
    Client client = client_of("crm");
    EXPECT_THAT(scopes_in(client.status(30s)), ::testing::ElementsAre("crm"));
    EXPECT_EQ(sim.traffic("shop1").requests, 1U) << "it gets no GET /cluster";
    client.status(30s);
    client_of("crm", client.known()).status(30s);
    EXPECT_EQ(sim.traffic("shop1").requests, 1U);
    RosterState known = to_roster_state(client.known());
    codec::unpack_all(known);
    EXPECT_EQ(known.members.size(), 4U);
}

TEST_F(TwoTenants, AMissingLeaderIsSoughtOnceAmongTheOthers) {
    Client first = client_of("shop");
    first.status(30s);
    sim.kill("shop1");
    Client later = client_of("shop", first.known());
    for (int call = 0; call < 3; ++call) {
        EXPECT_FALSE(later.status(30s).clusters.at(0).primary);
    }
    EXPECT_EQ(sim.traffic("crm1").requests, 2U);
}

TEST_F(TwoTenants, AClientReportsTheWholeDirectoryOnlyWithoutAScope) {
    EXPECT_THAT(scopes_in(client_of("shop").status(30s)), ::testing::ElementsAre("shop"));
    EXPECT_THAT(scopes_in(Client(directory).status(30s)),
                ::testing::UnorderedElementsAre("crm", "shop"));
}

TEST_F(TwoTenants, AMonitorReportsAllClustersOrOne) {
    for (const Seeds& seeds : {directory, Seeds::etcd2(sim.etcd().text()).value()}) {
        Monitor monitor(seeds);
        EXPECT_EQ(monitor.discover(30s).members.size(), 4U);
        EXPECT_THAT(scopes_in(monitor.status("", 30s)),
                    ::testing::UnorderedElementsAre("crm", "shop"));
        EXPECT_THAT(scopes_in(monitor.status("shop", 30s)), ::testing::ElementsAre("shop"));
        EXPECT_EQ(failure_of([&] { monitor.status("shpo", 30s); }), ErrorKind::not_found);
        for (const auto known = to_roster_state(monitor.known());
             const auto& member : known.members) {
            EXPECT_FALSE(member.seen_at) << member.display_name() << " is taken for missing";
        }
        monitor.close();
        EXPECT_EQ(failure_of([&] { monitor.status(); }), ErrorKind::cancelled);
    }
}

TEST_F(TwoTenants, SimultaneousCallsShareTheirRequests) {
    Runtime runtime;
    Monitor monitor(runtime, Seeds::etcd2(sim.etcd().text()).value());
    int reports = 0;
    std::optional<ErrorKind> cancelled;
    monitor
        .start_status("shop", 30s,
                      [&](const Result<StatusReport>& report) { cancelled = report.error().kind; })
        .cancel();
    for (int call = 0; call < 50; ++call) {
        monitor.start_status("shop", 30s, [&](const Result<StatusReport>& report) {
            EXPECT_EQ(report.value().clusters.at(0).primary, "shop1");
            if (++reports == 50) {
                runtime.stop();
            }
        });
    }
    runtime.run();
    EXPECT_EQ(cancelled, ErrorKind::cancelled);
    EXPECT_LE(sim.traffic("shop2").requests, 2U);
}

TEST_F(TwoTenants, OneForgetEndsAClusterForTheStatusToo) {
    Monitor monitor(directory);
    monitor.status("", 30s);
    sim.kill("crm1");
    sim.kill("crm2");
    sim.expire();
    for (const auto known = to_roster_state(monitor.known()); const auto& member : known.members) {
        if (member.scope == "crm") {
            sim.remove(SimulatedStore::etcd2, "/patroni-8008/" + member.registrator_id);
        }
    }
    EXPECT_THAT(scopes_in(monitor.status("", 30s)), ::testing::Contains("crm"));
    monitor.forget_cluster("crm");
    EXPECT_THAT(scopes_in(monitor.status("", 30s)), ::testing::ElementsAre("shop"));
}

TEST_F(TwoTenants, TheLeftoverKeysOfAForgottenClusterDoNotJoinAnotherOne) {
    Monitor monitor(directory);
    monitor.select({.scope = "shop"});
    monitor.status("", 30s);
    sim.kill("crm1");
    sim.kill("crm2");
    sim.expire();
    monitor.status("", 30s);

    monitor.forget_cluster("crm");

    for (const char* scope : {"", "shop", ""}) {
        const StatusReport report = monitor.status(scope, 30s);
        ASSERT_THAT(scopes_in(report), ::testing::ElementsAre("shop"));
        EXPECT_EQ(report.clusters.front().members.size(), 2U);
        EXPECT_EQ(report.clusters.front().verdict, Verdict::ok);
        EXPECT_THAT(report.problems, ::testing::IsEmpty());
    }
    EXPECT_EQ(monitor.select({}).topology->scope, "shop");
}

TEST_F(TwoTenants, AForgottenClusterReturnsWhenItsContainersRespondAgain) {
    Monitor monitor(directory);
    monitor.status("", 30s);
    sim.fault("crm1", Fault::refuse());
    sim.fault("crm2", Fault::refuse());
    monitor.status("", 30s);
    monitor.forget_cluster("crm");
    monitor.status("", 30s);

    sim.clear_fault("crm1");
    sim.clear_fault("crm2");

    EXPECT_EQ(monitor.select({.scope = "crm"}).topology->scope, "crm");
    EXPECT_THAT(scopes_in(monitor.status("", 30s)), ::testing::ElementsAre("crm", "shop"));
}

TEST_F(TwoTenants, AStatusEndsWhileClustersAreBeingForgotten) {
    sim.fault("crm2", Fault::silent());
    Runtime runtime;
    Monitor monitor(runtime, directory);
    bool has_ended = false;
    monitor.start_status("", 500ms, [&](const Result<StatusReport>&) { has_ended = true; });
    for (int turn = 0; turn < 500 && !has_ended; ++turn) {
        runtime.run_for(20ms);
        monitor.forget_cluster("removed");
    }
    EXPECT_TRUE(has_ended);
}

TEST_F(TwoTenants, TheMonitorsOlderListingDoesNotUndoForgetMember) {
    Monitor monitor(directory);
    monitor.select({.scope = "shop"});
    const MemberHealth removed =
        *monitor.status("shop", 30s).clusters.at(0).find("container-shop2");
    sim.kill("shop2");
    sim.expire();
    sim.remove(SimulatedStore::etcd2, "/patroni-8008/" + removed.discovered.registrator_id);
    monitor.status("shop", 30s);
    ASSERT_TRUE(monitor.forget_member("container-shop2", "shop"));
    monitor.select({.scope = "crm"});  // Its first probes cause a report.
    EXPECT_EQ(monitor.status("shop", 30s).clusters.at(0).find("container-shop2"), nullptr);
}

TEST_F(TwoTenants, AForgottenContainerDoesNotPassItsClusterToANewOneWithItsName) {
    Client client(directory);
    const MemberHealth removed = *client.status(30s).clusters.at(1).find("container-shop2");
    const std::string key = "/patroni-8008/" + removed.discovered.registrator_id;
    sim.kill("shop2");
    sim.expire();
    sim.remove(SimulatedStore::etcd2, key);
    client.status(30s);
    ASSERT_TRUE(client.forget_member("container-shop2"));
    std::string saved = known_to_json(client.known());
    const std::string identifier = client.status(30s).clusters.at(1).system_identifier.value();
    for (auto at = saved.find(identifier); at != std::string::npos; at = saved.find(identifier)) {
        saved.replace(at, identifier.size(), "7000000000000000042");  // The deleted cluster.
    }

    sim.put(SimulatedStore::etcd2, key, sim.api("shop2").text());  // It is still starting.
    EXPECT_THAT(scopes_in(client_of("shop", known_from_json(saved).value()).status(30s)),
                ::testing::ElementsAre("shop"));
}

}  // namespace
}  // namespace patroni::testing
