#include "advice/cluster_state.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "unit/report/analysis/two_members.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing::cluster_problems {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

TEST(SyncProblems, MissingSynchronousStandby) {
    const char* plain = R"({"synchronous_mode": true})";
    const char* strict = R"({"synchronous_mode": "on", "synchronous_mode_strict": true})";
    EXPECT_THAT(problem_kinds(two_members(plain).only()), Contains("not_synchronous"));
    EXPECT_THAT(problem_kinds(two_members(strict).only()), Contains("writes_wait"));
    for (const char* confirms : {"sync", "quorum"}) {
        auto picture = two_members(strict, primary_with_standby("streaming", confirms));
        EXPECT_THAT(problem_kinds(picture.only()), Contains("not_synchronous"))
            << "somebody confirms whom Patroni would not let lead, such as pg_receivewal";
        cluster_in(picture).sync = SyncState{"p", {"R"}, {}};
        EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
    }
    EXPECT_THAT(problem_kinds(two_members(strict, primary_with_standby("catchup", "sync")).only()),
                Contains("writes_wait"));
    EXPECT_THAT(
        problem_kinds(two_members(plain, primary_with_standby("streaming", "async")).only()),
        Contains("not_synchronous"));
    EXPECT_THAT(problem_kinds(two_members("{}").only()), IsEmpty());
}

TEST(SyncProblems, FewerStandbysThanConfigured) {
    auto picture = two_members(R"({"synchronous_mode": true, "synchronous_node_count": 2})",
                               primary_with_standby("streaming", "sync"));
    cluster_in(picture).sync = SyncState{"p", {"r"}, {}};
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("few_standbys"));
    EXPECT_EQ(picture.only().verdict, Verdict::degraded);
}

TEST(SyncProblems, CommitsWaitForEachOfTwoChosenStandbys) {
    const auto may_block_commits = [](const char* config) {
        auto picture = two_members(config, primary_with_standby("streaming", "sync"));
        cluster_in(picture).sync = SyncState{"p", {"r", "lost"}, {}};
        return picture.only().sync->may_block_commits;
    };
    EXPECT_TRUE(may_block_commits(R"({"synchronous_mode": true, "synchronous_node_count": 2})"));
    EXPECT_TRUE(
        may_block_commits(R"({"synchronous_mode": "quorum", "synchronous_node_count": 2})"));
    EXPECT_FALSE(may_block_commits(R"({"synchronous_mode": "quorum"})"));
}

/// In strict mode Patroni sets synchronous_standby_names to '*' until it has chosen a standby.
TEST(SyncProblems, GetClusterShowsWhetherPatroniHasChosenTheStandby) {
    const auto problems = [](Role published_role) {
        auto overview =
            overview_of({published("p", Role::primary), published("r", published_role, 0)});
        overview.config =
            codec::parse_json(R"({"synchronous_mode": true, "synchronous_mode_strict": true})")
                .value();
        Picture picture;
        picture.answers("p", primary_with_standby("streaming", "sync"))
            .answers("r", replica_at(1000, 1000))
            .overview(0, overview);
        return problem_kinds(picture.only());
    };
    EXPECT_THAT(problems(Role::replica), Contains("not_synchronous"));
    EXPECT_THAT(problems(Role::sync_standby), Not(Contains("not_synchronous")));
}

TEST(SyncProblems, CommitsWaitForAChosenStandbyThatIsNotConnected) {
    auto picture = two_members(R"({"synchronous_mode": true})");
    cluster_in(picture).sync = SyncState{"p", {}, {}};
    EXPECT_FALSE(picture.only().sync->may_block_commits);
    cluster_in(picture).sync = SyncState{"p", {"r"}, {}};
    EXPECT_TRUE(picture.only().sync->may_block_commits);
    EXPECT_THAT(message_of(picture.only(), "not_synchronous"), HasSubstr("r is not connected"));
}

