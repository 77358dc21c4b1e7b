// RemoveCluster as one task.
#include "support/failure_of.hpp"

#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <functional>
#include <tuple>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

class Removal : public ::testing::Test {
protected:
    Removal() { sim_.add_cluster({.scope = "demo"}); }

    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "demo").value(); }
    bool has_keys() const { return !Store(dcs()).snapshot("/service/demo/").empty(); }
    static void for_members(const std::function<void(const char*)>& action) {
        std::ranges::for_each(std::array{"pg1", "pg2", "pg3"}, action);
    }
    void stop_members() {
        for_members([this](const char* member) { sim_.kill(member); });
    }

    Simulator sim_{{.time = SimulatedTime::real}};
};

TEST_F(Removal, WithoutAScopeNamesThatOption) {
    Maintenance maintenance(Seeds::etcd3(sim_.etcd().text()).value());
    EXPECT_THAT(failure_of([&] { std::ignore = maintenance.run(RemoveCluster{}); }).message,
                HasSubstr("RunOptions::scope"));
}

TEST_F(Removal, WaitsUntilTheKeysOfStoppedMembersHaveExpired) {
    stop_members();
    Maintenance maintenance(dcs());
    EXPECT_FALSE(maintenance.run(RemoveCluster{.waits_for_expiry = false}).succeeded());
    const auto report = maintenance.run(RemoveCluster{});
    EXPECT_TRUE(report.succeeded()) << report;
    EXPECT_FALSE(has_keys());
}

TEST_F(Removal, QueriesAMemberOnceForEachLookAtTheKeys) {
    sim_.kill("pg1");
    sim_.kill("pg2");
    Seeds seeds = dcs();
    sim_.fault("pg3", Fault::reset_on_accept());
    seeds.addresses["pg3"].postgres = sim_.api("pg1");
    const std::size_t before = sim_.traffic("pg3").connections;
    const auto remove = [&] {
        std::ignore = Maintenance(seeds).run(RemoveCluster{}, {.timeout = 10s});
    };
    EXPECT_EQ(failure_of(remove).kind, ErrorKind::timeout);
    EXPECT_LE(sim_.traffic("pg3").connections - before, 11U);
}

TEST_F(Removal, NamesTheOptionForAMissingScope) {
    Maintenance maintenance(Seeds::etcd3(sim_.etcd().text()).value());
    EXPECT_THAT(failure_of([&] { std::ignore = maintenance.run(RemoveCluster{}); }).message,
                HasSubstr("RunOptions::scope"));
}

TEST_F(Removal, RefusesARunningClusterWithoutWaiting) {
    const auto report = Maintenance(dcs()).run(RemoveCluster{}, {.timeout = 5s});
    EXPECT_THAT(to_line(report), HasSubstr("the cluster is running"));
    EXPECT_TRUE(has_keys());
}

TEST_F(Removal, DoesNotWaitWhilePostgresIsRunningWithoutPatroni) {
    for_members([this](const char* member) { sim_.fault(member, Fault::refuse()); });
    EXPECT_THAT(to_line(Maintenance(dcs()).run(RemoveCluster{}, {.timeout = 5s})),
                HasSubstr("the cluster is running"));
    EXPECT_TRUE(has_keys());
}

TEST_F(Removal, RefusesUnreachableMembersThatRenewTheirKeys) {
    Seeds seeds = dcs();
    for_members([&](const char* member) {
        sim_.fault(member, Fault::refuse());
        seeds.addresses[member].postgres = sim_.api(member);
    });
    EXPECT_THAT(to_line(Maintenance(seeds).run(RemoveCluster{})),
                HasSubstr("the cluster is running"));
    EXPECT_TRUE(has_keys());
}

TEST_F(Removal, HasATimeoutIfTheKeysOutliveItsLimit) {
    stop_members();
    const Error error =
        failure_of([&] { std::ignore = Maintenance(dcs()).run(RemoveCluster{}, {.timeout = 3s}); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_THAT(error.message, HasSubstr("have not expired"));
    EXPECT_TRUE(has_keys());
}

TEST_F(Removal, MakesTheMonitorForgetTheCluster) {
    std::atomic<bool> is_forgotten = false;
    Monitor monitor(dcs());
    monitor.start_events([&](const TopologyEvent& event) {
        is_forgotten = is_forgotten || event.kind == TopologyEvent::Kind::forgotten;
    });
    monitor.select();
    stop_members();
    Maintenance maintenance(monitor);
    EXPECT_TRUE(maintenance.run(RemoveCluster{}, {.dry_run = true}).succeeded());
    EXPECT_FALSE(is_forgotten);
    EXPECT_TRUE(maintenance.run(RemoveCluster{}).succeeded());
    EXPECT_TRUE(is_forgotten);
}

}  // namespace
}  // namespace patroni::testing
