// A Monitor without a DCS, when only Patroni fails on the primary. conformance/lock_expiry has the
// times; these tests cover the way from each source to that rule.
#include "routing/live_cluster.hpp"
#include "unit/entry_points/listed.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <future>
#include <string>
#include <tuple>
#include <utility>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::EndsWith;
using ::testing::HasSubstr;

/// The simulated time stands still, so the lock never expires. Only a prediction can hold writes.
class StoppedPatroni : public ::testing::TestWithParam<std::tuple<std::string, std::string>> {
protected:
    StoppedPatroni() {
        sim_.add_cluster({.patroni_version = std::get<1>(GetParam()),
                          .ttl = 6s,
                          .loop_wait = 2s,
                          .retry_timeout = 2s});
        sim_.register_in_etcd("pg", "batman");
    }

    Seeds seeds() {
        const std::string& source = std::get<0>(GetParam());
        if (source == "api") {
            return Seeds::api("http://" + sim_.api("pg1").text()).value();
        }
        if (source == "members") {
            return listed(sim_, {"pg1", "pg2", "pg3"});
        }
        Seeds seeds = Seeds::registrator("etcd://" + sim_.etcd().text() + "/pg-8008").value();
        if (source == "shared_registrator") {
            sim_.add_cluster({.scope = "robin", .members = {"other1", "other2"}});
            sim_.register_in_etcd("pg", "robin");
            seeds.scope = "batman";
        }
        if (source == "mapped_registrator") {
            register_other_addresses();
            return Seeds::registrator("etcd://" + sim_.etcd().text() + "/mapped-8008").value();
        }
        return seeds;
    }

    /// Registrator has the ports of the Docker host, and Patroni publishes those of its container.
    void register_other_addresses() {
        for (const std::string name : {"pg1", "pg2", "pg3"}) {
            for (const auto& [port, address] :
                 {std::pair("8008", sim_.api(name)), std::pair("5432", sim_.postgres(name))}) {
                sim_.put(SimulatedStore::etcd2,
                         "/mapped-" + std::string(port) + "/host:container-" + name + ":" + port,
                         "localhost:" + std::to_string(address.port));
            }
        }
    }

    void expect_hold_after(const std::function<void()>& fault) {
        Monitor monitor{seeds()};
        const Selection before = monitor.select({}, 60s);
        PoolGuard guard(monitor, {});
        const std::uint64_t generation = guard.generation(before.postgres);
        std::promise<PoolClear> cleared;
        guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });

        fault();
        auto future = cleared.get_future();
        ASSERT_EQ(future.wait_for(120s), std::future_status::ready);
        const PoolClear clear = future.get();
        EXPECT_TRUE(clear.cut_in_use);
        EXPECT_THAT(clear.reason, HasSubstr("its leader lock can expire"));
        EXPECT_FALSE(guard.is_current(before.postgres, generation));
        guard.on_clear(nullptr);

        sim_.kill("pg1");
        sim_.promote("pg2");
        EXPECT_THAT(monitor.select({}, 60s).member.name, EndsWith("pg2"));
    }

    Simulator sim_;
};

TEST_P(StoppedPatroni, HoldsWritesAfterAKill) {
    expect_hold_after([this] { sim_.fault("pg1", Fault::refuse()); });
}

TEST_P(StoppedPatroni, HoldsWritesAfterAHang) {
    expect_hold_after([this] { sim_.fault("pg1", Fault::silent()); });
}

INSTANTIATE_TEST_SUITE_P(
    Of, StoppedPatroni,
    ::testing::Values(std::tuple("api", "4.1"), std::tuple("members", "4.1"),
                      std::tuple("members", "1.6"), std::tuple("registrator", "4.1"),
                      std::tuple("registrator", "0.90"), std::tuple("shared_registrator", "4.1"),
                      std::tuple("mapped_registrator", "4.1"),
                      std::tuple("mapped_registrator", "3.0")),
    [](const auto& tested) {
        std::string name = std::get<0>(tested.param) + "_" + std::get<1>(tested.param);
        std::erase(name, '.');
        return name;
    });

/// A client does not query this Patroni, so no request fails.
using PatroniOfAHungPostgres = StoppedPatroni;

TEST_P(PatroniOfAHungPostgres, HoldsWrites) {
    expect_hold_after([this] { sim_.hang_postgres("pg1"); });
}

INSTANTIATE_TEST_SUITE_P(Of, PatroniOfAHungPostgres,
                         ::testing::Values(std::tuple("api", "4.1"),
                                           std::tuple("registrator", "4.1")),
                         [](const auto& tested) { return std::get<0>(tested.param); });

TEST(StandbyWithoutPatroni, IsNotReportedAsDownWhileItsPortResponds) {
    Simulator sim;
    sim.add_cluster({.members = {"pg1", "pg2"}});
    sim.sync_mode(SimulatedSync::sync);
    sim.advance(20s);
    Client client(Seeds::etcd3(sim.etcd().text()).value());
    ASSERT_EQ(client.status(30s).clusters.at(0).verdict, Verdict::ok);
    sim.fault("pg2", Fault::refuse());
    sim.remove(SimulatedStore::etcd3, "/service/batman/members/pg2");
    const ClusterStatus status = client.status(30s).clusters.at(0);
    EXPECT_EQ(status.find("pg2")->role, Role::gone);
    EXPECT_EQ(status.find("pg2")->postgres_listens, true);
    EXPECT_FALSE(status.has_problem(problem_kind::standby_unseen));
}

TEST(MembersOfASeed, AreKnownAlthoughItsFirstResponseFailed) {
    Simulator sim;
    sim.add_cluster({});
    sim.fault("pg1", Fault::reset_after_request().on("/patroni").once());
    Monitor monitor{"http://" + sim.api("pg1").text()};
    EXPECT_EQ(monitor.select({}, 60s).topology->members.size(), 3U);
}

TEST(MembersOfASeed, AreListedOnceBesideASeedWithAWrongScheme) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{"http://" + sim.api("pg1").text() + ",https://" + sim.api("pg2").text()};
    const auto topology = monitor.select({}, 60s).topology;
    EXPECT_EQ(topology->members.size(), 3U);
    EXPECT_FALSE(topology->find("pg2")->api.value().tls);
}

TEST(MembersOfASeed, KeepTheirPostgresAddressWithoutAMemberKey) {
    routing::LiveCluster live("demo", std::nullopt);
    live.set_source(routing::RouteRules::Source::members, {});
    observe::ObservedCluster status;
    MemberHealth& row = status.members.emplace_back();
    row.name = "pg1";
    row.postgres = HostPort{"127.0.0.1", 5432};
    live.on_observed(status, {}, {}, {});
    row.postgres.reset();
    live.on_observed(status, {}, {}, {});
    EXPECT_TRUE(live.topology()->find("pg1")->postgres);
}

}  // namespace
}  // namespace patroni::testing
