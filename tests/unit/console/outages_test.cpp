#include "outages_fixture.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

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

// Found by tests/chaos, seed 9677293.
TEST_F(Outages, OfAHungBusyPrimaryHaveCloseLimitsBesideASlowReplica) {
    script.keep_commit("pg3");
    script.set_delay("pg1", seconds(-2));
    script.set_delay("pg2", seconds(-2));
    script.commit(script.now() + seconds(3));
    script.advance();
    script.respond("pg1", "hung");
    poll_each_second(20);
    script.respond("pg1", "primary");
    poll_each_second(1);
    EXPECT_GE(only_outage().limits.at_least, seconds(19));
}

TEST_F(Outages, OfAnUnreachablePrimaryAreProvenOnlyWithoutItsLock) {
    const Outage outage = failover_after("");
    EXPECT_EQ(outage.limits.at_least, milliseconds(2'900));
    EXPECT_EQ(outage.limits.at_most, milliseconds(21'500));
}

// Found by tests/chaos, seed 9677295.
TEST_F(Outages, WithoutALeaderAreProvenByAPollThatEndsAfterTheLockIsTaken) {
    script.respond("pg1", "stopped");
    script.remove("leader");
    poll_each_second(7);
    script.key("leader", "pg2");
    script.set_delay("pg2", seconds(-2));
    script.advance(seconds(2));
    script.member("pg2", "primary");
    script.set_delay("pg2", seconds(0));
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, milliseconds(7'900));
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

TEST_F(Outages, DoNotIncludeTheTimeOfAPausedPrimaryWithoutItsLock) {
    script.key("config", R"({"pause":true})");
    script.remove("leader");
    for (int round = 0; round < 20; ++round) {
        script.commit(script.now() + seconds(5));
        script.advance();
    }
    script.key("config", "{}");
    fail_over("pg1", "pg2");
    script.advance(seconds(2));
    EXPECT_LE(only_outage().limits.at_most.value(), seconds(3));
}

TEST_F(Outages, AreNotProvenWhileAPausedMemberMayHaveBeenPromotedByHand) {
    script.key("config", R"({"pause":true})");
    script.stop_streaming();
    script.respond("pg3", "without Patroni");
    script.respond("pg1", "stopped");
    script.remove("leader");
    poll_each_second(10);
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::unknown);
    EXPECT_EQ(script.cluster.writes_down_since(), std::nullopt);
    fail_over("pg1", "pg3");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, seconds(0));
}

// Found by tests/chaos, seed 968701. Pools with member URLs write on if no failover can follow.
TEST_F(Outages, AreNotProvenByAFreeLockWhileTheOldPrimaryAcceptsConnections) {
    script.stop_streaming();
    script.respond("pg1", "without Patroni");
    script.remove("leader");
    poll_each_second(30);
    script.member("pg2", "primary");
    script.key("leader", "pg2");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, seconds(0));
}

TEST_F(Outages, AreProvenInAPauseIfNoUnresponsiveMemberIsRunning) {
    script.key("config", R"({"pause":true})");
    script.stop_streaming();
    script.respond("pg3", "stopped");
    script.respond("pg1", "stopped");
    script.remove("leader");
    poll_each_second(10);
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::no_leader);
    fail_over("pg1", "pg2");
    poll_each_second(1);
    EXPECT_GE(only_outage().limits.at_least, seconds(9));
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

// Found by tests/chaos, seed 10250622.
TEST_F(Outages, AreProvenUntilTheStartOfAPrimaryThatHasMissedAPoll) {
    script.commit(script.now() + seconds(5));
    script.advance();
    script.stop_streaming();
    script.respond("pg1", "stopped");
    poll_each_second(3);
    script.respond("pg1", "expired certificate");  // Only its PostgreSQL responds.
    script.advance(seconds(3));
    script.start_primary();
    poll_each_second(1);
    script.respond("pg1", "primary");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, milliseconds(5'900));
}

TEST_F(Outages, AreProvenAcrossAPollThatALockHolderHasMissedBeforeItsPromotion) {
    script.start_primary();
    script.commit(script.now() + seconds(5));
    script.advance();
    script.respond("pg1", "stopped");
    script.key("leader", "pg2");
    poll_each_second(3);
    script.respond("pg2", "");
    poll_each_second(1);
    script.respond("pg2", "replica");
    poll_each_second(3);
    script.member("pg2", "primary");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, milliseconds(6'900));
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

TEST_F(Outages, EndWhenCommitsResumeAlthoughPatroniCannotQueryThePrimary) {
    script.commit(script.now() + seconds(5));
    script.advance();
    script.respond("pg1", "full disk");
    poll_each_second(4);
    for (int second = 0; second < 60; ++second) {
        script.commit(script.now() + seconds(1));
        poll_each_second(1);
    }
    script.respond("pg1", "primary");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_most, seconds(5) + WriteMeter::k_margin);
}

TEST_F(Outages, IncludeTheTimeInWhichPatroniCannotQueryThePrimary) {
    script.commit(script.now() + seconds(5));
    script.advance();
    script.respond("pg1", "full disk");
    poll_each_second(10);
    script.respond("pg1", "primary");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_most, seconds(11) + WriteMeter::k_margin);
}

}  // namespace
}  // namespace console
