// The chain of leaders. tests/recorded/postmortem changes whole recordings at random.
#include "unit/postmortem/written_logs.hpp"

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

using Chain = WrittenLogs;

TEST_F(Chain, EventsAreNotJoinedAcrossAGap) {
    leads("a", 0, 20);
    postgres("a", 25, k_shutdown);
    promote("c", 4000);
    const auto incidents = report().incidents;
    ASSERT_EQ(incidents.size(), 2U);
    EXPECT_EQ(incidents[0].new_leader, std::nullopt);
    EXPECT_EQ(incidents[0].writes_down, std::nullopt);
    EXPECT_EQ(incidents[1].old_leader, std::nullopt);
    EXPECT_EQ(incidents[1].new_leader, "c");
}

TEST_F(Chain, ConsecutiveTimelinesCloseAGap) {
    leads("a", 0, 20);
    postgres("a", 25, k_shutdown);
    promote("c", 4000);
    postgres("c", 4000.15, "selected new timeline ID: 8");
    patroni("a", 4010, "Local timeline=7 lsn=0/5000028");
    EXPECT_EQ(only_incident().summary, "failover from a to c");
}

TEST_F(Chain, ATimelineBelongsToNoLeaderBeforeTheLastPromotion) {
    postgres("a", 0, k_ready);
    lines_["a/patroni.log"].emplace(60, stamp(60) + " UTC WARNING: " + k_not_running);
    postgres("b", 161, "received promote request");
    postgres("b", 161, "last completed transaction was at log time 2030-01-31 03:02:40+00");
    postgres("b", 161, "selected new timeline ID: 2");
    postgres("b", 161, k_ready);
    postgres("b", 230, k_shutdown);
    postgres("b", 234, "new target timeline is 3");
    postgres("b", 260, "received promote request");
    postgres("b", 260, k_ready);
    for (const Incident& incident : report().incidents) {
        EXPECT_NE(incident.summary, "outage of b");
    }
}

TEST_F(Chain, AMemberThatLosesTheRaceForTheBootstrapSeesNoOutage) {
    patroni("b", 0, "Lock owner: None; I am b");
    patroni("b", 0.1, "failed to acquire initialize lock");
    EXPECT_THAT(report().incidents, IsEmpty());
}

TEST_F(Chain, TheLineWithTheLockOwnerNamesTheNewLeader) {
    leads("a", 0, 20);
    patroni("a", 25, "manual failover: demoting myself");
    patroni("a", 30, "Lock owner: b; I am a");
    const Incident incident = only_incident();
    EXPECT_EQ(incident.new_leader, "b");
    EXPECT_TRUE(incident.is_estimate);
}

TEST_F(Chain, AnOldLockFromALaggingDcsNodeIsNoChange) {
    leads("a", 0, 20);
    patroni("a", 28, "demoting self because DCS is not accessible and I was a leader");
    postgres("a", 28.1, k_shutdown);
    follows("b", "a", 0, 30);
    promote("b", 42);
    patroni("b", 43, "Lock owner: b; I am b");
    patroni("b", 46, "Lock owner: a; I am b");
    patroni("b", 46.01, "demoting self because I do not have the lock and I was a leader");
    postgres("b", 46.1, k_shutdown);
    promote("b", 53);
    leads("b", 60, 90);
    follows("a", "b", 57, 90);
    const auto incidents = report().incidents;
    ASSERT_EQ(incidents.size(), 2U);
    EXPECT_EQ(incidents[0].summary, "failover from a to b");
    EXPECT_EQ(incidents[1].summary, "outage of b");
}

TEST_F(Chain, AnOldHeartbeatOfAStalledLeaderIsNoChange) {
    leads("a", 0, 20);
    follows("b", "a", 0, 40);
    promote("b", 50);
    leads("b", 52, 152);
    leads("a", 120, 120);
    patroni("a", 121, "Lock owner: b; I am a");
    patroni("a", 121, "Demoting self (immediate-nolock)");
    follows("a", "b", 130, 150);
    EXPECT_EQ(only_incident().new_leader, "b");
}

