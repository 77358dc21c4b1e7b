#include "console/fleet/advice.hpp"
#include "console/fleet/memory_codec.hpp"
#include "unit/console/cluster_script.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace console {
namespace {

using patroni::sql_check::TestResult;
using std::chrono::seconds;
using ::testing::ElementsAre;

/// One test each second, counted from the last poll.
void add_tests(ClusterScript& script, int first, int last, TestResult result) {
    for (int second = first; second <= last; ++second) {
        const patroni::WallTime at = script.now() + seconds(second);
        script.cluster.on_evidence({.member = "pg1",
                                    .login = patroni::sql_check::LoginResult::accepted,
                                    .is_read_only = false,
                                    .test = result,
                                    .began = at,
                                    .ended = at});
    }
}

ClusterScript tested_cluster() {
    ClusterScript script = healthy_cluster();
    add_tests(script, 1, 1, TestResult::committed);
    script.advance(seconds(1));
    return script;
}

void restart_console(ClusterScript& script) {
    const ClusterMemory memory = decode_cluster_memory(encode(script.cluster.memory(script.now())));
    const std::vector<TimedProblem> problems = script.cluster.problems();
    script.cluster = WatchedCluster("demo", std::nullopt);
    script.cluster.expect_evidence();
    script.cluster.restore(problems, {});
    script.cluster.restore(memory);
}

TEST(TestWrites, MeasureAnOutageBetweenTwoPolls) {
    ClusterScript script = tested_cluster();
    add_tests(script, 1, 10, TestResult::committed);
    add_tests(script, 11, 15, TestResult::waited);
    add_tests(script, 16, 30, TestResult::committed);
    script.advance(seconds(30));
    const auto changes = script.cluster.leadership().pop_finished_changes();
    ASSERT_EQ(changes.size(), 1U);
    EXPECT_EQ(changes.front().outage->limits.at_least, seconds(4));
    EXPECT_EQ(changes.front().outage->limits.at_most, seconds(6));
}

class CommitGaps : public testing::Test {
protected:
    /// One test that takes this long, and a poll. Returns true if the test asks for that poll.
    bool test(patroni::sql_check::Evidence evidence, seconds length = seconds(1)) {
        evidence.began = script.now();
        evidence.ended = script.now() + length;
        const bool needs_poll = script.cluster.on_evidence(evidence);
        script.advance(length);
        return needs_poll;
    }
    bool commit(const char* member = "pg1", seconds length = seconds(1)) {
        return test({.member = member,
                     .login = patroni::sql_check::LoginResult::accepted,
                     .is_read_only = false,
                     .test = TestResult::committed},
                    length);
    }
    void time_out(int count, const char* member = "pg1") {
        for (int round = 0; round < count; ++round) {
            test({.member = member, .error = "no response in time"}, seconds(10));
        }
    }
    void fail_over() {
        script.member("pg1", "replica");
        script.member("pg2", "primary");
        script.key("leader", "pg2");
        script.advance(seconds(1));
    }
    std::vector<LeaderChange> changes() {
        return script.cluster.leadership().pop_finished_changes();
    }
    Outage only_outage() {
        const auto all = changes();
        EXPECT_EQ(all.size(), 1U);
        return all.at(0).outage.value();
    }

    ClusterScript script = tested_cluster();
};

TEST_F(CommitGaps, AreUnconfirmedOutagesWhilePatroniReportsNoFault) {
    time_out(7);
    EXPECT_THAT(changes(), testing::IsEmpty());
    commit();
    commit();
    const Outage outage = only_outage();
    EXPECT_EQ(outage.limits, (OutageLimits{seconds(0), seconds(71)}));
    EXPECT_TRUE(outage.is_unconfirmed);
    EXPECT_EQ(outage.observed_cause, "no_test_commit");
}

TEST_F(CommitGaps, AreNoOutagesIfTheyAreShort) {
    test({.member = "pg1", .error = "connection reset"}, seconds(3));
    commit();
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(CommitGaps, IncludeATestThatHangsAndThenCommits) {
    EXPECT_TRUE(commit("pg1", seconds(7)));
    EXPECT_FALSE(commit());
    EXPECT_EQ(only_outage().length, seconds(7));
}

TEST_F(CommitGaps, AreUnconfirmedIfTheWholeHostIsUnreachable) {
    script.respond("pg1", "");
    time_out(2);
    EXPECT_THAT(state_text(script.cluster),
                testing::StartsWith("No test write has committed since"));
    EXPECT_THAT(state_text(script.cluster), testing::Not(testing::HasSubstr("is running")));
    script.respond("pg1", "primary");
    commit();
    EXPECT_TRUE(only_outage().is_unconfirmed);
    EXPECT_THAT(state_text(script.cluster), testing::StartsWith("Primary pg1 has committed"));
}

TEST_F(CommitGaps, AreConfirmedIfPatroniCannotQueryThePrimary) {
    script.respond("pg1", "full disk");
    time_out(2);
    script.respond("pg1", "primary");
    commit();
    EXPECT_FALSE(only_outage().is_unconfirmed);
}

TEST_F(CommitGaps, WithAFailoverAreOneConfirmedOutage) {
    script.respond("pg1", "");
    time_out(3);
    fail_over();
    time_out(1);  // This test still goes to the old primary.
    commit("pg2");
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, seconds(31));
    EXPECT_FALSE(outage.is_unconfirmed);
}

TEST_F(CommitGaps, AreNotConfirmedByALaterLeaderChange) {
    time_out(6);
    fail_over();
    commit("pg2");
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, seconds(61));
    EXPECT_TRUE(outage.is_unconfirmed);
}

