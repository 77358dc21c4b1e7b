// Who has become the primary and when, and which events belong to which change.
#include "unit/postmortem/written_logs.hpp"

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using ::testing::IsEmpty;

using Takeovers = WrittenLogs;

TEST_F(Takeovers, AreCompleteWhenAStandbyReportsTheNewTimeline) {
    leads("a", 0, 20);
    patroni("a", 25, "switchover: demoting myself");
    patroni("a", 27, "Local timeline=1 lsn=0/9000028");
    patroni("a", 28, "Lock owner: b; I am a");
    patroni("a", 29, "Local timeline=1 lsn=0/90000A0");
    patroni("a", 34, "Local timeline=2 lsn=0/90130A8");
    EXPECT_EQ(only_incident().writes_down, 14s);
}

TEST_F(Takeovers, AreNotThoseOfAPrimaryThatIsStillShuttingDown) {
    leads("a", 0, 20);
    postgres("a", 0, k_ready);
    patroni("a", 28, "demoting self because DCS is not accessible and I was a leader");
    postgres("a", 28.1, k_shutdown);
    follows("c", "a", 0, 20);
    postgres("c", 38, "new target timeline is 2");
    patroni("a", 42, "Lock owner: a; I am a");
    postgres("a", 70, "database system is shut down");
    EXPECT_NE(report().incidents.at(0).has_leader_changed, false);
}

TEST_F(Takeovers, DoNotFollowTheLateEndOfAnEarlierDemotion) {
    leads("a", 0, 20);
    patroni("a", 28, "demoting self because DCS is not accessible and I was a leader");
    postgres("a", 28.1, k_shutdown);
    follows("c", "a", 0, 20);
    postgres("c", 38, "new target timeline is 2");
    postgres("c", 72, "new target timeline is 3");
    patroni("a", 75, "demoted self because DCS is not accessible and I was a leader");
    patroni("a", 76, "Lock owner: b; I am a");
    EXPECT_EQ(report().incidents.at(1).old_leader, std::nullopt);
}

TEST_F(Takeovers, HaveNoOldLeaderAfterAnUnexplainedTimeline) {
    postgres("a", 0, k_ready);
    postgres("c", 2, "entering standby mode");
    postgres("c", 20, "new target timeline is 2");
    postgres("c", 80, "checkpoint starting: time");
    promote("c", 90);
    EXPECT_EQ(report().incidents.back().old_leader, std::nullopt);
}

TEST_F(Takeovers, GetNoRejoinFromTheTimelineOfTheNextOne) {
    follows("b", "a", 0, 20);
    patroni("b", 50, k_promoted);
    leads("b", 51, 71);
    postgres("a", 108, "new target timeline is 3");  // Its log begins after its rewind.
    patroni("a", 110, "Lock owner: c; I am a");
    patroni("b", 109, "Lock owner: c; I am b");
    EXPECT_EQ(report().incidents.at(0).wal_discarded, std::nullopt);
}

TEST_F(Takeovers, ThatNoLogShowsAreOneIncidentWithAllTheirRewinds) {
    patroni("a", 0, "pg_rewind exit code=0");
    follows("a", "c", 5, 20);
    patroni("b", 8, "pg_rewind exit code=0");
    follows("b", "c", 10, 20);
    EXPECT_THAT(only_incident().data, ::testing::HasSubstr("b has discarded"));
}

TEST_F(Takeovers, AreNotThoseOfTheLeaderOfALaterTimeline) {
    follows("c", "a", 0, 20);
    patroni("c", 25, "Lock owner: None; I am c");
    postgres("c", 40, "new target timeline is 2");
    postgres("c", 43, "new target timeline is 3");
    follows("c", "b", 46, 46);
    EXPECT_EQ(report().incidents.at(0).new_leader, std::nullopt);
}

