// Registrator lists containers, not members: it can lack the leader, and keep a former one.
#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

class ListedContainers : public ::testing::Test {
protected:
    explicit ListedContainers(const SimulatedCluster& cluster = {}) { sim_.add_cluster(cluster); }

    void list(const std::string& member) { list_as(member, "container-" + member); }
    void list_as(const std::string& member, const std::string& container) {
        const std::string key = "/host:" + container;
        sim_.put(SimulatedStore::etcd2, "/pg-8008" + key + ":8008", sim_.api(member).text());
        sim_.put(SimulatedStore::etcd2, "/pg-5432" + key + ":5432", sim_.postgres(member).text());
    }
    /// Its PostgreSQL keeps running.
    void lose_patroni_of(const std::string& member) {
        sim_.hang(member);
        sim_.fault(member, Fault::refuse());
        sim_.advance(40s);
    }
    OperationPlan plan_failover(bool requires_catch_up) const {
        const Failover action{.candidate = "pg2", .requires_catch_up = requires_catch_up};
        return Maintenance(seeds_)
            .run(action, {.accept = {.data_loss = true}, .dry_run = true})
            .plan;
    }
    ClusterStatus status() const { return Client(seeds_).status(30s).clusters.at(0); }

    Simulator sim_;
    Seeds seeds_ = Seeds::registrator("etcd://" + sim_.etcd().text() + "/pg-8008").value();
};

/// This version has no `GET /cluster`.
class ContainersOfOldPatroni : public ListedContainers {
protected:
    ContainersOfOldPatroni() : ListedContainers({.patroni_version = "0.90"}) {}
};

TEST_F(ListedContainers, AFailoverNeedsTheListedLeaderOrTheOverride) {
    list("pg2");
    list("pg3");
    const auto names_the_leader = HasSubstr("the leader \"pg1\" did not respond");
    EXPECT_THAT(plan_failover(true).refusal.value().message, names_the_leader);
    const OperationPlan overridden = plan_failover(false);
    EXPECT_FALSE(overridden.refusal);
    EXPECT_THAT(overridden.warnings, ::testing::Contains(names_the_leader));
}

TEST_F(ListedContainers, AContainerWithTheNameOfTheLeaderIsNotTheLeader) {
    list("pg2");
    list_as("pg3", "pg1");
    EXPECT_THAT(plan_failover(true).refusal.value().message, HasSubstr("the leader \"pg1\""));
}

TEST_F(ContainersOfOldPatroni, AFailoverNeedsAListedPrimaryIfTheLockIsUnknown) {
    list("pg2");
    list("pg3");
    EXPECT_THAT(plan_failover(true).refusal.value().message, HasSubstr("lists only replicas"));
    EXPECT_FALSE(plan_failover(false).refusal);
}

/// Patroni's keys are in the etcd of registrator.
class OldContainersBesideTheirKeys : public ListedContainers {
protected:
    OldContainersBesideTheirKeys()
        : ListedContainers({.patroni_version = "0.90", .store = SimulatedStore::etcd2}) {
        list("pg2");
        list("pg3");
    }
};

TEST_F(OldContainersBesideTheirKeys, AnUnlistedLeaderIsNoOutage) {
    const ClusterStatus now = status();
    EXPECT_EQ(now.verdict, Verdict::unknown);
    EXPECT_THAT(now.problems, ::testing::Contains(::testing::Field(
                                  &ClusterProblem::message, HasSubstr("does not list pg1"))));
}

TEST_F(OldContainersBesideTheirKeys, TheLockOfAnUnlistedLeaderIsReadUntilItExpires) {
    sim_.tags("pg2", Value::object({{"nofailover", true}}));
    sim_.tags("pg3", Value::object({{"nofailover", true}}));
    Client client(seeds_);
    ASSERT_EQ(client.status(30s).clusters.at(0).verdict, Verdict::unknown);
    sim_.kill("pg1");
    sim_.advance(60s);
    EXPECT_EQ(client.status(30s).clusters.at(0).verdict, Verdict::no_leader);
}

TEST_F(OldContainersBesideTheirKeys, AMonitorReadsThatLockToo) {
    sim_.tags("pg2", Value::object({{"nofailover", true}}));
    sim_.tags("pg3", Value::object({{"nofailover", true}}));
    Monitor monitor(seeds_);
    ASSERT_EQ(monitor.status({}, 30s).clusters.at(0).verdict, Verdict::unknown);
    sim_.kill("pg1");
    sim_.advance(60s);
    EXPECT_EQ(monitor.status({}, 30s).clusters.at(0).verdict, Verdict::no_leader);
}

TEST_F(ListedContainers, TheFirstLeaderMayStillAcceptWrites) {
    sim_.register_in_etcd("pg");
    lose_patroni_of("pg1");
    sim_.promote("pg2");
    EXPECT_TRUE(status().has_problem(problem_kind::unfenced_leader));
}

TEST_F(ListedContainers, ALaterLeaderMayStillAcceptWrites) {
    sim_.register_in_etcd("pg");
    sim_.promote("pg2");
    sim_.advance(2h);
    lose_patroni_of("pg2");
    sim_.promote("pg3");
    EXPECT_THAT(
        status().problems,
        ::testing::Contains(AllOf(::testing::Field(&ClusterProblem::kind, "unfenced_leader"),
                                  ::testing::Field(&ClusterProblem::member, "container-pg2"))));
}

TEST_F(ListedContainers, AStandbyWithoutItsPatroniIsNoFormerLeader) {
    sim_.register_in_etcd("pg");
    sim_.promote("pg2");
    lose_patroni_of("pg3");
    const ClusterStatus now = status();
    EXPECT_FALSE(now.has_problem(problem_kind::unfenced_leader));
    EXPECT_FALSE(now.has_problem(problem_kind::former_leader_unseen));
}

}  // namespace
}  // namespace patroni::testing