// The primary still lists the connection from before a reboot.
TEST(SyncProblems, WritesAreUnknownWhileTheListedStandbyIsNotRunning) {
    for (const char* state : {"starting", "stopped"}) {
        MemberStatus standby = replica_at(std::nullopt, std::nullopt);
        standby.state = state;
        standby.replication_state.reset();
        auto picture = two_members(R"({"synchronous_mode": true})",
                                   primary_with_standby("streaming", "sync"), standby);
        cluster_in(picture).sync = SyncState{"p", {"r"}, {}};
        EXPECT_TRUE(picture.only().sync->may_block_commits) << state;
    }
}

// The primary keeps listing a dead standby until wal_sender_timeout.
TEST(SyncProblems, AListedStandbyWithoutASignOfLifeIsCritical) {
    auto picture = two_members(R"({"synchronous_mode": true, "synchronous_mode_strict": true})",
                               primary_with_standby("streaming", "sync"));
    cluster_in(picture).sync = SyncState{"p", {"r"}, {}};
    observe::Observation& standby = picture.observations.back();
    standby.answer = Error{.kind = ErrorKind::timeout, .message = "no response"};
    EXPECT_FALSE(picture.only().has_problem("standby_unseen")) << "only this host may be cut off";
    EXPECT_TRUE(advice::has_writable_primary(picture.only()));
    standby.notes.is_postgres_hung = true;
    EXPECT_TRUE(picture.only().has_problem("standby_unseen"));
    EXPECT_FALSE(advice::has_writable_primary(picture.only()));

    standby.notes.is_postgres_hung = false;
    picture.discovery.members.back().seen_at = WallTime();
    cluster_in(picture).members.pop_back();
    picture.discovery.members.back().postgres.reset();
    EXPECT_FALSE(picture.only().has_problem("standby_unseen")) << "its port was not checked";
    picture.discovery.members.back().postgres = HostPort{"r", 5432};
    EXPECT_TRUE(picture.only().has_problem("standby_unseen"));
    standby.postgres_listens = true;
    EXPECT_FALSE(picture.only().has_problem("standby_unseen")) << "only its Patroni has stopped";
}

TEST(SyncProblems, WritesAreUnknownWithoutTheDcsAndWithoutAConnectedStandby) {
    const auto may_block_commits = [](const char* config, const MemberStatus& primary) {
        Picture picture;
        picture.answers("p", primary).answers("r", replica_at(1000, 1000));
        picture.discovery.is_remembered = true;
        picture.discovery.configs["demo"] = codec::parse_json(config).value();
        const auto sync = picture.only().sync;
        return sync && sync->may_block_commits;
    };
    const char* synchronous = R"({"synchronous_mode": true})";
    EXPECT_TRUE(may_block_commits(synchronous, primary_with_standby("streaming", "async")));
    EXPECT_FALSE(may_block_commits(synchronous, primary_with_standby("streaming", "sync")));
    EXPECT_FALSE(may_block_commits("{}", primary_with_standby("streaming", "async")));
}

TEST(SyncProblems, CommitsWaitForAStalledStandbyThatTheDcsDoesNotNameYet) {
    auto picture =
        two_members(R"({"synchronous_mode": true})", primary_with_standby("streaming", "sync"));
    EXPECT_THAT(problem_kinds(picture.only()), Not(Contains("writes_wait r")));
    picture.observations.back().notes.is_stalled = true;
    EXPECT_THAT(problem_kinds(picture.only()), Contains("writes_wait r"));
    cluster_in(picture).sync = SyncState{"p", {}, {}};
    EXPECT_THAT(problem_kinds(picture.only()), Contains("writes_wait r"));
}

TEST(SyncProblems, WritesAreUnknownIfAStandbyThatTheDcsDoesNotNameYetIsSilent) {
    auto picture =
        two_members(R"({"synchronous_mode": true})", primary_with_standby("streaming", "sync"));
    EXPECT_FALSE(picture.only().sync.has_value());
    picture.observations.back().answer = Error{.kind = ErrorKind::timeout};
    EXPECT_TRUE(picture.only().sync.value().may_block_commits);
    cluster_in(picture).sync = SyncState{"p", {}, {}};
    EXPECT_TRUE(picture.only().sync.value().may_block_commits);
    EXPECT_THAT(message_of(picture.only(), "not_synchronous"),
                HasSubstr("r is not known to receive"));
}