TEST_F(Takeovers, EndTheLossOfTheDcsAsACause) {
    postgres("a", 0, k_ready);
    for (const int second : {41, 49}) {
        lines_["a/patroni.log"].emplace(second,
                                        stamp(second) + " UTC ERROR: Error communicating with DCS");
    }
    postgres("a", 41.2, k_shutdown);
    postgres("a", 57, "received promote request");
    postgres("a", 57.1, k_ready);
    postgres("a", 58, k_shutdown);
    EXPECT_EQ(report().incidents.at(1).cause, "unknown");
}

TEST_F(Takeovers, EndTheStandbyClusterAsACause) {
    beat("a", 0, 20, "the standby leader with the lock");
    promote("a", 23);
    postgres("a", 28, k_shutdown);
    EXPECT_EQ(report().incidents.at(1).cause, "unknown");
}

TEST_F(Takeovers, NeedMoreThanTheOwnLockInAnOldView) {
    leads("a", 0, 60);
    patroni("b", 18, "Lock owner: b; I am b");
    patroni("b", 25, "Lock owner: b; I am b");
    follows("b", "a", 30, 60);
    EXPECT_THAT(report().incidents, IsEmpty());
}

TEST_F(Takeovers, DoNotEndAFailureAfterWhichTheLeaderMayHaveRunAgain) {
    leads("a", 0, 20);
    patroni("a", 31, k_not_running);
    follows("b", "a", 0, 50);
    postgres("b", 32, "started streaming WAL from primary at 0/5000000 on timeline 1");
    postgres("b", 58, "could not send end-of-streaming message to primary: no COPY in progress");
    promote("b", 59);
    const Incident incident = report().incidents.at(0);
    EXPECT_EQ(incident.new_leader, std::nullopt);
    EXPECT_NE(incident.cause, "patroni_stopped");
}

TEST_F(Takeovers, AfterACrashAreNotDueToTheDcs) {
    follows("b", "a", 0, 10);
    postgres("a", 0, k_ready);
    patroni("b", 23, "Error communicating with DCS");
    postgres("a", 31, "database system was interrupted; last known up at 2030-01-31 03:00:01 UTC");
    postgres("a", 31, "database system was not properly shut down; automatic recovery in progress");
    postgres("a", 31.1, k_ready);
    EXPECT_EQ(only_incident().cause, "unknown");
}

TEST_F(Takeovers, AreNoCopyIfTheyFollowTheRewind) {
    patroni("a", 0, "pg_rewind exit code=0");
    follows("a", "b", 5, 25);
    postgres("a", 60, "received promote request");
    postgres("a", 60.1, k_ready);
    postgres("a", 110, "database system was interrupted; last known up at 2030-01-31 03:01:01 UTC");
    postgres("a", 110,
             "database system was not properly shut down; automatic recovery in progress");
    postgres("a", 110.1, k_ready);
    EXPECT_THAT(report().notes, IsEmpty());
}

TEST_F(Takeovers, AreOverWhenTheNewLeaderDemotesItself) {
    leads("a", 0, 20);
    patroni("a", 28, "demoting self because DCS is not accessible and I was a leader");
    patroni("a", 44, k_promoted);
    patroni("a", 46.5, "Demoting self (graceful)");
    postgres("a", 50, "new target timeline is 3");
    EXPECT_EQ(report().incidents.size(), 2U);
}

TEST_F(Takeovers, AreNoOutageOfAMemberThatIsSeenWithTheLockJustBefore) {
    follows("c", "a", 0, 20);
    patroni("c", 25, "Lock owner: None; I am c");
    postgres("c", 40, "new target timeline is 2");
    patroni("c", 60, "Lock owner: b; I am c");
    patroni("b", 60.1, k_promoted);
    EXPECT_EQ(report().incidents.back().old_leader, std::nullopt);
}

TEST_F(Takeovers, AreShownByAStandbyThatHasCaughtUpSinceItsStart) {
    postgres("a", 0, k_ready);
    postgres("c", 2, "entering standby mode");
    postgres("c", 3, "started streaming WAL from primary at 0/5000000 on timeline 1");
    postgres("c", 70, "new target timeline is 2");
    EXPECT_EQ(report().incidents.size(), 1U);
}

