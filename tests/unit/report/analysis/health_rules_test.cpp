#include "report/analysis/health_rules.hpp"

#include "unit/report/picture.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr std::uint64_t k_mb = 1048576;
constexpr std::uint64_t k_position = 1000 * k_mb;

struct Case {
    const char* what;
    std::function<void(MemberStatus&)> change;
    std::vector<std::string> reasons;
};

class ReasonsOf : public ::testing::TestWithParam<Case> {};

TEST_P(ReasonsOf, ReplicaWithPrimary) {
    auto status = replica_at(k_position, k_position, 3);
    GetParam().change(status);
    Picture picture;
    picture.answers("p", primary_at(k_position, 3)).answers("r", status);
    const auto cluster = picture.only();
    const auto member = row(cluster, "r");
    EXPECT_EQ(member.reasons, GetParam().reasons);
    EXPECT_EQ(member.healthy, GetParam().reasons.empty());
    std::vector<std::string> told;
    for (const auto& problem : cluster.problems) {
        if (problem.kind == "no_candidate") {
            continue;  // A problem of the cluster: there is no other candidate.
        }
        EXPECT_EQ(problem.member, "r");
        EXPECT_FALSE(problem.message.empty());
        told.push_back(problem.kind);
    }
    EXPECT_EQ(told, GetParam().reasons) << "each reason is told once";
    EXPECT_TRUE(row(cluster, "p").healthy);
}

const Case k_cases[] = {
    {"well", [](MemberStatus&) {}, {}},
    {"stopped", [](MemberStatus& s) { s.state = "stopped"; }, {"not_running"}},
    {"starting", [](MemberStatus& s) { s.state = "starting"; }, {"not_running"}},
    {"restart_failed",
     [](MemberStatus& s) { s.state = "restart failed (restarting)"; },
     {"not_running"}},
    {"state_missing", [](MemberStatus& s) { s.state.clear(); }, {"not_running"}},
    {"demoted",
     [](MemberStatus& s) {
         s.role = Role::demoted;
         s.state = "stopped";
     },
     {"not_running", "demoted"}},
    {"uninitialized",
     [](MemberStatus& s) {
         s.role = Role::uninitialized;
         s.state = "creating replica";
     },
     {"uninitialized"}},
    {"a_stopped_090_says_no_role",
     [](MemberStatus& s) {
         s = of_version(MemberStatus{}, "0.90");
         s.scope = "demo";
         s.system_identifier = "1";
         s.state = "stopped";
     },
     {"not_running"}},
    {"other_timeline", [](MemberStatus& s) { s.timeline = 2; }, {"other_timeline"}},
    {"archive_recovery",
     [](MemberStatus& s) { s.replication_state = "in archive recovery"; },
     {"not_streaming"}},
    {"no_streaming", [](MemberStatus& s) { s.replication_state.reset(); }, {"not_streaming"}},
    {"nostream_tag",
     [](MemberStatus& s) {
         s.replication_state = "in archive recovery";
         s.tags = Value::object({{"nostream", true}});
     },
     {}},
    {"lag_at_the_limit",
     [](MemberStatus& s) { s.received_location = s.replayed_location = Lsn(k_position - k_mb); },
     {}},
    {"lag_over_the_limit",
     [](MemberStatus& s) {
         s.received_location = s.replayed_location = Lsn(k_position - k_mb - 1);
     },
     {"lagging"}},
    {"replay_at_the_limit",
     [](MemberStatus& s) { s.replayed_location = Lsn(k_position - 16 * k_mb); },
     {}},
    {"replay_over_the_limit",
     [](MemberStatus& s) { s.replayed_location = Lsn(k_position - 16 * k_mb - 1); },
     {"replay_lag"}},
    {"not_received_is_not_replay_lag",
     [](MemberStatus& s) {
         s.received_location = s.replayed_location = Lsn(k_position - 100 * k_mb);
     },
     {"lagging"}},
    {"both",
     [](MemberStatus& s) {
         s.received_location = Lsn(k_position - 100 * k_mb);
         s.replayed_location = Lsn(k_position - 200 * k_mb);
     },
     {"lagging", "replay_lag"}},
    {"replay_paused", [](MemberStatus& s) { s.replay_paused = true; }, {"replay_paused"}},
};

INSTANTIATE_TEST_SUITE_P(Table, ReasonsOf, ::testing::ValuesIn(k_cases),
                         [](const auto& test) { return std::string(test.param.what); });

