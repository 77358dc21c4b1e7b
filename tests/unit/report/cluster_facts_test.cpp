#include "base/text.hpp"
#include "observe/member_notes.hpp"
#include "unit/report/picture.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace patroni::testing {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

TEST(GoneMembers, MemberHasTheKeyThatNamesIt) {
    auto cluster = stored({published("p", Role::primary)}, "p");
    cluster.gone = {{"old", "/service/demo/failsafe", Origin{false, {"10.0.0.9", 8008}}, {}},
                    {"slot", "/service/demo/status", std::nullopt, {}}};
    Picture picture;
    picture.answers("p", primary_at(5)).store(cluster);
    const auto status = picture.only();
    EXPECT_THAT(row_names(status), ElementsAre("old", "p", "slot"));
    const auto old = row(status, "old");
    EXPECT_EQ(old.role, Role::gone);
    EXPECT_EQ(old.named_by, "/service/demo/failsafe");
    EXPECT_EQ(old.discovered.api, (Origin{false, {"10.0.0.9", 8008}}));
    EXPECT_FALSE(old.healthy);
    EXPECT_THAT(old.reasons, ElementsAre("gone"));
    EXPECT_EQ(old.error, std::nullopt) << "it was not queried";
    EXPECT_EQ(row(status, "slot").discovered.api, std::nullopt);
    EXPECT_EQ(status.verdict, Verdict::degraded);
    EXPECT_THAT(problem_kinds(status), ElementsAre("gone old", "gone slot", "no_candidate"));
}

TEST(Initialize, KeyOfAnEarlierClusterBlocksAllMembers) {
    const auto empty = [](const char* state) {
        MemberStatus status = replica_at(std::nullopt, std::nullopt);
        status.role = Role::uninitialized;
        status.state = state;
        status.system_identifier.reset();
        return status;
    };
    const auto told = [&](const char* state, std::optional<std::string> initialize) {
        auto cluster = stored({}, std::nullopt);
        cluster.initialize = std::move(initialize);
        Picture picture;
        picture.answers("pg1", empty("stopped")).answers("pg2", empty(state)).store(cluster);
        return joined(picture.only().problems, "; ", &ClusterProblem::message);
    };
    const auto is_named = ::testing::HasSubstr("patctl remove");
    EXPECT_THAT(told("stopped", "7123456789"), is_named);
    EXPECT_THAT(told("initdb failed", ""), is_named) << "a bootstrap that was interrupted";
    EXPECT_THAT(told("initializing new cluster", ""), ::testing::Not(is_named));
    EXPECT_THAT(told("stopped", std::nullopt), ::testing::Not(is_named));
}

TEST(StatusReport, MemberWithoutAddressIsReported) {
    Picture picture;
    picture.answers("p", primary_at(5));
    RosterEntry nowhere;
    nowhere.name = "n";
    Error error;
    error.kind = ErrorKind::config;
    picture.add(nowhere, error);
    picture.discovery.members.back().api.reset();
    EXPECT_THAT(row(picture.only(), "n").reasons, ElementsAre("no_address"));
}

TEST(StatusReport, UnlistedMemberIsAProblem) {
    Picture picture;
    picture.answers("p", primary_at(5));
    picture.overview(
        0, overview_of({published("p", Role::primary), published("r", Role::replica, 0)}));
    const auto cluster = picture.only();
    EXPECT_THAT(problem_kinds(cluster), ElementsAre("unlisted_member r"));
    EXPECT_EQ(cluster.verdict, Verdict::degraded);
}

TEST(StatusReport, AnUnresponsiveAddressMayBeTheLeader) {
    Picture picture;
    picture.answers("r", replica_at(5, 5));
    picture.overview(
        0, overview_of({published("p", Role::primary), published("r", Role::replica, 0)}));
    const auto has_message = [](const char* text) {
        return ::testing::Contains(
            ::testing::Field(&ClusterProblem::message, ::testing::HasSubstr(text)));
    };
    EXPECT_THAT(picture.only().problems, has_message("was not queried"));
    picture.silent("");  // A proxy, for example: no member publishes this address.
    EXPECT_THAT(picture.only().problems, has_message("did not respond"));
}