TEST_F(Chain, TwoPrimariesBeginBeforeTheFirstHeartbeat) {
    leads("a", 0, 20);
    follows("b", "a", 0, 40);
    patroni("b", 50, "promoted self to leader by acquiring session lock");
    leads("b", 52, 92);
    patroni("a", 70, "Lock owner: b; I am a");
    patroni("a", 70, "Demoting self (immediate-nolock)");
    EXPECT_EQ(only_incident().two_primaries, 20s);
}

TEST_F(Chain, AStalledLeaderThatLoadsAChangedConfigurationWasNotKilled) {
    leads("a", 0, 20);
    follows("b", "a", 0, 40);
    promote("b", 50);
    patroni("a", 80, "Lock owner: b; I am a");
    patroni("a", 80, "Demoting self (immediate-nolock)");
    patroni("a", 80.1, "No PostgreSQL configuration items changed, nothing to reload.");
    patroni("a", 83, k_not_running);
    EXPECT_EQ(only_incident().cause, "patroni_stalled");
}

TEST_F(Chain, AnOldLeaderThatStreamsHasASuccessor) {
    postgres("a", 0, k_ready);
    postgres("a", 60, "received immediate shutdown request");
    postgres("a", 65, "entering standby mode");
    postgres("a", 65, "started streaming WAL from primary at 0/5000000 on timeline 2");
    postgres("a", 150, "received promote request");
    postgres("a", 150.1, k_ready);
    for (const Incident& incident : report().incidents) {
        EXPECT_EQ(incident.writes_down, std::nullopt);
    }
}

TEST_F(Chain, ANewPatroniMayDemoteInTheSecondOfItsStart) {
    leads("a", 0, 20);
    follows("b", "a", 0, 40);
    promote("b", 50);
    patroni("a", 80, "No PostgreSQL configuration items changed, nothing to reload.");
    patroni("a", 80, "Lock owner: b; I am a");
    patroni("a", 80, "Demoting self (immediate-nolock)");
    patroni("a", 83, k_not_running);
    EXPECT_EQ(only_incident().cause, "patroni_killed");
}

TEST_F(Chain, AStalledLeaderCanGetItsLockBack) {
    leads("a", 0, 20);
    follows("b", "a", 0, 40);
    promote("b", 50);
    leads("b", 52, 52);
    patroni("b", 59, "Lock owner: a; I am b");
    patroni("b", 59.1, "Demoting self (immediate-nolock)");
    postgres("b", 59.2, "received immediate shutdown request");
    leads("a", 60, 70);
    postgres("a", 75, "terminating any other active server processes");
    postgres("a", 75.5, k_ready);
    const auto incidents = report().incidents;
    ASSERT_EQ(incidents.size(), 3U);
    EXPECT_EQ(incidents[0].two_primaries, std::nullopt);
    EXPECT_EQ(incidents[1].new_leader, "a");
    EXPECT_EQ(incidents[1].writes_down, std::nullopt);
    EXPECT_EQ(incidents[2].cause, "postgres_crashed");
}

TEST_F(Chain, ACopiedLogIsNoFailover) {
    leads("a", 2, 200);
    postgres("a", 0, k_ready);
    lines_["b/postgresql.log"] = lines_["a/postgresql.log"];
    postgres("b", 65, "database system was interrupted; last known up at 2030-01-31 03:01:01 UTC");
    postgres("b", 65, "entering standby mode");
    follows("b", "a", 70, 200);
    EXPECT_THAT(report().incidents, IsEmpty());
    EXPECT_THAT(report().notes, Contains(HasSubstr("log of b begins with records that")));
}

