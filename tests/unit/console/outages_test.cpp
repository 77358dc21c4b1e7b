#include "cluster_script.hpp"
#include "console/history/memory_codec.hpp"
#include "console/history/outage_text.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

class Outages : public testing::Test {
protected:
    void fail_over(const std::string& from, const std::string& to) {
        script.member(from, "replica");
        script.member(to, "primary");
        script.key("leader", to);
    }
    /// The new run knows only what was stored.
    void restart_console() {
        const std::string stored = encode(script.cluster.memory(script.now()));
        script.cluster = WatchedCluster("demo", std::nullopt);
        script.cluster.restore(decode_cluster_memory(stored));
    }
    std::vector<LeaderChange> changes() {
        return script.cluster.leadership().pop_finished_changes();
    }
    /// pg2 is the synchronous standby, and commits arrive all the time.
    void begin_busy_synchronous_mode() {
        script.key("config", R"({"synchronous_mode":true})");
        script.key("sync", R"({"leader":"pg1","sync_standby":"pg2"})");
        script.commit(script.now() + seconds(5));
        script.advance();
    }
    void poll_each_second(int count) {
        for (int round = 0; round < count; ++round) {
            script.advance(seconds(1));
        }
    }
    /// The busy pg1 fails after a last commit. pg2 takes the lock 21 s later.
    Outage failover_after(const std::string& failure) {
        script.commit(script.now() + seconds(5));
        script.advance();
        script.commit(script.now() + seconds(1));
        script.respond("pg1", failure);
        script.advance(seconds(2));
        poll_each_second(16);
        script.remove("leader");
        poll_each_second(3);
        script.member("pg2", "primary");
        script.key("leader", "pg2");
        script.remove("sync");
        poll_each_second(1);
        return only_outage();
    }
    Outage only_outage() {
        const auto all = changes();
        EXPECT_EQ(all.size(), 1U);
        return all.at(0).outage.value();
    }

    ClusterScript script = healthy_cluster();
};

TEST_F(Outages, TheFirstPollIsNone) {
    script.cluster = WatchedCluster("demo", std::nullopt);
    script.commit(script.now());
    script.advance();
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(Outages, BeginWithTheLastCommit) {
    script.commit(script.now() + seconds(12));
    script.respond("pg1", "");
    script.advance(seconds(30));
    script.remove("leader");
    script.advance(seconds(10));
    script.commit(script.now() + seconds(1));  // Of the new primary.
    fail_over("pg1", "pg2");
    script.advance(seconds(1));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, seconds(29) + WriteMeter::k_margin);
    EXPECT_EQ(outage.old_leader, "pg1");
    EXPECT_EQ(outage.is_planned, false);
}