TEST_F(Takeovers, AreMissingIfAClusterWithoutALeaderIsDemoted) {
    patroni("b", 0, "Lock owner: None; I am b");
    patroni("a", 1, "Demoting self (demote-cluster)");
    beat("a", 5, 5, "the standby leader with the lock");
    EXPECT_EQ(only_incident().old_leader, "a");
}

TEST_F(Takeovers, IncludeTheStreamsFromTheNewPrimary) {
    leads("a", 0, 20);
    follows("c", "a", 0, 20);
    postgres("c", 55.1, "started streaming WAL from primary at 0/5000000 on timeline 1");
    promote("b", 55.2);
    EXPECT_EQ(only_incident().has_leader_changed, true);
}

TEST_F(Takeovers, AreNotDatedByTheLateReportOfAStalledLeader) {
    leads("a", 0, 20);
    postgres("a", 0, k_ready);
    follows("b", "a", 0, 40);
    patroni("b", 45, "Local timeline=1 lsn=0/9000028");
    patroni("b", 50, k_promoted);
    patroni("a", 65, "Lock owner: b; I am a");
    patroni("a", 65.1, "Demoting self (immediate-nolock)");
    postgres("a", 65.2, "received immediate shutdown request");
    patroni("a", 70, "primary_timeline=2");
    EXPECT_EQ(only_incident().two_primaries, 15'200ms);
}

TEST_F(Takeovers, AreNotShownByASlowStandbyThatKeepsItsLeader) {
    follows("c", "a", 0, 200);
    postgres("c", 2, "entering standby mode");
    postgres("c", 3, "started streaming WAL from primary at 0/5000000 on timeline 1");
    postgres("c", 70, "new target timeline is 2");
    EXPECT_THAT(report().incidents, IsEmpty());
}

TEST_F(Takeovers, AfterAnImmediateDemotionCanBeDueToTheDcs) {
    leads("a", 0, 30);
    follows("b", "a", 0, 30);
    patroni("b", 38, "Error communicating with DCS");
    patroni("a", 40, "failed to update leader lock");
    patroni("a", 40.1, "Demoting self (immediate-nolock)");
    patroni("b", 65, k_promoted);
    patroni("a", 68, "doing crash recovery in a single user mode");
    EXPECT_EQ(only_incident().cause, "dcs_down");
}

TEST_F(Takeovers, GetNoRewindThatFollowsTheNextLeader) {
    leads("a", 0, 20);
    patroni("a", 25, "switchover: demoting myself");
    follows("a", "b", 30, 300);
    patroni("a", 305, "Lock owner: c; I am a");
    patroni("a", 308, "pg_rewind exit code=0");
    EXPECT_EQ(report().incidents.at(0).wal_discarded, std::nullopt);
}

TEST_F(Takeovers, GetNoTimeoutOfALaterStop) {
    leads("a", 0, 20);
    systemd("a", 25, "Stopping patroni.service - Patroni...");
    postgres("a", 25.2, k_shutdown);
    promote("b", 27);
    systemd("a", 40, "Started patroni.service - Patroni.");
    follows("a", "b", 45, 85);
    systemd("a", 120, "patroni.service: State 'stop-sigterm' timed out. Killing.");
    EXPECT_THAT(only_incident().explanation, ::testing::Not(::testing::HasSubstr("timeout")));
}

TEST_F(Takeovers, AreNotByTheStandbyThatFollowsTheTimeline) {
    leads("a", 0, 20);
    patroni("a", 25, "switchover: demoting myself");
    postgres("c", 0, "entering standby mode");
    postgres("c", 27, "new target timeline is 2");
    promote("c", 33);
    leads("c", 34, 64);
    EXPECT_EQ(report().incidents.at(0).new_leader, std::nullopt);
}

TEST_F(Takeovers, AreNotThoseThatPrePromoteCancels) {
    follows("b", "a", 0, 40);
    patroni("b", 49.9, "Lock owner: None; I am b");
    patroni("b", 50, k_promoted);
    patroni("b", 53.1, "Lock owner: b; I am b");
    patroni("b", 53.2,
            "Releasing the leader key voluntarily because the pre-promote script failed");
    patroni("b", 63, "following a different leader because i am not the healthiest node");
    EXPECT_FALSE(only_incident().has_ended);
}

TEST_F(Takeovers, AreNotStrayIfTheLogOfTheLeaderBeginsLater) {
    follows("c", "a", 0, 20);
    postgres("b", 26, "received promote request");
    postgres("b", 26.2, k_ready);
    postgres("b", 33, k_shutdown);
    leads("a", 46, 66);
    follows("b", "a", 46, 66);
    EXPECT_NE(report().incidents.at(0).cause, "promoted_without_patroni");
}

TEST_F(Takeovers, AreNotAnOldViewWhileTheLeaderGoesOn) {
    leads("a", 0, 20);
    patroni("a", 28, "demoted self because DCS is not accessible and I was a leader");
    patroni("b", 50, k_promoted);
    leads("b", 51, 101);
    follows("c", "b", 52, 62);
    follows("c", "a", 72, 72);
    follows("c", "b", 82, 102);
    EXPECT_EQ(only_incident().new_leader, "b");
}

TEST_F(Takeovers, InACopiedLogAreNotConfirmedByAnOldViewOfTheLock) {
    leads("a", 0, 20);
    patroni("a", 28, "demoting self because DCS is not accessible and I was a leader");
    follows("b", "a", 0, 20);
    promote("b", 35);
    leads("b", 36, 96);
    patroni("a", 50, "Lock owner: a; I am a");
    patroni("a", 84, "pg_rewind exit code=0");
    lines_["a/postgresql.log"] = lines_["b/postgresql.log"];
    postgres("a", 86, "entering standby mode");
    EXPECT_EQ(only_incident().new_leader, "b");
}

TEST_F(Takeovers, EndADemotionOfTheClusterAtTheBeginningOfTheLogs) {
    beat("b", 0, 0, "a secondary, and following a standby leader (a)");
    patroni("a", 3, "Demoting self (demote-cluster)");
    postgres("a", 3.1, k_shutdown);
    beat("a", 10, 50, "the standby leader with the lock");
    promote("a", 55);
    leads("a", 60, 200);
    patroni("a", 200, "Lock owner: a; I am a");
    const Incident incident = only_incident();
    EXPECT_TRUE(incident.has_ended);
    EXPECT_EQ(incident.writes_down, 52'100ms);
}

TEST_F(Takeovers, AreNotTakenFromTheBaseBackupOfANewStandbyCluster) {
    postgres("b", 0, k_ready);  // A record of the other site.
    patroni("a", 3, "waiting for standby_leader to bootstrap");
    beat("a", 13, 13, "the standby leader with the lock");
    EXPECT_THAT(report().incidents, IsEmpty());
    patroni("a", 2, "Lock owner: None; I am a");
    EXPECT_THAT(report().incidents, IsEmpty());
}

TEST_F(Takeovers, MoveNoClockThatAgreesWithAnotherStandby) {
    postgres("b", 10, "database system is shut down");
    postgres("a", 16, "replication terminated by primary server");
    postgres("a", 16, "could not send end-of-streaming message to primary: no COPY in progress");
    patroni("b", 100, "Reloading PostgreSQL configuration.");
    patroni("a", 106, "Reloading PostgreSQL configuration.");
    ASSERT_THAT(report().notes, ::testing::SizeIs(1)) << "these two look like a wrong clock";
    for (const char* standby : {"a", "b"}) {
        postgres(standby, 200,
                 "could not send end-of-streaming message to primary: no COPY in progress");
    }
    EXPECT_THAT(report().notes, IsEmpty());
}

}  // namespace
}  // namespace patroni::postmortem