TEST_F(Chain, TheLastHeartbeatOfAStalledLeaderDoesNotMakeACopyItsOwn) {
    leads("a", 0, 20);
    patroni("a", 53, "no action. I am (a), the leader with the lock");
    patroni("a", 53.1, "Lock owner: b; I am a");
    patroni("a", 53.2, "Demoting self (immediate-nolock)");
    patroni("a", 58, "pg_rewind exit code=0");
    postgres("a", 50, "received promote request");  // These two are records of b.
    postgres("a", 50.1, k_ready);
    postgres("a", 60, "entering standby mode");
    EXPECT_EQ(only_incident().new_leader, "b");
}

TEST_F(Chain, ABaseBackupIsNoCrashOfAPrimary) {
    postgres("b", 0, k_ready);  // A record of the leader.
    postgres("b", 4, "database system was interrupted; last known up at 2030-01-31 03:00:03 UTC");
    postgres("b", 4, "entering standby mode");
    postgres("b", 9, "started streaming WAL from primary at 0/5000000 on timeline 1");
    EXPECT_THAT(report().incidents, IsEmpty());
    postgres("b", 4, "database system was not properly shut down; automatic recovery in progress");
    EXPECT_EQ(only_incident().old_leader, "b");
}

TEST_F(Chain, AnOldLockFromARestartedDcsIsNoFailover) {
    leads("a", 0, 20);
    patroni("a", 30, "Demoting self (offline)");
    postgres("a", 30.1, k_shutdown);
    patroni("a", 39.6, "Lock owner: b; I am a");
    patroni("a", 39.8, "no action. I am (a), a secondary, and following a leader (b)");
    patroni("a", 39.9, "Lock owner: a; I am a");
    promote("a", 40);
    EXPECT_EQ(only_incident().has_leader_changed, false);
}

TEST_F(Chain, APrimaryCanBeDownBeforeItsDemotion) {
    leads("a", 0, 10);
    patroni("a", 23, "Error communicating with DCS");
    lines_["a/patroni.log"].emplace(
        24, stamp(24) + " UTC WARNING: Failed to determine PostgreSQL state from the connection");
    patroni("a", 24.1, "Demoting self (offline)");
    promote("a", 29);
    EXPECT_GE(only_incident().writes_down, 19s);
}

TEST_F(Chain, AFailedRecoveryIsNotTheBeginOfTheOutage) {
    leads("a", 0, 10);
    postgres("a", 17, "database system was not properly shut down; automatic recovery in progress");
    lines_["a/postgresql.log"].emplace(
        17, stamp(17) + " UTC [5] PANIC:  could not write to file \"x\": No space left on device");
    promote("b", 18);
    EXPECT_GE(only_incident().writes_down, 8s);
}

TEST_F(Chain, ABootstrapIsNoIncident) {
    patroni("b", 0, "Lock owner: None; I am b");
    patroni("b", 0, "waiting for leader to bootstrap");
    patroni("a", 1, "Lock owner: None; I am a");
    patroni("a", 1, "trying to bootstrap a new cluster");
    postgres("a", 4, k_ready);
    leads("a", 5, 50);
    follows("b", "a", 20, 50);
    EXPECT_THAT(report().incidents, IsEmpty());
}

TEST_F(Chain, ARewindAloneIsAnIncident) {
    patroni("a", 0, "pg_rewind exit code=0");
    EXPECT_EQ(only_incident().wal_discarded, true);
}

TEST_F(Chain, AStopInAPauseIsNoOutage) {
    leads("a", 0, 20);
    systemd("a", 25, "Stopping patroni@15-main.service - Patroni instance 15-main...");
    EXPECT_EQ(only_incident().cause, "patroni_stopped");
    patroni("a", 25.1, "Leader key is not deleted and Postgresql is not stopped due paused state");
    EXPECT_THAT(report().incidents, IsEmpty());
}