TEST_F(Outages, OfAStoppedBusyPrimaryHaveCloseLimits) {
    const Outage outage = failover_after("stopped");
    EXPECT_EQ(outage.limits.at_least, milliseconds(20'800));
    EXPECT_EQ(outage.limits.at_most, milliseconds(21'500));
    EXPECT_EQ(outage.length, outage.limits.at_most);
}

TEST_F(Outages, OfAHungBusyPrimaryHaveCloseLimits) {
    EXPECT_EQ(failover_after("hung").limits.at_least, milliseconds(20'800));
}

TEST_F(Outages, OfAnUnreachablePrimaryAreProvenOnlyWithoutItsLock) {
    const Outage outage = failover_after("");
    EXPECT_EQ(outage.limits.at_least, milliseconds(2'900));
    EXPECT_EQ(outage.limits.at_most, milliseconds(21'500));
}

TEST_F(Outages, WithoutALeaderAreProvenUntilTheLockIsTaken) {
    script.respond("pg1", "stopped");
    script.remove("leader");
    poll_each_second(7);
    fail_over("pg1", "pg2");
    script.advance(seconds(2));
    EXPECT_EQ(only_outage().limits.at_least, milliseconds(7'900));
}

TEST_F(Outages, AreNotProvenByALockThatTheDcsReportsLate) {
    script.respond("pg1", "stopped");
    script.remove("leader");
    poll_each_second(6);
    script.is_store_down = true;
    poll_each_second(1);
    script.is_store_down = false;
    fail_over("pg1", "pg2");
    script.advance(seconds(2));
    EXPECT_EQ(only_outage().limits.at_least, seconds(6));
}

TEST_F(Outages, OfAnUnreachablePrimaryAreProvenByItsSynchronousStandby) {
    begin_busy_synchronous_mode();
    EXPECT_EQ(failover_after("").limits.at_least, milliseconds(20'800));
}

TEST_F(Outages, OfAnIdlePrimaryAreProvenFromTheFirstPollOn) {
    script.commit(script.now() + seconds(25));
    script.respond("pg1", "replica");
    script.advance(seconds(30));
    poll_each_second(4);
    script.respond("pg1", "primary");
    script.start_primary();
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, seconds(4));
}

TEST_F(Outages, AreNotProvenWhileCommitsArrive) {
    script.commit(script.now() + seconds(5));
    script.advance();
    script.respond("pg1", "hung");
    poll_each_second(4);
    for (int round = 0; round < 20; ++round) {
        script.commit(script.now() + seconds(1));
        poll_each_second(1);
    }
    script.respond("pg1", "primary");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, milliseconds(3'900));
}

// Found by tests/chaos, seed 291246.
TEST_F(Outages, MayHaveBegunWhenTheLockOfAWorkingPrimaryExpired) {
    script.commit(script.now() + seconds(5));
    script.advance();
    script.respond("pg1", "");
    script.remove("leader");
    for (int round = 0; round < 3; ++round) {
        script.commit(script.now() + seconds(1));
        script.advance(seconds(1));
    }
    script.member("pg2", "primary");
    script.key("leader", "pg2");
    script.advance(seconds(2));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, seconds(2) + WriteMeter::k_margin);
    EXPECT_EQ(outage.limits.at_most, seconds(4) + WriteMeter::k_margin);
}

TEST_F(Outages, AreNotProvenByStandbysThatHaveNotReconnected) {
    script.commit(script.now() + seconds(5));
    script.advance();
    script.stop_streaming();
    script.respond("pg1", "stopped");
    poll_each_second(3);
    script.respond("pg1", "expired certificate");  // Only its PostgreSQL responds.
    poll_each_second(4);
    script.respond("pg1", "primary");
    script.start_primary();
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, milliseconds(2'900));
}

TEST_F(Outages, EndWithTheCommitsOfANewPrimaryThatDoesNotRespond) {
    fail_over("pg1", "pg2");
    script.respond("pg2", "");
    poll_each_second(3);
    script.commit(script.now() + seconds(1));  // No further commit follows this one.
    poll_each_second(5);
    for (int round = 0; round < 20; ++round) {
        script.set_delay("pg1", seconds(round == 10 ? 2 : 0));
        script.respond("pg2", round < 19 ? "" : "primary");
        script.commit(script.now() + seconds(1));
        poll_each_second(1);
    }
    EXPECT_EQ(only_outage().length, seconds(9) + WriteMeter::k_margin);
}

TEST_F(Outages, AreNotShortenedByWalWithoutCommits) {
    script.respond("pg1", "");
    for (int round = 0; round < 3; ++round) {
        script.write(100);
        script.advance();
    }
    fail_over("pg1", "pg2");
    script.advance(seconds(1));
    EXPECT_EQ(only_outage().length, seconds(16) + WriteMeter::k_margin);
}

TEST_F(Outages, IncludeTheTimeInWhichTheNewPrimaryCannotCommit) {
    script.key("config", R"({"synchronous_mode":true,"synchronous_mode_strict":true})");
    fail_over("pg1", "pg2");
    script.advance();
    ASSERT_TRUE(script.cluster.status().has_problem("writes_wait"));
    script.key("config", "{}");
    script.advance();
    EXPECT_EQ(only_outage().length, seconds(10) + WriteMeter::k_margin);
}

TEST_F(Outages, IncludeTheWaitForALostSynchronousStandby) {
    script.key("config", R"({"synchronous_mode":true})");
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg2"})");
    script.advance();
    script.respond("pg2", "");
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
    script.advance(seconds(25));
    EXPECT_EQ(only_outage().length, seconds(25) + WriteMeter::k_margin);
    script.key("sync", R"({"leader":"pg1"})");
    script.advance();
    EXPECT_THAT(changes(), testing::IsEmpty()) << "pg3 was running when it was replaced";
}

TEST_F(Outages, OfALostStandbyBeginWhenAllClientsWait) {
    begin_busy_synchronous_mode();
    script.commit(script.now() + seconds(20));
    script.respond("pg2", "");
    script.advance(seconds(25));
    restart_console();
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
    script.advance();
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, seconds(10) + WriteMeter::k_margin);
    EXPECT_EQ(outage.limits.at_most, seconds(30) + WriteMeter::k_margin);
    EXPECT_TRUE(outage.is_estimate)
        << "the last client may have begun to wait long after the first";
}

// If only the confirmations of a standby are lost, the cluster looks idle and healthy.
TEST_F(Outages, OfALostStandbyMayHaveBegunAtTheLastCommit) {
    for (const int quiet_seconds : {10, 100}) {
        begin_busy_synchronous_mode();
        poll_each_second(quiet_seconds);
        restart_console();
        script.respond("pg2", "");
        script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
        script.advance(seconds(5));
        const Outage outage = only_outage();
        EXPECT_EQ(outage.length, seconds(5) + WriteMeter::k_margin);
        EXPECT_EQ(outage.limits.at_most,
                  seconds(5 + std::min(quiet_seconds, 70)) + WriteMeter::k_margin);
        EXPECT_TRUE(outage.is_estimate) << "otherwise the length would be an upper limit";
        script.respond("pg2", "replica");
    }
}

// Found by tests/chaos, seed 291236.
TEST_F(Outages, OfAFailedPrimaryMayHaveBegunWhenItsCommitsStopped) {
    const auto failover_after_quiet = [&](int quiet_seconds) {
        script = healthy_cluster();
        begin_busy_synchronous_mode();
        poll_each_second(quiet_seconds);
        restart_console();
        fail_over("pg1", "pg2");
        script.remove("sync");
        script.advance(seconds(3));
        return only_outage();
    };
    const Outage outage = failover_after_quiet(10);
    EXPECT_EQ(outage.length, seconds(3) + WriteMeter::k_margin);
    EXPECT_EQ(outage.limits.at_most, seconds(13) + WriteMeter::k_margin);
    EXPECT_TRUE(outage.is_estimate);
    EXPECT_EQ(failover_after_quiet(100).limits.at_most, seconds(3) + WriteMeter::k_margin)
        << "PostgreSQL would have closed the connection of a lost standby";
}

TEST_F(Outages, AreNotShortenedByClientsThatBeginToWaitLater) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "");
    for (int round = 0; round < 3; ++round) {
        script.commit(script.now() + seconds(5));
        script.advance();
    }
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
    script.advance();
    EXPECT_EQ(only_outage().length, seconds(20) + WriteMeter::k_margin);
}

// Found by tests/chaos, seed 291245.
TEST_F(Outages, AreNotShortenedByCommitsThatResumeDuringASlowPoll) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "");
    script.set_delay("pg1", seconds(-3));
    script.advance(seconds(5));
    script.commit(script.now() - seconds(1));
    script.respond("pg2", "replica");
    script.set_delay("pg1", seconds(0));
    script.advance(seconds(1));
    EXPECT_EQ(only_outage().limits.at_most, seconds(6) + WriteMeter::k_margin);
}

TEST_F(Outages, IncludeARestartOfTheSynchronousStandby) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "");
    script.advance();
    script.respond("pg2", "replica");
    script.advance();
    EXPECT_EQ(only_outage().length, seconds(10) + WriteMeter::k_margin);
}

TEST_F(Outages, IncludeAHungSynchronousStandbyUnlessCommitsArrive) {
    begin_busy_synchronous_mode();
    for (const bool do_commits_stop : {false, true}) {
        script.respond("pg2", "hung");
        script.commit(script.now() + seconds(do_commits_stop ? 1 : 5));
        script.advance();
        script.respond("pg2", "replica");
        script.commit(script.now() + seconds(5));
        script.advance();
        EXPECT_EQ(changes().size(), do_commits_stop ? 1U : 0U);
    }
}

TEST_F(Outages, IncludeAHungPrimaryUnlessCommitsArrive) {
    script.respond("pg1", "hung");
    script.commit(script.now() + seconds(5));
    script.advance();
    script.respond("pg1", "primary");
    script.advance();
    EXPECT_THAT(changes(), testing::IsEmpty());
    script.respond("pg1", "hung");
    script.advance(seconds(40));
    script.respond("pg1", "primary");
    script.advance();
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, seconds(45) + WriteMeter::k_margin);
    EXPECT_FALSE(outage.is_crash);
}

TEST_F(Outages, LastUntilTheStandbyOfTheNewPrimaryIsConnected) {
    script.key("config", R"({"synchronous_mode":true})");
    script.key("sync", R"({"leader":"pg2","sync_standby":"pg3"})");
    fail_over("pg1", "pg2");
    script.respond("pg3", "");
    script.advance();
    script.respond("pg3", "replica");
    script.advance();
    EXPECT_EQ(only_outage().length, seconds(10) + WriteMeter::k_margin);
}

TEST_F(Outages, AreProvenWhileANewPrimaryWaitsForItsQuorum) {
    script.key("config", R"({"synchronous_mode":"quorum"})");
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg2,pg3","quorum":1})");
    script.advance();
    fail_over("pg1", "pg2");
    script.respond("pg1", "stopped");
    script.respond("pg3", "");
    poll_each_second(4);
    script.respond("pg3", "replica");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, seconds(3));
}

// Found by tests/chaos, seed 291243.
TEST_F(Outages, DoNotEndWithAResponseFromBeforeTheEndOfTheWaitForAQuorum) {
    script.key("config", R"({"synchronous_mode":"quorum"})");
    script.key("sync", R"({"leader":"pg2","sync_standby":"pg1","quorum":0})");
    fail_over("pg1", "pg2");
    script.respond("pg1", "stopped");
    script.advance();
    script.key("sync", R"({"leader":"pg2","quorum":0})");
    script.set_delay("pg2", seconds(-2));
    script.advance();
    EXPECT_EQ(only_outage().limits.at_most, seconds(10) + WriteMeter::k_margin);
}

TEST_F(Outages, ThreeCrashesBetweenPollsAreAProblem) {
    script.start_primary();
    script.advance();
    for (int crash = 0; crash < 3; ++crash) {
        EXPECT_THAT(script.open(), testing::IsEmpty());
        script.start_primary();
        script.advance(seconds(30));
        EXPECT_TRUE(only_outage().is_crash);
    }
    EXPECT_THAT(script.open(), testing::ElementsAre("restless"));
}

// Found by tests/chaos, seed 291253.
TEST_F(Outages, OfARestartBeforeTheLastCommitHaveNoLength) {
    script.start_primary();
    script.advance();
    script.respond("pg1", "");
    script.advance();
    script.start_primary();
    const patroni::WallTime started = script.now();
    script.commit(started + seconds(10));
    script.advance(seconds(10));
    script.respond("pg1", "primary");
    script.advance(seconds(3));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.began, started - WriteMeter::k_margin);
    EXPECT_EQ(outage.limits.at_most, std::nullopt);
}

TEST_F(Outages, LastThroughARestartOfTheConsole) {
    script.respond("pg1", "replica");
    script.remove("leader");
    script.advance();
    restart_console();
    fail_over("pg1", "pg2");
    script.advance();
    EXPECT_EQ(only_outage().length, seconds(10) + WriteMeter::k_margin);
    EXPECT_LT(script.cluster.roles().spans().front().begin, script.now() - seconds(9));
}

TEST_F(Outages, OfAStoppedConsoleComeFromTheHistoryWithoutATime) {
    const auto promotion = [&](int minutes, const char* leader) {
        return R"([1,1,"x",")" + patroni::to_iso(script.now() + std::chrono::minutes(minutes)) +
               R"(",")" + leader + R"("])";
    };
    script.key("history", "[" + promotion(-5, "pg1") + "," + promotion(10, "pg2") + "," +
                              promotion(20, "pg1") + "]");
    restart_console();
    script.advance(std::chrono::hours(1));
    const auto all = changes();
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(all[0].to + all[1].to, "pg2pg1");
    EXPECT_EQ(all[1].at, script.now() - std::chrono::minutes(40));
    EXPECT_EQ(all[1].is_planned, std::nullopt);
    EXPECT_EQ(all[1].outage.value().length, std::nullopt);
}

