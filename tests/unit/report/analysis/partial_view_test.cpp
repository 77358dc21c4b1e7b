#include "unit/report/picture.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace patroni::testing {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;

MemberStatus idle_replica() {
    MemberStatus status = replica_at(5, 5);
    status.replication_state.reset();
    return status;
}

/// Two running members, of which none is the primary. The leader lock is unknown.
Picture two_replicas(const std::string& source, bool is_remembered) {
    Picture picture;
    picture.answers("a", idle_replica()).answers("b", idle_replica());
    picture.discovery.source = source;
    picture.discovery.is_remembered = is_remembered;
    return picture;
}

Picture as_published(Picture picture) {
    for (RosterEntry& member : picture.discovery.members) {
        member.postgres = HostPort{member.api->address.host, 5432};
    }
    return picture;
}

/// Two clusters of Patroni 0.90 without a primary, and a container whose cluster is unknown.
ClusterStatus beside_container(ErrorKind error) {
    Picture picture;
    picture.discovery.source = "registrator";
    for (const std::string scope : {"one", "two"}) {
        MemberStatus status = of_version(idle_replica(), "0.90");
        status.scope = scope;
        picture.answers("", status);
    }
    picture.silent("c3", error);
    for (RosterEntry& container : picture.discovery.members) {
        container.memory.key = container.registrator_id = container.api->text();
    }
    return picture.report().clusters.at(0);
}

TEST(PartialView, MemberOfPatronisFileDoesNotShowTheCluster) {
    Picture picture;
    picture.answers("pg2", idle_replica());
    picture.observations[0].answer->dcs_last_seen = 1795446189 - 45;
    picture.discovery.source = "consul";
    picture.discovery.is_remembered = true;
    const ClusterStatus cluster = picture.only();
    EXPECT_EQ(cluster.verdict, Verdict::unknown);
    EXPECT_THAT(problem_kinds(cluster), Contains("leader_unseen"));
    EXPECT_TRUE(cluster.has_problem(problem_kind::store_unseen));
    EXPECT_THAT(cluster.succession, HasSubstr("the next leader is unknown"));
}

TEST(PartialView, MemberUrlsAreNoListOfAllMembers) {
    EXPECT_EQ(two_replicas("api", true).only().verdict, Verdict::unknown);
    const ClusterStatus cluster = two_replicas("api", false).only();
    EXPECT_EQ(cluster.verdict, Verdict::unknown);
    EXPECT_FALSE(row(cluster, "a").takes_over) << "no failover is announced";
}

TEST(PartialView, RememberedMembersAreAWholeView) {
    for (const char* source : {"api", "etcd3"}) {
        EXPECT_EQ(as_published(two_replicas(source, true)).only().verdict, Verdict::no_leader)
            << source;
    }
}

TEST(PartialView, ListAndRegistratorAreAWholeView) {
    EXPECT_EQ(two_replicas("members", false).only().verdict, Verdict::no_leader);
    EXPECT_EQ(two_replicas("registrator", false).only().verdict, Verdict::no_leader);
    EXPECT_EQ(two_replicas("registrator", true).only().verdict, Verdict::no_leader);
}

TEST(PartialView, ListLacksTheUpstreamIfAllMembersAreStreaming) {
    Picture picture = two_replicas("members", false);
    picture.observations[0].answer->replication_state = "streaming";
    EXPECT_EQ(picture.only().verdict, Verdict::no_leader) << "b can be a demoted primary";
    picture.observations[1].answer->replication_state = "streaming";
    EXPECT_EQ(picture.only().verdict, Verdict::unknown);
}

TEST(PartialView, UnreachableContainerOfAnUnknownClusterMayBeThePrimary) {
    const ClusterStatus cluster = beside_container(ErrorKind::timeout);
    EXPECT_EQ(cluster.verdict, Verdict::unknown);
    EXPECT_THAT(cluster.problems.back().message, HasSubstr("c3 may belong to this cluster"));
}

TEST(PartialView, StoppedContainerOfAnUnknownClusterIsNoPrimary) {
    EXPECT_EQ(beside_container(ErrorKind::connect_refused).verdict, Verdict::no_leader);
}

TEST(PartialView, FreeLockIsEnoughUnlessTheClusterIsPaused) {
    auto overview = overview_of({published("a", Role::replica), published("b", Role::replica),
                                 published("unlisted", Role::replica)});
    EXPECT_EQ(two_replicas("members", false).overview(0, overview).only().verdict,
              Verdict::no_leader);
    overview.paused = true;
    EXPECT_EQ(two_replicas("members", false).overview(0, overview).only().verdict,
              Verdict::unknown);
}

}  // namespace
}  // namespace patroni::testing