TEST_F(Chain, AReplicaThatIsPromotedByHandIsNoFailover) {
    leads("a", 0, 100);
    postgres("c", 50, "received promote request");
    postgres("c", 51, k_ready);
    patroni("c", 55, "Lock owner: a; I am c");
    patroni("c", 55, "Demoting self (immediate-nolock)");
    postgres("c", 55, "received immediate shutdown request");
    patroni("c", 58, "pg_rewind exit code=0");
    const Incident incident = only_incident();
    EXPECT_EQ(incident.cause, "promoted_without_patroni");
    EXPECT_EQ(incident.two_primaries, 4s);
}

TEST_F(Chain, TheDemotionOfAClusterIsNoStopOfPatroni) {
    leads("a", 0, 0);
    patroni("a", 1, "Demoting self (demote-cluster)");
    postgres("a", 1.1, k_shutdown);
    beat("a", 10, 50, "the standby leader with the lock");
    promote("a", 60);
    EXPECT_EQ(only_incident().cause, "cluster_demoted");
    EXPECT_EQ(only_incident().wal_discarded, std::nullopt);
}

TEST_F(Chain, ThePromotionOfAStandbyClusterIsNoFailover) {
    beat("a", 0, 0, "the standby leader with the lock");
    beat("b", 0, 10, "a secondary, and following a standby leader (a)");
    beat("b", 21, 81, "the standby leader with the lock");
    promote("b", 90);
    const auto incidents = report().incidents;
    ASSERT_EQ(incidents.size(), 2U);
    EXPECT_EQ(incidents[0].summary, "standby leader change from a to b");
    EXPECT_EQ(incidents[1].cause, "cluster_promoted");
    EXPECT_EQ(incidents[1].old_leader, std::nullopt);
    EXPECT_EQ(incidents[1].new_leader, "b");
}

TEST_F(Chain, TheHistoryEndsAnOutageIfTheNewLeaderHasNoLog) {
    leads("a", 0, 0);
    postgres("a", 5, k_shutdown);
    const Incident incident = only_incident({{{1, {}, "", "2030-01-31T03:00:07.001+00:00", "b"}}});
    EXPECT_EQ(incident.new_leader, "b");
    EXPECT_EQ(incident.writes_down, 2s);
}

TEST_F(Chain, TheHistoryAloneNamesTheLeaders) {
    const auto incidents = report({{{2, {}, "", "2030-01-01T00:00:00+00:00", "a"},
                                    {3, {}, "", "2030-01-02T00:00:00+00:00", "b"}}})
                               .incidents;
    ASSERT_EQ(incidents.size(), 2U);
    EXPECT_EQ(incidents[1].summary, "leader change from a to b");
    EXPECT_EQ(incidents[1].writes_down, std::nullopt);
}

TEST_F(Chain, AStandbyThatRestartsBeforeASwitchoverIsNotTheOldLeader) {
    for (const char* standby : {"b", "c"}) {
        postgres(standby, 0, "started streaming WAL from primary at 0/3000000 on timeline 1");
    }
    postgres("c", 20, k_shutdown);
    postgres("c", 21, "entering standby mode");
    postgres("b", 21.5, "replication terminated by primary server");
    postgres("b", 24, "received promote request");
    postgres("b", 24.1, k_ready);
    const Incident incident = only_incident();
    EXPECT_EQ(incident.old_leader, std::nullopt);
    EXPECT_EQ(incident.new_leader, "b");
}

TEST_F(Chain, TheNextStartShowsThatAStoppedMemberWasAStandby) {
    postgres("c", 20, k_shutdown);
    postgres("c", 21, "database system was shut down in recovery at 2030-01-31 03:00:20 UTC");
    postgres("c", 21, "entering standby mode");
    postgres("b", 21.5, "replication terminated by primary server");
    postgres("b", 24, "received promote request");
    postgres("b", 24.1, k_ready);
    EXPECT_EQ(only_incident().old_leader, std::nullopt);
}