TEST_F(Outages, ThatAnEarlierReleaseHasRecordedAreNotAddedAgain) {
    const patroni::WallTime stop = script.now();
    const auto promotion = [&](int after, const char* leader) {
        return R"([1,1,"x",")" + patroni::to_iso(stop + seconds(after)) + R"(",")" + leader +
               R"("])";
    };
    script.key("history", "[" + promotion(100, "pg2") + "," + promotion(201, "pg3") + "," +
                              promotion(301, "pg2") + "]");
    restart_console();
    script.cluster.leadership().skip_recorded(
        {{.at = stop + seconds(200), .from = {}, .to = "pg3"},
         {.at = stop + seconds(300), .from = {}, .to = "pg2"}});
    fail_over("pg1", "pg2");
    script.advance(seconds(400));
    const auto all = changes();
    ASSERT_EQ(all.size(), 1U) << "no release was running at the first promotion";
    EXPECT_EQ(all[0].at, stop + seconds(100));
}

TEST_F(Outages, DoNotIncludeTheAbsenceOfTheConsole) {
    restart_console();
    script.respond("pg1", "replica");
    script.advance(std::chrono::hours(72));
    script.respond("pg1", "primary");
    script.advance();
    EXPECT_EQ(only_outage().length, std::nullopt);
}

