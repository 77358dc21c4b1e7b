// The primary lists its standbys by their names in Patroni, and registrator by their containers.
// A status must not depend on which of the two it shows.
#include "support/version_name.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <set>
#include <string>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

std::string name_in_patroni(const ClusterStatus& cluster, const std::string& name) {
    const MemberHealth* member = cluster.find(name);
    return member != nullptr && !member->patroni_name.empty() ? member->patroni_name : name;
}

/// Returns all that a status has concluded, with Patroni's names.
std::set<std::string> conclusions(const ClusterStatus& cluster) {
    std::set<std::string> found{std::string(to_string(cluster.verdict))};
    const auto add_if = [&](bool holds, const std::string& text) {
        if (holds) {
            found.insert(text);
        }
    };
    for (const ClusterProblem& problem : cluster.problems) {
        found.insert(problem.kind + " " + name_in_patroni(cluster, problem.member));
    }
    for (const MemberHealth& member : cluster.members) {
        const std::string name = name_in_patroni(cluster, member.name);
        found.insert(name + " " + std::string(to_string(member.role)));
        add_if(member.healthy, name + " is healthy");
        add_if(member.takes_over, name + " takes over");
        add_if(member.takes_switchover, name + " takes a switchover");
        add_if(member.takes_over_without_loss, name + " has every commit");
    }
    const SyncSummary sync = cluster.sync.value_or(SyncSummary());
    for (const std::string& standby : sync.standbys) {
        found.insert(name_in_patroni(cluster, standby) + " is chosen");
    }
    add_if(sync.may_block_commits, "commits may be blocked");
    return found;
}

class SynchronousContainers : public ::testing::TestWithParam<std::string> {
protected:
    SynchronousContainers() {
        sim_.add_cluster({.patroni_version = GetParam()});
        sim_.register_in_etcd("pg");
        sim_.sync_mode(SimulatedSync::sync);
        sim_.advance(20s);
    }

    ClusterStatus compared_status() const {
        const Seeds seeds = Seeds::registrator("etcd://" + sim_.etcd().text() + "/pg-8008").value();
        ClientOptions renaming;
        renaming.uses_member_names = true;
        ClusterStatus status = Client(seeds).status(30s).clusters.at(0);
        EXPECT_EQ(conclusions(status),
                  conclusions(Client(seeds, renaming).status(30s).clusters.at(0)));
        return status;
    }

    Simulator sim_;
};

TEST_P(SynchronousContainers, AHealthyClusterIsOk) {
    const ClusterStatus status = compared_status();
    EXPECT_EQ(status.verdict, Verdict::ok);
    EXPECT_THAT(status.sync.value().standbys, ::testing::ElementsAre("container-pg2"));
    EXPECT_TRUE(status.find("pg2")->takes_over_without_loss);
}

TEST_P(SynchronousContainers, AStalledStandbyBlocksCommits) {
    sim_.stall_replication("pg2");
    sim_.write(100'000);
    EXPECT_TRUE(compared_status().has_problem(problem_kind::writes_wait));
}

TEST_P(SynchronousContainers, AStalledReplicaBlocksNoCommits) {
    sim_.stall_replication("pg3");
    sim_.write(100'000);
    const ClusterStatus status = compared_status();
    EXPECT_FALSE(status.has_problem(problem_kind::writes_wait));
    EXPECT_FALSE(status.sync.value().may_block_commits);
}

TEST_P(SynchronousContainers, AnUnreachableStandbyMayBlockCommits) {
    sim_.fault("pg2", Fault::refuse());
    EXPECT_TRUE(compared_status().sync.value().may_block_commits);
}

TEST_P(SynchronousContainers, AKilledMemberChangesNothingInThat) {
    sim_.kill("pg2");
    compared_status();
    sim_.kill("pg1");
    EXPECT_EQ(compared_status().primary, std::nullopt);
}

INSTANTIATE_TEST_SUITE_P(Of, SynchronousContainers, ::testing::Values("2.1", "3.0", "4.1"),
                         [](const auto& tested) { return version_name(tested.param); });

using QuorumContainers = SynchronousContainers;

TEST_P(QuorumContainers, AHealthyClusterIsOk) {
    sim_.sync_mode(SimulatedSync::quorum);
    sim_.advance(20s);
    const ClusterStatus status = compared_status();
    EXPECT_EQ(status.verdict, Verdict::ok);
    EXPECT_FALSE(status.sync.value().may_block_commits);
}

INSTANTIATE_TEST_SUITE_P(Of, QuorumContainers, ::testing::Values("4.1"),
                         [](const auto& tested) { return version_name(tested.param); });

}  // namespace
}  // namespace patroni::testing
