// Outages in synchronous mode, where commits can wait although the primary responds.
#include "outages_fixture.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

TEST_F(Outages, OfAnUnreachablePrimaryAreProvenByItsSynchronousStandby) {
    begin_busy_synchronous_mode();
    EXPECT_EQ(failover_after("").limits.at_least, milliseconds(20'800));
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

TEST_F(Outages, DoNotBeginWithACommitAfterTheReplacementOfOneOfTwoStandbys) {
    begin_busy_synchronous_mode();
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg2,pg3"})");
    script.commit(script.now() + seconds(5));
    script.advance();
    script.respond("pg2", "");
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
    script.commit(script.now() + seconds(3));
    script.advance(seconds(3));
    EXPECT_GE(only_outage().limits.at_most, seconds(3));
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

// Found by tests/chaos, seed 9303922.
TEST_F(Outages, OfASwitchoverMayHaveBegunWhenTheCommitsStopped) {
    begin_busy_synchronous_mode();
    poll_each_second(30);
    script.key("failover", R"({"leader":"pg1","member":"pg2"})");
    poll_each_second(1);
    fail_over("pg1", "pg2");
    script.remove("sync");
    script.advance(seconds(3));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.is_planned, true);
    EXPECT_EQ(outage.length, seconds(3) + WriteMeter::k_margin);
    EXPECT_GE(outage.limits.at_most, seconds(31 + 3));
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

// A client begins to wait, or autovacuum commits without waiting.
TEST_F(Outages, AreProvenThroughACommitWhileTheCommitsAreBlocked) {
    begin_busy_synchronous_mode();
    script.key("config", R"({"synchronous_mode":true,"synchronous_mode_strict":true})");
    script.key("sync", R"({"leader":"pg1"})");
    poll_each_second(20);
    ASSERT_TRUE(script.cluster.status().has_problem("writes_wait"));
    script.commit(script.now());
    poll_each_second(10);
    script.key("config", "{}");
    poll_each_second(1);
    EXPECT_GE(only_outage().limits.at_least, seconds(29));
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

TEST_F(Outages, DoNotEndWithAWaitingCommitBeforeTheResponseOfTheStandby) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "");
    script.advance();
    script.respond("pg2", "replica");
    script.keep_commit("pg2");
    script.commit(script.now() + seconds(3));
    script.set_delay("pg1", seconds(-2));
    script.set_delay("pg3", seconds(-2));
    script.advance();
    EXPECT_EQ(only_outage().limits.at_most, seconds(10) + WriteMeter::k_margin);
}

// Found by tests/chaos, seed 10264504.
TEST_F(Outages, DoNotBeginWithAResponseFromBeforeTheFirstStandby) {
    script.key("config", R"({"synchronous_mode":true})");
    script.key("sync", R"({"leader":"pg1"})");
    script.advance();
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg2"})");
    script.respond("pg2", "");  // So pg1 does not list it.
    script.set_delay("pg1", seconds(-2));
    script.advance();
    ASSERT_TRUE(script.cluster.status().sync.value().may_block_commits);
    script.respond("pg2", "replica");
    script.set_delay("pg1", seconds(0));
    script.advance();
    EXPECT_THAT(changes(), testing::IsEmpty());
}

// Found by tests/chaos, seed 7490.
TEST_F(Outages, DoNotEndWithAResponseFromBeforeTheStandbyWasGivenUp) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "");
    poll_each_second(10);
    script.key("sync", R"({"leader":"pg1"})");
    script.set_delay("pg1", seconds(-1));
    script.advance(seconds(2));
    script.set_delay("pg1", seconds(0));
    script.start_primary();
    poll_each_second(1);
    EXPECT_GE(only_outage().limits.at_most, seconds(13));
}

// Found by tests/chaos, seed 7309.
TEST_F(Outages, IncludeTheWaitForADeadConnectionThatPatroniHasChosen) {
    script.key("config", R"({"synchronous_mode":true})");
    script.key("sync", R"({"leader":"pg1"})");
    script.stop_streaming();
    script.advance();
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg2"})");
    poll_each_second(10);
    script.key("sync", R"({"leader":"pg1"})");
    poll_each_second(1);
    EXPECT_GE(only_outage().limits.at_most, seconds(11));
}

// Found by tests/chaos, seed 10264502.
TEST_F(Outages, OfALostStandbyLastWhileTheDcsIsDown) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "");
    poll_each_second(10);
    script.is_store_down = true;
    poll_each_second(100);
    EXPECT_THAT(changes(), testing::IsEmpty());
    script.is_store_down = false;
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
    poll_each_second(1);
    const Outage outage = only_outage();
    EXPECT_GE(outage.limits.at_most, seconds(111));
    EXPECT_LE(outage.limits.at_least, seconds(10)) << "the DCS may have worked for Patroni";
}