TEST_F(Outages, DuringAShortStopOfTheConsoleHaveNoLength) {
    restart_console();
    fail_over("pg1", "pg2");
    script.commit(script.now() + seconds(19));  // Of the new primary.
    script.advance(seconds(20));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, std::nullopt);
    EXPECT_EQ(outage.limits, OutageLimits());
}

TEST_F(Outages, KeepOnlyTheirProvenPartAcrossAFreeze) {
    script.respond("pg1", "replica");
    poll_each_second(4);
    script.cluster.leadership().on_absence(script.now());
    script.advance(seconds(10));
    restart_console();
    script.respond("pg1", "primary");
    poll_each_second(1);
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, std::nullopt);
    EXPECT_EQ(outage.limits, OutageLimits{.at_least = seconds(3)});
}

TEST_F(Outages, HaveNoLengthIfTheClockWasSetBack) {
    script.respond("pg1", "replica");
    poll_each_second(4);
    script.cluster.leadership().on_clock_set_back(script.now() - seconds(60));
    script.respond("pg1", "primary");
    script.advance(seconds(-59));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, std::nullopt);
    EXPECT_EQ(outage.limits.at_least, seconds(3));
}

TEST_F(Outages, HaveNoLengthIfPollsAreMissing) {
    fail_over("pg1", "pg2");
    script.advance(seconds(100));
    EXPECT_EQ(only_outage().length, std::nullopt);
}