TEST(StatusReport, PostgresAddressOfDiscoveryTakesPrecedence) {
    auto record = published("p", Role::primary);
    record.postgres = HostPort{"172.17.0.2", 5432};  // Of the container.
    Picture picture;
    picture.answers("p", primary_at(5)).overview(0, overview_of({record}));
    EXPECT_EQ(row(picture.only(), "p").postgres, record.postgres);
    picture.discovery.members[0].postgres = HostPort{"10.0.0.1", 32768};
    EXPECT_EQ(row(picture.only(), "p").postgres, (HostPort{"10.0.0.1", 32768}));
}

TEST(ClusterFacts, UnreadableClusterIsAProblem) {
    Error error;
    error.kind = ErrorKind::reset;
    error.message = "closed without a byte";
    Picture picture;
    picture.answers("p", primary_at(5)).overview(0, error);
    const auto cluster = picture.only();
    EXPECT_THAT(problem_kinds(cluster), ElementsAre("cluster_unread p"));
    EXPECT_EQ(cluster.lock_source, FactSource::none);
}

TEST(ClusterFacts, UsesASecondClusterResponse) {
    Error error;
    error.kind = ErrorKind::reset;
    Picture picture;
    picture.answers("p", primary_at(5)).answers("r", replica_at(5, 5));
    picture.overview(0, error);
    picture.overview(
        1, overview_of({published("p", Role::primary), published("r", Role::replica, 0)}));
    EXPECT_EQ(picture.only().lock_holder, "p");
    EXPECT_THAT(problem_kinds(picture.only()), IsEmpty());
}

TEST(ClusterFacts, PausedIsKnownSince14) {
    Picture old;
    old.answers("p", of_version(primary_at(5), "1.3.6"));
    EXPECT_EQ(old.only().paused, std::nullopt) << "1.3 does not tell";

    Picture running;
    running.answers("p", of_version(primary_at(5), "1.4.0"));
    EXPECT_EQ(running.only().paused, false);

    auto status = primary_at(5);
    status.paused = true;
    Picture paused;
    paused.answers("p", status);
    EXPECT_EQ(paused.only().paused, true);
    EXPECT_EQ(paused.only().verdict, Verdict::ok) << "maintenance is no illness";
}

TEST(ClusterFacts, FailsafeIsKnownSince30) {
    Picture old;
    old.answers("p", of_version(primary_at(5), "2.1.7"));
    EXPECT_EQ(old.only().failsafe, std::nullopt);

    auto status = primary_at(5);
    status.failsafe_mode_is_active = true;
    Picture active;
    active.answers("p", status).answers("r", replica_at(5, 5));
    EXPECT_EQ(active.only().failsafe, true);
    EXPECT_EQ(active.only().verdict, Verdict::degraded);
    EXPECT_THAT(problem_kinds(active.only()), ElementsAre("failsafe"));
}

TEST(ClusterFacts, FailsafeModeEndsLaterOnAReplica) {
    auto replica = replica_at(5, 5);
    replica.failsafe_mode_is_active = true;
    Picture picture;
    picture.answers("p", primary_at(5)).answers("r", replica);
    EXPECT_EQ(picture.only().failsafe, false);
    EXPECT_TRUE(observe::notes_of(picture.only().member("r")).reports_failsafe);
}

TEST(ClusterFacts, FailsafeLeaderNeedsNoLock) {
    Picture picture;
    auto status = primary_at(5);
    status.failsafe_mode_is_active = true;
    Cluster unlocked = stored({published("p", Role::primary), published("r", Role::replica)}, "p");
    unlocked.leader.reset();
    picture.store(unlocked).answers("p", status).answers("r", replica_at(5, 5));
    EXPECT_THAT(problem_kinds(picture.only()), ElementsAre("failsafe"));

    Cluster led_by_another = unlocked;
    led_by_another.leader = "r";
    picture.store(led_by_another);
    EXPECT_THAT(problem_kinds(picture.only()), Contains("without_lock p"));
}