TEST(SyncProblems, OneUnnamedStandbyOfAQuorumIsEnough) {
    auto primary = primary_with_standby("streaming", "quorum");
    primary.replication.push_back({"silent", "replicator", "127.0.0.3", "streaming", "quorum", 1});
    auto picture =
        two_members(R"({"synchronous_mode":"quorum","synchronous_mode_strict":true})", primary);
    cluster_in(picture).members.push_back(published("silent", Role::replica, 0));
    picture.answers("silent", replica_at(1000, 1000));
    picture.observations[2].answer = Error{.kind = ErrorKind::timeout};
    EXPECT_FALSE(picture.only().sync.has_value());

    picture.observations[1].answer = Error{.kind = ErrorKind::timeout};
    const SyncSummary sync = picture.only().sync.value();
    EXPECT_TRUE(sync.may_block_commits);
    EXPECT_TRUE(sync.quorum_mode);
    EXPECT_TRUE(sync.strict);
}

TEST(SyncProblems, ANewPrimaryWaitsForTheFormerQuorum) {
    const auto after_promotion = [](const char* mode) {
        auto picture = two_members(mode);
        cluster_in(picture).quorum_mode =
            cluster_settings::is_quorum_mode(cluster_in(picture).config);
        cluster_in(picture).sync = SyncState{"r", {"p"}, {}};
        return picture.only();
    };
    EXPECT_FALSE(after_promotion(R"({"synchronous_mode": true})").sync->may_block_commits);
    const auto quorum = after_promotion(R"({"synchronous_mode": "quorum"})");
    EXPECT_TRUE(quorum.sync->may_block_commits);
    EXPECT_THAT(message_of(quorum, "not_synchronous"), HasSubstr("r is not connected"));
}

TEST(SyncProblems, SingleNode) {
    auto cluster = stored({published("p", Role::primary)}, "p");
    cluster.config = codec::parse_json(R"({"synchronous_mode": true})").value();
    Picture picture;
    picture.answers("p", primary_at(5)).store(cluster);
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
    cluster_in(picture).config.set("synchronous_mode_strict", true);
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("writes_wait"));
}

TEST(SyncProblems, ReplicasWithoutMemberKeys) {
    auto cluster = stored({published("p", Role::primary)}, "p");
    cluster.config = codec::parse_json(R"({"synchronous_mode": true})").value();
    cluster.gone = {{.name = "r", .named_by = "/service/demo/status", .api = {}, .postgres = {}}};
    Picture picture;
    picture.answers("p", primary_at(5)).store(cluster);
    EXPECT_THAT(problem_kinds(picture.only()), Contains("not_synchronous"));
}

TEST(SyncProblems, StandbyOfAnotherCluster) {
    auto picture =
        two_members(R"({"synchronous_mode": true})", primary_with_standby("streaming", "sync"));
    cluster_in(picture).sync = SyncState{"p", {"r"}, {}};
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
    picture.observations[1]
        .answer->replication_state.reset();  // The standby "r" is another server.
    EXPECT_THAT(problem_kinds(picture.only()), Contains("not_synchronous"));
}

TEST(SyncProblems, StandbyCluster) {
    auto leader = primary_at(1000);
    leader.role = Role::standby_leader;
    leader.replication_state = "streaming";
    const auto cluster =
        two_members(R"({"synchronous_mode": true, "standby_cluster": {"host": "h"}})", leader)
            .only();
    EXPECT_EQ(cluster.standby_leader, "p");
    EXPECT_THAT(problem_kinds(cluster), IsEmpty());
}

}  // namespace
}  // namespace patroni::testing::cluster_problems