TEST_F(Outages, OfALostStandbyLastThroughARestartOfTheConsoleWithoutTheDcs) {
    begin_busy_synchronous_mode();
    script.is_store_down = true;
    script.respond("pg2", "");
    poll_each_second(10);
    restart_console();
    poll_each_second(10);
    EXPECT_TRUE(script.cluster.status().sync.value().may_block_commits);
    script.is_store_down = false;
    script.remove_keys();
    poll_each_second(1);
    EXPECT_TRUE(script.cluster.status().sync.value().may_block_commits) << "the DCS is empty";
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(Outages, DoNotBeginWithARestartOfTheConsoleIfCommitsWaitForNoStandby) {
    script.key("config", R"({"synchronous_mode":true,
                             "postgresql":{"parameters":{"synchronous_commit":"off"}}})");
    script.advance();
    script.is_store_down = true;
    restart_console();
    poll_each_second(10);
    script.is_store_down = false;
    poll_each_second(1);
    EXPECT_THAT(changes(), testing::IsEmpty());
}

// Only the console has lost the DCS, so Patroni has given up the standby.
TEST_F(Outages, AreNotRepeatedWhileCommitsArriveWithoutTheLostStandby) {
    begin_busy_synchronous_mode();
    script.is_store_down = true;
    script.respond("pg2", "");
    for (int round = 0; round < 40; ++round) {
        if (round % 3 > 0) {
            script.commit(script.now() + seconds(5));
        }
        script.advance();
    }
    const Outage outage = only_outage();
    EXPECT_EQ(outage.limits.at_least, seconds(0));
    EXPECT_EQ(outage.limits.at_most, std::nullopt) << "these commits may be waiting";
}

TEST_F(Outages, OfALostStandbyLastUntilPatroniReplacesIt) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "");
    poll_each_second(100);
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
    poll_each_second(1);
    EXPECT_GE(only_outage().limits.at_least, seconds(99));
}

TEST_F(Outages, DoNotBeginWithTheLossOfTheDcsIfItNamedNoStandby) {
    script.key("config", R"({"synchronous_mode":true})");
    script.key("sync", R"({"leader":"pg1"})");
    script.advance();
    script.is_store_down = true;
    poll_each_second(10);
    script.is_store_down = false;
    poll_each_second(1);
    EXPECT_THAT(changes(), testing::IsEmpty());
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

// Found by tests/chaos, seed 7601.
TEST_F(Outages, IncludeAHungStandbyThatIsTheOnlyOne) {
    script.remove("members/pg3");
    script.respond("pg3", "stopped");
    begin_busy_synchronous_mode();
    script.respond("pg2", "hung");
    poll_each_second(11);
    script.respond("pg2", "replica");
    script.commit(script.now() + seconds(1));
    poll_each_second(1);
    const Outage outage = only_outage();
    EXPECT_EQ(outage.limits.at_least, seconds(0));
    EXPECT_EQ(outage.limits.at_most, seconds(12) + WriteMeter::k_margin);
}

// Found by tests/chaos, seed 1075743.
TEST_F(Outages, AreNotProvenByAStandbyThatDoesNotStream) {
    begin_busy_synchronous_mode();
    script.stop_streaming();
    script.respond("pg2", "hung");
    poll_each_second(11);
    script.respond("pg2", "replica");
    script.remove("sync");
    script.key("config", "{}");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, seconds(0));
}

TEST_F(Outages, DoNotBeginIfCommitsArriveWhileThePrimaryRespondsLate) {
    begin_busy_synchronous_mode();
    script.respond("pg2", "hung");
    script.set_delay("pg3", seconds(-2));
    script.commit(script.now() + seconds(3));
    script.advance();
    script.respond("pg2", "replica");
    script.commit(script.now() + seconds(5));
    script.advance();
    EXPECT_THAT(changes(), testing::IsEmpty());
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

// Found by tests/chaos, seed 5834295.
TEST_F(Outages, BeginAtTheLastCommitThatAQuorumHasReplayed) {
    const auto upper_limit = [&](const std::string& quorum) {
        script = healthy_cluster();
        script.key("config", R"({"synchronous_mode":"quorum"})");
        script.key("sync", R"({"leader":"pg1","sync_standby":"pg2,pg3","quorum":)" + quorum + "}");
        script.commit(script.now() + seconds(5));
        script.advance();
        script.keep_commit("pg3");
        script.respond("pg1", "");
        script.commit(script.now() + seconds(20));
        script.advance(seconds(20));
        script.member("pg2", "primary");
        script.key("leader", "pg2");
        script.remove("sync");
        script.advance(seconds(3));
        return only_outage().limits.at_most;
    };
    EXPECT_EQ(upper_limit("1"), seconds(3) + WriteMeter::k_margin);
    EXPECT_EQ(upper_limit("0"), seconds(23) + WriteMeter::k_margin) << "both must confirm";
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

}  // namespace
}  // namespace console