TEST_F(CommitGaps, ContinueOnTheNewPrimary) {
    fail_over();
    EXPECT_FALSE(only_outage().is_unconfirmed);
    time_out(2, "pg2");
    commit("pg2");
    EXPECT_EQ(only_outage().length, seconds(21));
}

TEST_F(CommitGaps, DoNotIncludeASuspendedConsole) {
    // The result of the test can arrive before the absence is noticed.
    const patroni::WallTime suspended_at = script.now();
    add_tests(script, 20, 20, TestResult::committed);
    script.cluster.leadership().on_absence(suspended_at);
    script.advance(seconds(20));
    commit();

    // It can also arrive between that and the next poll, or after the poll.
    script.cluster.leadership().on_absence(script.now());
    add_tests(script, 20, 20, TestResult::committed);
    script.advance(seconds(20));
    commit();

    script.cluster.leadership().on_absence(script.now());
    script.advance(seconds(20));
    commit();
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(CommitGaps, DoNotIncludeAStoppedConsole) {
    restart_console(script);
    script.advance(seconds(30));
    commit();
    commit();
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(CommitGaps, LastThroughARestartOfTheConsole) {
    time_out(2);
    restart_console(script);
    script.advance(seconds(1));
    test({.member = "pg1", .error = "no route to host"});
    time_out(1);
    commit();
    EXPECT_EQ(only_outage().length, seconds(33));
}

TEST_F(CommitGaps, DoNotIncludeARefusedLoginOfTheTestRole) {
    for (int round = 0; round < 60; ++round) {
        test({.member = "pg1", .error = "wrong password", .is_role_unusable = true});
    }
    commit();
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(CommitGaps, OfAReadOnlyPrimaryDoNotEndWithARefusedLogin) {
    for (int round = 0; round < 60; ++round) {
        test({.member = "pg1",
              .login = patroni::sql_check::LoginResult::accepted,
              .is_read_only = true});
    }
    ASSERT_THAT(script.open(), ElementsAre("read_only"));
    for (int round = 0; round < 60; ++round) {
        test({.member = "pg1", .error = "wrong password", .is_role_unusable = true});
    }
    EXPECT_THAT(script.open(), testing::Contains("read_only"));
    EXPECT_THAT(changes(), testing::IsEmpty());
    for (int round = 0; round < 60; ++round) {
        commit();
    }
    EXPECT_THAT(script.open(), testing::IsEmpty());
    EXPECT_GE(only_outage().length, seconds(120));
}

TEST_F(CommitGaps, EndIfTheConsoleIsRestartedWithoutTestWrites) {
    time_out(2);
    restart_console(script);
    test({.member = "pg1",
          .login = patroni::sql_check::LoginResult::accepted,
          .is_read_only = false});
    EXPECT_EQ(only_outage().length, seconds(21));
}

TEST_F(CommitGaps, NeedAFirstCommit) {
    script = healthy_cluster();
    time_out(3);
    fail_over();
    EXPECT_EQ(only_outage().length, seconds(1));
}

TEST(FirstLogin, ContinuesAProblemAndItsOutageAfterARestart) {
    ClusterScript script = tested_cluster();
    for (int poll = 0; poll < 12; ++poll) {
        add_tests(script, 1, 5, TestResult::waited);
        script.advance(seconds(5));
    }
    ASSERT_THAT(script.open(), ElementsAre("writes_wait"));
    const patroni::WallTime since = script.cluster.problems().front().since;

    restart_console(script);
    script.advance(seconds(1));
    EXPECT_FALSE(script.cluster.checked_at());
    EXPECT_EQ(script.cluster.status_for_login().primary, "pg1");

    add_tests(script, 2, 2, TestResult::waited);
    script.advance(seconds(2));
    ASSERT_THAT(script.open(), ElementsAre("writes_wait"));
    EXPECT_EQ(script.cluster.problems().front().since, since);
    EXPECT_TRUE(script.cluster.leadership().pop_finished_changes().empty());

    add_tests(script, 1, 2, TestResult::committed);
    script.advance(seconds(2));
    EXPECT_TRUE(script.open().empty());
    EXPECT_EQ(script.cluster.leadership().pop_finished_changes().size(), 1U);
}

TEST(FirstLogin, IsAlsoAResultIfItFails) {
    ClusterScript script = healthy_cluster();
    restart_console(script);
    script.advance(seconds(1));
    EXPECT_TRUE(script.cluster.on_evidence({.member = "pg1", .error = "no response in time"}));
    script.advance(seconds(5));
    EXPECT_TRUE(script.cluster.status().has_problem(patroni::problem_kind::sql_unread));
}

TEST(FirstLogin, IsNotAwaitedWithoutAPrimary) {
    ClusterScript script = healthy_cluster();
    restart_console(script);
    script.remove("leader");
    script.member("pg1", "replica");
    script.advance(seconds(1));
    EXPECT_EQ(script.cluster.checked_at(), script.now());
}

}  // namespace
}  // namespace console
