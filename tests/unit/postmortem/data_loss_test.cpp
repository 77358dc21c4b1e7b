// That no WAL was lost, and how long writes were down, needs proof.
#include "unit/postmortem/written_logs.hpp"

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

/// b takes over from a.
class ProofOfData : public WrittenLogs {
protected:
    ProofOfData() {
        leads("a", 0, 20);
        follows("b", "a", 0, 50);
        promote("b", 60);
        postgres("b", 60.15, "selected new timeline ID: 2");
        leads("b", 61, 451);
    }

    void lose_dcs() {
        patroni("a", 28, "demoting self because DCS is not accessible and I was a leader");
    }
};

/// Both members have both logs, and a rejoins with its own data.
class CompleteLogs : public ProofOfData {
protected:
    CompleteLogs() {
        lose_dcs();
        postgres("a", 28.1, k_shutdown);
        follows("a", "b", 71, 451);
        postgres("a", 200, "new target timeline is 2");
    }

    void expect_caution(const std::string& missing) const {
        const Incident incident = only_incident();
        EXPECT_THAT(incident.missing, ::testing::ElementsAre(::testing::HasSubstr(missing)));
        EXPECT_THAT(incident.explanation, ::testing::StartsWith("(probable)"));
        EXPECT_EQ(incident.wal_discarded, std::nullopt);
    }
};

TEST_F(CompleteLogs, ProveThatNothingWasLost) {
    patroni("b", 305, "PAUSE: no action. I am (b), the leader with the lock");
    EXPECT_THAT(only_incident().missing, ::testing::IsEmpty());
    EXPECT_EQ(only_incident().wal_discarded, false);
}

TEST_F(CompleteLogs, IncludeThoseOfEachMemberThatALogNames) {
    patroni("b", 59, "Got response from c http://127.0.0.1:8008/patroni: {}");
    expect_caution("no log of c");
}

TEST_F(CompleteLogs, IncludeBothPrograms) {
    lines_.erase("a/patroni.log");
    EXPECT_THAT(only_incident().missing,
                ::testing::ElementsAre(::testing::HasSubstr("Patroni on a")));
    EXPECT_EQ(only_incident().wal_discarded, std::nullopt);
}

TEST_F(CompleteLogs, AreNotThoseOfAnotherTime) {
    lines_.erase("a/postgresql.log");
    postgres("a", 400, "received SIGHUP, reloading configuration files");
    expect_caution("PostgreSQL on a");
}

TEST_F(CompleteLogs, HaveNoPauseBeforeTheOldLeaderHasRejoined) {
    patroni("b", 105, "PAUSE: no action. I am (b), the leader with the lock");
    expect_caution("paused");
}

TEST_F(ProofOfData, EndsWhenPatroniIsStoppedForARewindByHand) {
    lose_dcs();
    postgres("a", 28.1, k_shutdown);
    patroni("a", 70, "Local timeline=1 lsn=0/9000028");
    follows("a", "b", 71, 101);
    patroni("a", 150, k_start);
    patroni("a", 151, "Local timeline=2 lsn=0/A000028");
    follows("a", "b", 152, 182);
    EXPECT_EQ(only_incident().wal_discarded, std::nullopt);
}

TEST_F(ProofOfData, IsNotTheCopiedLogOfAReplica) {
    lose_dcs();
    follows("c", "a", 0, 20);
    follows("c", "b", 70, 200);
    postgres("c", 1, "entering standby mode");
    postgres("c", 62, "new target timeline is 2");
    postgres("c", 62.1, "started streaming WAL from primary at 0/9000000 on timeline 2");
    lines_["a/postgresql.log"] = lines_["c/postgresql.log"];
    follows("a", "b", 71, 91);
    patroni("a", 100, "Removing data directory: /data");
    patroni("a", 110, "replica has been created using basebackup");
    postgres("a", 111.1, "entering standby mode");
    EXPECT_EQ(only_incident().wal_discarded, std::nullopt);
}

TEST_F(ProofOfData, MentionsSynchronousModeOnlyIfItIsUsed) {
    postgres("a", 25, k_shutdown);
    patroni("a", 70, "running pg_rewind from b");
    patroni("a", 71, "pg_rewind exit code=0");
    EXPECT_THAT(only_incident().data, ::testing::Not(::testing::HasSubstr("synchronous_mode")));
    patroni("b", 305, "Assigning synchronous standby status to ['a']");
    EXPECT_THAT(only_incident().data, ::testing::HasSubstr("uses synchronous_mode"));
}

TEST_F(ProofOfData, RecognizesSynchronousModeOfPatroni5) {
    postgres("a", 25, k_shutdown);
    patroni("a", 70, "running pg_rewind from b");
    patroni("a", 71, "pg_rewind exit code=0");
    patroni("b", 305, "Assigning synchronous_standby_names to a");
    EXPECT_THAT(only_incident().data, ::testing::HasSubstr("uses synchronous_mode"));
}

TEST_F(ProofOfData, IsNotARewindThatWasNeedless) {
    postgres("a", 25, k_shutdown);
    patroni("a", 70, "running pg_rewind from b");
    patroni("a", 71, "pg_rewind exit code=0");
    patroni("a", 71, "pg_rewind: no rewind required");
    EXPECT_THAT(only_incident().data, ::testing::Not(::testing::HasSubstr("has WAL")));
}

TEST_F(ProofOfData, IsNotAStopThatMayBeTheSecondOne) {
    patroni("a", 30, k_not_running);
    postgres("a", 50, "the database system is starting up");
    patroni("a", 58, "Demoting self (immediate)");
    postgres("a", 58.1, "received immediate shutdown request");
    EXPECT_GE(only_incident().writes_down, 30s);
}

TEST_F(ProofOfData, IsNotASmartShutdownAfterWhichSessionsCommit) {
    postgres("a", 0, k_ready);
    postgres("a", 25, "received smart shutdown request");
    postgres("a", 115, k_shutdown);
    postgres("b", 60.12, "last completed transaction was at log time 2030-01-31 03:00:59.9+00");
    EXPECT_EQ(only_incident().two_primaries, std::nullopt);
}

}  // namespace
}  // namespace patroni::postmortem
