#include "report/problem_ages.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

TEST(ProblemAges, APrimaryThatStaysWithoutTheLockIsCritical) {
    report::ProblemAges ages;
    const auto severity_at = [&](int second) {
        ClusterProblem problem{"without_lock", "pg1", "", Severity::warning,
                               std::chrono::seconds(30)};
        ages.begin(WallTime(std::chrono::seconds(second)));
        ages.update(problem);
        return problem.severity;
    };
    EXPECT_EQ(severity_at(1000), Severity::warning);
    EXPECT_EQ(severity_at(1029), Severity::warning);
    EXPECT_EQ(severity_at(1030), Severity::critical);
}

TEST(ProblemAges, CountFromTheFirstReport) {
    report::ProblemAges ages;
    const auto lasted_at = [&](int second, bool is_there = true) {
        ClusterStatus status;
        if (is_there) {
            status.problems = {{"lagging", "pg2", ""}};
        }
        StatusReport report;
        report.observed_at = WallTime(std::chrono::seconds(1000 + second));
        report.clusters = {status};
        ages.update(report);
        return is_there ? report.clusters[0].problems[0].lasted.count() : -1;
    };
    EXPECT_EQ(lasted_at(0), 0);
    EXPECT_EQ(lasted_at(2), 2);
    lasted_at(4, false);
    EXPECT_EQ(lasted_at(8), 8) << "it was away for a moment";
    lasted_at(15, false);
    lasted_at(20, false);
    EXPECT_EQ(lasted_at(22), 0) << "it was over, and is back";
    EXPECT_EQ(lasted_at(52), 30) << "no report in between has ruled it out";
    lasted_at(57, false);
    EXPECT_EQ(lasted_at(87), 0) << "the last report did not have it";
}

}  // namespace
}  // namespace patroni::testing
