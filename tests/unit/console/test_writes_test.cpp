#include "unit/console/cluster_script.hpp"

#include <gtest/gtest.h>

namespace console {
namespace {

using patroni::sql::TestResult;
using std::chrono::seconds;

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

}  // namespace
}  // namespace console