TEST(HealthRules, UsesTheConfiguredLagLimit) {
    auto cluster = stored({published("p", Role::primary), published("r", Role::replica)}, "p");
    cluster.config = Value::object({{"maximum_lag_on_failover", 100}});
    Picture picture;
    picture.answers("p", primary_at(1000)).answers("r", replica_at(899, 899)).store(cluster);
    EXPECT_THAT(row(picture.only(), "r").reasons, ElementsAre("lagging"));
    picture.observations[1].answer = replica_at(900, 900);
    EXPECT_THAT(row(picture.only(), "r").reasons, ::testing::IsEmpty());
}

TEST(HealthRules, StandbysAreHealthyWithoutPrimary) {
    auto status = replica_at(5, 5);
    status.replication_state.reset();
    Picture picture;
    picture.answers("r", status);
    EXPECT_TRUE(row(picture.only(), "r").healthy);
}

TEST(HealthRules, UnreachableMemberHasItsPublishedState) {
    Picture picture;
    picture.answers("p", primary_at(5)).silent("r");
    picture.store(stored({published("p", Role::primary), published("r", Role::replica)}, "p"));
    const auto cluster = picture.only();
    EXPECT_THAT(row(cluster, "r").reasons, ElementsAre("no_answer"));
    ASSERT_EQ(cluster.problems.size(), 2U);
    EXPECT_EQ(cluster.problems[1].kind, "no_candidate");  // it was the only candidate
    EXPECT_THAT(cluster.problems[0].message,
                ::testing::AllOf(HasSubstr("no answer in the test"), HasSubstr("member key"),
                                 HasSubstr("replica"), HasSubstr("streaming")));
}

TEST(HealthRules, ReplicaOnNewerTimelineMayHaveLostCommits) {
    auto ahead = replica_at(5, 5);
    ahead.timeline = 9;
    Picture picture;
    picture.answers("p", primary_at(5)).answers("r", ahead);
    const auto cluster = picture.only();
    ASSERT_EQ(cluster.problems.front().kind, "other_timeline");
    EXPECT_THAT(cluster.problems.front().message, HasSubstr("Save its data before a reinit"));
}

TEST(HealthRules, RecommendsToStartTheLastLeader) {
    Picture picture;
    picture.silent("p").silent("r");
    picture.store(stored({published("p", Role::primary), published("r", Role::replica)}, "p"));
    bool found = false;
    for (const auto& problem : picture.only().problems) {
        found = found || problem.message.find("start Patroni on p first") != std::string::npos;
    }
    EXPECT_TRUE(found);
}

TEST(HealthRules, PublishedLagIsMarked) {
    Picture picture;
    picture.answers("r", replica_at(5, 5)).silent("p");
    auto record = published("r", Role::replica, 5 * k_mb);
    picture.overview(0, overview_of({published("p", Role::primary), record}));
    const auto cluster = picture.only();
    EXPECT_THAT(row(cluster, "r").reasons, ElementsAre("lagging"));
    bool found = false;
    for (const auto& problem : cluster.problems) {
        found = found || problem.message.find("(last published value)") != std::string::npos;
    }
    EXPECT_TRUE(found);
}

// Neither Patroni before 3.0.4 nor PostgreSQL 9.5 tells the state of the replication.
TEST(ReplicaWithoutReplicationState, StreamsIfItsUpstreamListsIt) {
    auto of_old_postgres = replica_at(k_position, k_position);
    of_old_postgres.server_version = 90524;
    for (auto status : {of_version(replica_at(k_position, k_position), "3.0.3"), of_old_postgres}) {
        status.replication_state.reset();
        Picture picture;
        picture.answers("p", primary_at(k_position)).answers("r", status);
        auto& connections = picture.observations[0].answer->replication;
        connections = {{"backup", "replicator", "10.0.0.9", "streaming", "async", 0}};
        EXPECT_TRUE(row(picture.only(), "r").has_reason("not_streaming"));
        connections.push_back({"r", "replicator", "10.0.0.2", "streaming", "async", 0});
        EXPECT_TRUE(row(picture.only(), "r").healthy);
    }
}

TEST(ReplicaWithoutReplicationState, MayStreamFromAMemberThatDoesNotRespond) {
    auto status = of_version(replica_at(k_position, k_position), "3.0.3");
    status.replication_state.reset();
    status.tags = Value::object({{"replicatefrom", "silent"}});
    Picture picture;
    picture.answers("p", primary_at(k_position)).answers("r", status);
    picture.add({.name = "silent", .scope = "demo", .api = {}, .postgres = {}, .registrator = {}},
                Error{.kind = ErrorKind::timeout});
    EXPECT_TRUE(row(picture.only(), "r").healthy);
}

}  // namespace
}  // namespace patroni::testing