TEST_F(Chain, AnotherLeaderAfterAGapProvesNoFailover) {
    leads("a", 0, 20);
    patroni("a", 30, "demoting self because DCS is not accessible and I was a leader");
    leads("b", 600, 620);
    EXPECT_EQ(report().incidents.at(0).has_leader_changed, std::nullopt);
}

TEST_F(Chain, AStopAfterTheEndOfADemotionDoesNotBeginTheOutage) {
    patroni("a", 0, "demoted self because DCS is not accessible and I was a leader");
    postgres("a", 0.7, k_shutdown);
    leads("b", 2, 22);
    EXPECT_EQ(only_incident().writes_down, std::nullopt);
}

TEST_F(Chain, AStopInTheSecondOfAStartIsOfThatStart) {
    leads("a", 0, 0);
    postgres("a", 40, "database system was shut down at 2030-01-31 03:00:39 UTC");
    postgres("a", 40, "entering standby mode");
    postgres("a", 40, k_shutdown);
    follows("a", "b", 43, 63);
    EXPECT_GE(only_incident().writes_down.value_or(43s), 43s);
}

TEST_F(Chain, AStandbyThatStopsInTheSecondOfItsStartIsNoOldLeader) {
    postgres("a", 0, "database system was shut down at 2030-01-31 02:59:59 UTC");
    postgres("a", 0, "entering standby mode");
    postgres("a", 0, k_shutdown);
    postgres("a", 3, "started streaming WAL from primary at 0/5000000 on timeline 4");
    postgres("a", 50, "received promote request");
    postgres("a", 50.1, k_ready);
    EXPECT_EQ(only_incident().old_leader, std::nullopt);
}

TEST_F(Chain, ALineOfPostgresInTheOutputOfPatroniIsNoSecondServer) {
    postgres("a", 0, k_ready);
    postgres("a", 60, k_shutdown);
    patroni("a", 65, k_not_running);
    lines_["a/patroni.log"].emplace(30, stamp(30) + " UTC [7] LOG:  " + k_ready);
    EXPECT_THAT(report().logs, ::testing::Each(::testing::Field(&LogCoverage::member, "a")));
}

TEST_F(Chain, AMemberThatHasKeptItsLockIsNoNewLeader) {
    for (const std::string i : {"I", "i"}) {  // Patroni 2.0 has the second one.
        lines_.clear();
        patroni("a", 0, "promoted self to leader because " + i + " had the session lock");
        leads("a", 1, 21);
        EXPECT_EQ(only_incident().new_leader, std::nullopt);
    }
}

TEST_F(Chain, ASilenceInsideALogIsMissingTime) {
    leads("a", 0, 100);
    leads("a", 7000, 7100);
    postgres("a", 0, "checkpoint starting: time");
    EXPECT_THAT(report().missing,
                ::testing::ElementsAre(HasSubstr("no heartbeat from 2030-01-31 03:01:40")));
}

TEST_F(Chain, TheTimelineOfTheOtherSiteDoesNotEndTheOutageOfADemotedCluster) {
    postgres("a", 0, k_ready);
    postgres("a", 20, k_shutdown);
    postgres("a", 21, "database system was shut down at 2030-01-31 03:00:20 UTC");
    postgres("a", 22, "new target timeline is 2");
    beat("a", 25, 115, "the standby leader with the lock");
    promote("a", 120);
    const Incident incident = only_incident();
    EXPECT_EQ(incident.cause, "cluster_demoted");
    EXPECT_EQ(incident.has_leader_changed, false);
    EXPECT_GE(incident.writes_down, 100s);
}

