#include "unit/console/cluster_script.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace console {
namespace {

using patroni::sql::TestResult;
using std::chrono::seconds;
using ::testing::ElementsAre;

/// One test each second, counted from the last poll.
void add_tests(ClusterScript& script, int first, int last, TestResult result) {
    for (int second = first; second <= last; ++second) {
        const patroni::WallTime at = script.now() + seconds(second);
        script.cluster.on_evidence({.member = "pg1",
                                    .login = patroni::sql::LoginResult::accepted,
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
    const ClusterMemory memory = script.cluster.memory(script.now());
    script.cluster = WatchedCluster("demo", std::nullopt);
    script.cluster.expect_evidence();
    script.cluster.restore(memory.problems, {});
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

TEST(TestWrites, WithoutAResultAreNoOutage) {
    ClusterScript script = tested_cluster();
    add_tests(script, 1, 5, TestResult::unknown);
    add_tests(script, 6, 10, TestResult::committed);
    script.advance(seconds(10));
    EXPECT_TRUE(script.cluster.leadership().pop_finished_changes().empty());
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
