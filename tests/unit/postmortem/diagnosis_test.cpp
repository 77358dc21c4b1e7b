#include "unit/postmortem/written_logs.hpp"

namespace patroni::postmortem {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Not;

class Causes : public WrittenLogs {
protected:
    /// a restarts PostgreSQL, and later falls silent. b takes over.
    void restart_then_silence() {
        leads("a", 0, 0);
        postgres("a", 1, k_shutdown);
        postgres("a", 10, k_ready);
        patroni("a", 10.5, k_not_running);
        leads("a", 18, 38);
        follows("b", "a", 0, 50);
        promote("b", 61);
    }

    void lose_dcs() {
        leads("a", 0, 90);
        patroni("a", 110, "Error communicating with DCS");
        patroni("a", 110.1, "Demoting self (offline)");
        postgres("a", 110.2, k_shutdown);
        promote("a", 150);
    }
};

TEST_F(Causes, ARestartBeforeTheLastHeartbeatIsNoCause) {
    restart_then_silence();
    patroni("a", 100, k_start);
    patroni("a", 101, "doing crash recovery in a single user mode");
    EXPECT_EQ(report().incidents.at(1).cause, "host_lost");
}

TEST_F(Causes, ConsulEndsTheLockOfALostHostEarly) {
    leads("a", 0, 20);
    patroni("b", 34, "Request failed to a: GET http://a:8008/patroni (No route to host)");
    promote("b", 34);
    patroni("a", 70, k_start);
    patroni("a", 71, "doing crash recovery in a single user mode");
    EXPECT_EQ(only_incident().cause, "host_lost");
}

TEST_F(Causes, ACrashRecoveryOutweighsAnEarlyFailover) {
    leads("a", 0, 20);
    postgres("b", 34, "received promote request");
    postgres("b", 34, k_ready);
    patroni("a", 70, k_start);
    patroni("a", 71, "doing crash recovery in a single user mode");
    EXPECT_EQ(only_incident().cause, "host_lost");
}

TEST_F(Causes, AMemberThatReachesNoOtherIsNoWitness) {
    follows("c", "a", 0, 20);
    patroni("c", 26, "Request failed to a: GET http://a:8008/patroni (No route to host)");
    patroni("c", 26, "Request failed to b: GET http://b:8008/patroni (No route to host)");
    follows("c", "b", 27, 47);
    EXPECT_EQ(only_incident().cause, "unknown");
}

TEST_F(Causes, ALossOfTheDcsThatHadEndedIsNoCause) {
    follows("b", "a", 0, 20);
    patroni("b", 30, "Error communicating with DCS");
    follows("b", "a", 40, 50);
    promote("b", 55);
    EXPECT_EQ(only_incident().cause, "unknown");
}

TEST_F(Causes, ADemotionAfterAGapIsOnlyAProbableCause) {
    follows("b", "a", 0, 20);
    promote("b", 30);
    patroni("a", 300, "Error communicating with DCS");
    patroni("a", 300.1, "Demoting self (offline)");
    EXPECT_THAT(report().incidents.at(0).explanation, ::testing::StartsWith("(probable)"));
}

TEST_F(Causes, ADcsErrorOfARestartedPatroniIsNoCause) {
    restart_then_silence();
    patroni("a", 50, k_start);
    patroni("a", 52, "Error communicating with DCS");
    EXPECT_THAT(report().incidents.at(1).cause, Not(HasSubstr("dcs")));
}

TEST_F(Causes, ATimeoutOfARestartedPatroniIsNoCause) {
    leads("a", 0, 0);
    patroni("a", 50, k_start);
    patroni("a", 55, k_not_running);
    patroni("a", 56, "doing crash recovery in a single user mode");
    patroni("b", 59, "Request failed to a: GET http://a:8008/patroni (Read timed out.)");
    postgres("a", 59.5, k_ready);
    EXPECT_EQ(only_incident().cause, "host_lost");
}

TEST_F(Causes, ATimeoutAfterTheStopOfPostgresIsNoCause) {
    lose_dcs();
    patroni("b", 149, "Request failed to a: GET http://a:8008/patroni (Read timed out.)");
    EXPECT_THAT(only_incident().cause, HasSubstr("dcs"));
}

TEST_F(Causes, HeartbeatsThroughTheLossShowThatOthersHadTheDcs) {
    lose_dcs();
    follows("b", "a", 0, 200);
    EXPECT_EQ(only_incident().cause, "dcs_unreachable_from_leader");
    EXPECT_THAT(only_incident().other_causes, Not(Contains("dcs_down")));
}

TEST_F(Causes, AnOpenCauseNamesOnlyTheLogsThatAreMissing) {
    lose_dcs();
    leads("a", 151, 151);
    EXPECT_THAT(only_incident().missing, ::testing::ElementsAre("No other member has a log."));
    EXPECT_THAT(only_incident().explanation, HasSubstr("Evidence: a patroni.log:12"));
}

TEST_F(Causes, FailsafeModeIsAdvisedOnlyIfItIsNotKnownToBeOn) {
    lose_dcs();
    patroni("b", 110, "Error communicating with DCS");
    follows("b", "a", 152, 162);
    EXPECT_THAT(only_incident().prevention, Contains(HasSubstr("turn it on")));
    EXPECT_THAT(only_incident({.has_failsafe_mode = true}).prevention,
                Not(Contains(HasSubstr("turn it on"))));
    patroni("a", 110.05, "Got response from b http://b:8008/failsafe: not authenticated");
    EXPECT_THAT(only_incident().explanation, HasSubstr("b refused"));
    EXPECT_THAT(only_incident().prevention, Not(Contains(HasSubstr("turn it on"))));
}

TEST_F(Causes, AShutdownAloneHasNoCause) {
    postgres("a", 0, k_ready);
    postgres("a", 500, k_shutdown);
    postgres("b", 502, "received promote request");
    postgres("b", 502.1, k_ready);
    EXPECT_EQ(only_incident().cause, "unknown");
}

TEST_F(Causes, ARestartOnRequestNeedsTheLogOfPatroni) {
    leads("a", 0, 20);
    postgres("a", 25, k_shutdown);
    postgres("a", 27, k_ready);
    EXPECT_NE(only_incident().cause, "postgres_restarted");
    patroni("a", 26.5, "postmaster pid=7");
    EXPECT_EQ(only_incident().cause, "postgres_restarted");
    leads("a", 30, 40);
    follows("b", "a", 0, 40);
    postgres("b", 0, "entering standby mode");
    EXPECT_EQ(only_incident().wal_discarded, false);
}

TEST_F(Causes, AFullDiskOutsideOfPgWalIsRecognized) {
    leads("a", 0, 20);
    lines_["a/postgresql.log"].emplace(
        25, stamp(25) +
                " UTC [7] PANIC:  could not write to file "
                "\"pg_logical/replorigin_checkpoint.tmp\": No space left on device");
    EXPECT_THAT(only_incident().explanation, HasSubstr("a disk was full"));
}

TEST_F(Causes, AStoppedMemberMayHaveBeenRewoundByHand) {
    leads("a", 0, 20);
    follows("b", "a", 0, 40);
    promote("b", 50);
    postgres("b", 50.15, "selected new timeline ID: 2");
    patroni("a", 7000, "Local timeline=2 lsn=0/5000028");
    EXPECT_EQ(only_incident().wal_discarded, std::nullopt);
}

TEST_F(Causes, AHeartbeatDoesNotProveThatAMemberHasRejoined) {
    leads("a", 0, 20);
    postgres("a", 25, k_shutdown);
    follows("b", "a", 0, 20);
    promote("b", 27);
    postgres("b", 27.15, "selected new timeline ID: 3");
    leads("b", 28, 88);
    follows("a", "b", 30, 90);
    EXPECT_EQ(only_incident().wal_discarded, std::nullopt);
    postgres("a", 40, "new target timeline is 3");
    EXPECT_EQ(only_incident().wal_discarded, false);
}

}  // namespace
}  // namespace patroni::postmortem