TEST_F(Chain, ARewindInAStandbyClusterIsNoLossOfItsDemotion) {
    leads("a", 0, 0);
    patroni("a", 1, "Demoting self (demote-cluster)");
    postgres("a", 1.1, k_shutdown);
    beat("a", 10, 90, "the standby leader with the lock");
    patroni("a", 95, "pg_rewind exit code=0");
    const auto incidents = report().incidents;
    ASSERT_EQ(incidents.size(), 2U);
    EXPECT_EQ(incidents[0].wal_discarded, std::nullopt);
    EXPECT_EQ(incidents[1].summary, "a has diverged");
    EXPECT_EQ(incidents[1].wal_discarded, true);
}

TEST_F(Chain, ACommitOfTheOtherSiteDoesNotShortenTheOutageOfADemotedCluster) {
    leads("a", 0, 0);
    patroni("a", 1, "Demoting self (demote-cluster)");
    beat("b", 10, 60, "the standby leader with the lock");
    promote("b", 65);
    postgres("b", 65.05, "last completed transaction was at log time 2030-01-31 03:01:00+00");
    EXPECT_GE(only_incident().writes_down, 64s);
}

TEST_F(Chain, AFailureInAStandbyClusterIsNotTheCauseOfItsDemotion) {
    postgres("a", 0, k_ready);
    follows("b", "a", 0, 20);
    postgres("a", 20, k_shutdown);
    beat("b", 32, 62, "a secondary, and following a standby leader (a)");
    patroni("a", 50, k_not_running);
    EXPECT_EQ(only_incident().cause, "cluster_demoted");
}

TEST_F(Chain, AStandbyClusterCanHaveBeenPromotedInAGap) {
    beat("a", 0, 20, "the standby leader with the lock");
    postgres("b", 200, "received promote request");
    postgres("b", 200, k_ready);
    EXPECT_EQ(only_incident().cause, "unknown");
}

TEST_F(Chain, AFollowerAtTheEndOfTheLogsDoesNotEndTheDemotionOfItsCluster) {
    leads("a", 0, 0);
    patroni("a", 1, "Demoting self (demote-cluster)");
    postgres("a", 1.1, k_shutdown);
    patroni("a", 5, "updated leader lock during demoting to a standby cluster");
    follows("b", "a", 6, 6);
    EXPECT_FALSE(only_incident().has_ended);
}

TEST_F(Chain, AStandbyLeaderIsNoNewPrimary) {
    leads("a", 0, 0);
    patroni("a", 50, k_start);
    patroni("a", 55, "Lock owner: b; I am a");
    patroni("a", 55.1, "cannot be a real primary in a standby cluster");
    patroni("a", 55.2, "Demoting self (demote-cluster)");
    postgres("a", 55.3, k_shutdown);
    const Incident incident = report().incidents.at(0);
    EXPECT_EQ(incident.cause, "cluster_demoted");
    EXPECT_FALSE(incident.has_ended);
}

TEST_F(Chain, ALeaderChangeInADemotedClusterIsListed) {
    leads("a", 0, 0);
    patroni("a", 1, "Demoting self (demote-cluster)");
    beat("a", 10, 30, "the standby leader with the lock");
    beat("b", 60, 80, "the standby leader with the lock");
    EXPECT_EQ(report().incidents.at(1).summary, "standby leader change from a to b");
}

TEST_F(Chain, ADemotionInAStandbyClusterIsAnIncident) {
    beat("a", 0, 20, "the standby leader with the lock");
    patroni("a", 30, "Demoting self (immediate)");
    EXPECT_EQ(only_incident().old_leader, "a");
}

TEST_F(Chain, NoIncidentNeedsTheLogsOfEachMember) {
    follows("b", "a", 0, 100);
    postgres("b", 0, "checkpoint starting: time");
    EXPECT_THAT(report().missing, ::testing::ElementsAre("There is no log of a."));
    leads("a", 0, 100);
    postgres("a", 0, "checkpoint starting: time");
    EXPECT_THAT(report().missing, IsEmpty());
    EXPECT_THAT(report().logs.at(0).level, Not(IsEmpty()));
}

}  // namespace
}  // namespace patroni::postmortem