TEST(ClusterFacts, PendingSwitchoverIsAProblem) {
    auto overview = overview_of({published("p", Role::primary)});
    overview.scheduled_switchover = ScheduledSwitchover{"2026-11-23T16:08:12+00:00", "p", "r"};
    Picture picture;
    picture.answers("p", primary_at(5)).overview(0, overview);
    EXPECT_EQ(picture.only().scheduled_switchover, overview.scheduled_switchover);
    EXPECT_EQ(picture.only().verdict, Verdict::ok);
}

TEST(ClusterFacts, SynchronousStandbysFromTheDcsOrTheMembers) {
    auto sync = replica_at(5, 5);
    sync.sync_standby = true;
    Picture live;
    live.answers("p", primary_at(5)).answers("s", sync);
    auto summary = live.only().sync;
    ASSERT_TRUE(summary);
    EXPECT_FALSE(summary->quorum_mode);
    EXPECT_THAT(summary->standbys, ElementsAre("s"));
    EXPECT_EQ(summary->quorum, std::nullopt);

    auto cluster =
        stored({published("p", Role::primary), published("s", Role::quorum_standby)}, "p");
    cluster.quorum_mode = true;
    cluster.sync = SyncState{"p", {"s"}, 1};
    auto quorum = replica_at(5, 5);
    quorum.quorum_standby = true;
    Picture from_store;
    from_store.answers("p", primary_at(5)).answers("s", quorum).store(cluster);
    summary = from_store.only().sync;
    ASSERT_TRUE(summary);
    EXPECT_TRUE(summary->quorum_mode);
    EXPECT_EQ(summary->leader, "p");
    EXPECT_EQ(summary->quorum, 1);
}

TEST(ClusterFacts, NoSummaryWithoutSynchronousMembers) {
    Picture picture;
    picture.answers("p", primary_at(5)).answers("r", replica_at(5, 5));
    EXPECT_FALSE(picture.only().sync);
}

TEST(ClusterFacts, InvalidKeysAreProblems) {
    auto cluster = stored({published("p", Role::primary)}, "p");
    cluster.problems.push_back({"bad_value", "/service/demo/config", "no JSON"});
    Picture picture;
    picture.answers("p", primary_at(5)).store(cluster);
    ASSERT_EQ(picture.only().problems.size(), 1U);
    EXPECT_EQ(picture.only().problems[0].kind, "bad_value");
    EXPECT_THAT(picture.only().problems[0].message, ::testing::HasSubstr("/service/demo/config"));
}

/// Everything together, with the members in this order.
StatusReport mixed(const std::vector<int>& order) {
    auto other = primary_at(70);
    other.scope = "other";
    other.system_identifier = "2";
    auto creating = MemberStatus{};
    creating.scope = "demo";
    creating.state = "creating replica";
    creating.role = Role::uninitialized;
    Picture picture;
    for (const int which : order) {
        RosterEntry member;
        member.api = Origin{false, {"10.0.1." + std::to_string(which), 8008}};
        member.name = "m" + std::to_string(which);
        Error refused;
        refused.kind = ErrorKind::connect_refused;
        const Result<MemberStatus> answers[] = {
            primary_at(100, 3), replica_at(90, 80, 3),       replica_at(50, 50, 2),
            Error(refused),     Result<MemberStatus>(other), Result<MemberStatus>(creating)};
        picture.add(member, answers[static_cast<std::size_t>(which)]);
    }
    return picture.report();
}

TEST(StatusReport, DoesNotDependOnTheOrderOfMembers) {
    std::vector<int> order = {0, 1, 2, 3, 4, 5};
    const std::string expected = fingerprint(mixed(order));
    EXPECT_THAT(expected, ::testing::HasSubstr("\"m5\""));
    int permutations = 0;
    do {  // Only every eleventh, to be fast enough with sanitizers.
        if (++permutations % 11 == 0) {
            ASSERT_EQ(fingerprint(mixed(order)), expected) << ::testing::PrintToString(order);
        }
    } while (std::next_permutation(order.begin(), order.end()));
    EXPECT_EQ(permutations, 720);
}

}  // namespace
}  // namespace patroni::testing
