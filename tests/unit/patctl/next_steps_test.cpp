#include "patctl/render/next_steps.hpp"

#include "unit/patctl/reports.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

std::string next_for(ClusterProblem problem, bool is_only = true,
                     const std::string& state = "stopped",
                     const std::string& source = " --etcd3 h") {
    auto member = healthy(problem.member, 2, Role::replica);
    member.state = state;
    member.reasons = {problem.kind};
    auto status = cluster(Verdict::degraded, {healthy("pg1", 1, Role::primary), member});
    status.problems = {std::move(problem)};
    ::patctl::render::StatusStyle style;
    style.source = source;
    return ::patctl::render::next_steps(status, is_only, style);
}

TEST(NextSteps, FitTheProblem) {
    const std::string next = "Next:  patctl ";
    EXPECT_EQ(next_for({"no_answer", "pg2", ""}), next + "doctor --etcd3 h batman\n");
    EXPECT_EQ(next_for({"no_candidate", "", ""}), next + "explain --etcd3 h batman\n");
    EXPECT_EQ(next_for({"other_timeline", "pg2", ""}), next + "doctor --etcd3 h batman\n");
    EXPECT_EQ(next_for({"not_running", "pg2", ""}), next + "doctor --etcd3 h batman\n")
        << "Patroni starts it again by itself";
    EXPECT_EQ(next_for({"not_running", "pg 2", ""}, true, "start failed"),
              next + "doctor --etcd3 h batman\n")
        << "Patroni tries again, and refuses a restart";
    EXPECT_EQ(next_for({"lagging", "pg2", ""}), next + "doctor --etcd3 h batman\n");
    EXPECT_EQ(next_for({"no_answer", "pg2", ""}, false),
              next + "status --etcd3 h -v    patctl discover --etcd3 h\n");
    EXPECT_EQ(next_for({"lagging", "pg2", ""}, true, "stopped", " --members a,b"),
              next + "doctor --members a,b batman\n");
    EXPECT_EQ(next_for({"store_silent", "", ""}), "Next:  patctl doctor --etcd3 h\n");
}

TEST(NextSteps, StartAStoppedMemberOfAPausedCluster) {
    auto stopped = healthy("pg 2", 2, Role::replica);
    stopped.state = "start failed";
    stopped.reasons = {"not_running"};
    auto status = cluster(Verdict::degraded, {healthy("pg1", 1, Role::primary), stopped});
    status.problems = {{"not_running", "pg 2", ""}};
    status.paused = true;
    EXPECT_EQ(::patctl::render::next_steps(status, true, {}),
              "Next:  patctl restart batman 'pg 2' --dry-run\n");
}

TEST(NextSteps, StartAStoppedPrimaryOnlyIfThereIsNoOther) {
    auto stopped = healthy("pg1", 1, Role::primary);
    stopped.state = "stopped";
    stopped.reasons = {"not_running"};
    auto status = cluster(Verdict::no_leader, {stopped, healthy("pg2", 2, Role::replica)});
    status.primary.reset();
    status.paused = true;
    status.problems = {{"not_running", "pg1", ""}, {"no_leader", "", ""}};
    EXPECT_THAT(::patctl::render::next_steps(status, true, {}), HasSubstr("restart batman pg1"));
    status.verdict = Verdict::unknown;
    status.problems.back().kind = "leader_unseen";
    EXPECT_EQ(::patctl::render::next_steps(status, true, {}), "Next:  patctl doctor batman\n");
}

TEST(NextSteps, WaitForAnAutomaticFailover) {
    auto heir = healthy("pg2", 2, Role::replica);
    heir.can_take_over = heir.takes_over = true;
    auto status = cluster(Verdict::no_leader, {heir});
    status.problems = {{"no_leader", "", ""}};
    ::patctl::render::StatusStyle style;
    style.source = " --etcd3 h";
    const std::string wait = "patctl wait --etcd3 h batman --for primary";
    EXPECT_THAT(::patctl::render::next_steps(status, true, style), HasSubstr(wait));
    status.paused = true;
    EXPECT_THAT(::patctl::render::next_steps(status, true, style), Not(HasSubstr(wait)));
}

}  // namespace
}  // namespace patroni::testing