TEST_F(Outages, AfterAnAbsenceHaveALength) {
    restart_console();
    script.commit(script.now() + seconds(599));
    script.respond("pg1", "replica");
    script.advance(seconds(600));
    script.respond("pg1", "primary");
    script.advance();
    EXPECT_EQ(only_outage().length, seconds(6) + WriteMeter::k_margin);
}

TEST_F(Outages, AreNotShortenedByCommitsOfAnUnannouncedPrimary) {
    script.is_store_down = true;
    script.commit(script.now() + seconds(29));
    script.respond("pg1", "replica");
    script.respond("pg2", "primary");
    script.advance(seconds(30));
    EXPECT_EQ(only_outage().length, seconds(30) + WriteMeter::k_margin);
}

TEST_F(Outages, ARestartOfTheConsoleDoesNotRestartAnAlertDelay) {
    script.respond("pg3", "");
    script.advance();
    script.advance(seconds(50));
    restart_console();
    script.advance(seconds(11));
    EXPECT_THAT(script.open(), testing::ElementsAre("no_answer"));
}

TEST_F(Outages, TheMemoryHasNoPassword) {
    script.key("config", R"({"ttl":20,"postgresql":{"pgpass":"secret"}})");
    script.advance();
    EXPECT_THAT(encode(script.cluster.memory(script.now())),
                testing::Not(testing::HasSubstr("secret")));
}

}  // namespace
}  // namespace console
