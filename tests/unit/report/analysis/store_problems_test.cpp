#include "observe/member_notes.hpp"
#include "report/analysis/failover_candidates.hpp"
#include "unit/report/picture.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;

/// Returns the problem when the leader p and the replica r reached the DCS this many seconds ago.
std::string store_problem(int primary, int replica, bool paused = false) {
    Picture picture;
    picture.answers("p", primary_at(5)).answers("r", replica_at(5, 5));
    const int since[] = {primary, replica};
    for (std::size_t i = 0; i < 2; ++i) {
        auto& observation = picture.observations[i];
        observation.answer->paused = paused;
        observation.answer->dcs_last_seen =
            std::chrono::duration_cast<std::chrono::seconds>(observation.at.time_since_epoch())
                .count() -
            since[i];
    }
    picture.discovery.source = "etcd3";
    picture.discovery.is_remembered = true;
    const auto cluster = picture.only();
    EXPECT_EQ(cluster.problems.size(), 1U);
    return cluster.problems.empty() ? ""
                                    : cluster.problems[0].kind + " " + cluster.problems[0].message;
}

TEST(StoreProblem, AStreamingReplicaDoesNotProveThatThePrimaryRuns) {
    Picture picture;
    picture.answers("r", replica_at(5, 5)).silent("p");
    picture.discovery.source = "etcd3";
    picture.discovery.is_remembered = true;
    const auto severity = [&] {
        const auto problems = picture.only().problems;
        const auto found = std::ranges::find(problems, "leader_unseen", &ClusterProblem::kind);
        return found != problems.end() ? std::optional(found->severity) : std::nullopt;
    };
    EXPECT_EQ(severity(), Severity::critical) << "its host may have failed with the DCS";
    picture.observations[1].postgres_listens = true;
    EXPECT_EQ(severity(), Severity::warning);
}

TEST(StoreProblem, AReplicaOfADemotedPrimaryIsNoSignOfAnotherOne) {
    MemberStatus demoted = replica_at(5, 5);
    demoted.replication_state.reset();
    demoted.replication = {{.application_name = "r",
                            .user = "",
                            .client_address = "10.0.0.2",
                            .state = "streaming",
                            .sync_state = "async",
                            .sync_priority = 0}};
    MemberStatus replica = replica_at(5, 5);
    replica.replication_state = "streaming";
    Picture picture;
    picture.answers("p", demoted).answers("r", replica).silent("off");
    picture.discovery.source = "etcd3";
    picture.discovery.is_remembered = true;
    ClusterStatus cluster = picture.only();
    cluster.members = {*cluster.find("p"), *cluster.find("r"), *cluster.find("off")};
    observe::set_notes(cluster.members[1], {.postgres_addresses = {"10.0.0.2"}});
    EXPECT_FALSE(report::has_streaming_replica(cluster));
    cluster.members[0].replication.clear();
    EXPECT_TRUE(report::has_streaming_replica(cluster));
}

TEST(StoreProblem, LongTimeMeansAnotherClock) {
    EXPECT_THAT(store_problem(7200, 7205), HasSubstr("store_silent"));
    EXPECT_THAT(store_problem(7200, 7300), HasSubstr("store_silent"));
}

TEST(StoreProblem, LeaderIsAboutToBeDemoted) {
    EXPECT_THAT(store_problem(40, 41), HasSubstr("for 41 s"));
    EXPECT_THAT(store_problem(40, 41), HasSubstr("p is about to be demoted"));
    EXPECT_THAT(store_problem(7200, 7200, true), HasSubstr("p stays leader"));
}

TEST(StoreProblem, ReplicaMayHaveAnotherClock) {
    EXPECT_THAT(store_problem(5, 7200), HasSubstr("store_silent"));
}

}  // namespace
}  // namespace patroni::testing
