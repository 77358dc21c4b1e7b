#include "change_steps/pod_change.hpp"

#include "base/text.hpp"
#include "codec/kubectl.hpp"
#include "support/own_file.hpp"
#include "unit/change_rules/clusters.hpp"

#include <gmock/gmock.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

namespace patroni::testing::pod_change {
namespace {

using ::testing::ElementsAre;
using ::testing::EndsWith;

class PodChange : public ::testing::Test {
protected:
    PodChange() {
        plan.scope = "hippo-ha@shop";
        plan.seen = demo_cluster();
    }
    std::string command(Action action) {
        plan.action = std::move(action);
        const auto words = change_steps::patronictl_command(plan, "pg3");
        return words ? joined(*words, " ") : "";
    }
    OutcomeKind kind(const std::string& text) const {
        return change_steps::patronictl_outcome(plan, text).value().kind;
    }
    Result<change_rules::OperationResult> change(const change_rules::OperationResult& before,
                                                 bool is_cancelled = false) const {
        std::stop_source stop;
        if (is_cancelled) {
            stop.request_stop();
        }
        return change_steps::change_in_pod(
            plan, before, {}, std::chrono::steady_clock::time_point::max(), stop.get_token());
    }

    OperationPlan plan;
};

TEST_F(PodChange, IsMadeByPatronictl) {
    EXPECT_EQ(command(Switchover{.candidate = "pg2"}),
              "patronictl switchover hippo-ha --leader pg1 --candidate pg2 --force");
    EXPECT_EQ(command(RestartMembers{.how = {.only_if_pending = true}}),
              "patronictl restart hippo-ha pg3 --pending --force");
    EXPECT_EQ(command(CancelRestarts{}), "patronictl flush hippo-ha pg3 restart --force");
    EXPECT_THAT(command(SetPause{true}), EndsWith(R"(sh {"pause":true} hippo-ha --apply)"));
    EXPECT_THAT(command(PromoteCluster{}),
                EndsWith(R"(sh {"standby_cluster":null} hippo-ha --apply)"));
    EXPECT_EQ(command(RemoveCluster{}), "");
    EXPECT_EQ(command(RestartMembers{.how = {.role = Restart::Role::replica}}), "")
        << "it would lose the condition";
}

TEST_F(PodChange, KubectlGetsTheLoginOfTheSource) {
    Seeds seeds;
    seeds.name_space = "*";
    seeds.kubernetes.context = "west";
    seeds.kubernetes.kubeconfig = "a:b";
    Pod pod;
    pod.container = "database";
    const codec::PodAccess access(seeds, "hippo-ha@shop/1", "pg2", pod);
    EXPECT_EQ(joined(access.exec({"true"}), " "),
              "kubectl exec pg2 --namespace=shop --context=west --container=database -- true");
    EXPECT_THAT(access.variables(), ElementsAre("KUBECONFIG=a:b"));
}

TEST_F(PodChange, TheOutputHasTheResult) {
    plan.action = Switchover{};
    EXPECT_EQ(kind("2026-12-23 Successfully switched over to \"pg2\""), OutcomeKind::done);
    EXPECT_EQ(kind("Switchover failed, details: 412, no candidate\n"), OutcomeKind::rejected);
    EXPECT_EQ(kind("Switchover failed, details: 503, Switchover status unknown\n"),
              OutcomeKind::unknown);
    EXPECT_EQ(
        change_steps::patronictl_outcome(
            plan,
            "Switchover result unknown, details: 503, Switchover status unknown after 20 seconds")
            ->reason,
        Reason::status_unknown);
    EXPECT_EQ(kind("Error: Member pg1 is not the leader\ncommand terminated with exit code 1"),
              OutcomeKind::rejected);
    EXPECT_EQ(kind("error: connection lost"), OutcomeKind::unknown)
        << "the change may have been made";
    EXPECT_FALSE(
        change_steps::patronictl_outcome(plan, "Error from server (Forbidden): pods is forbidden"))
        << "nothing was started";
    plan.action = Switchover{.at = WallTime()};
    EXPECT_EQ(kind("2026-12-23 10:00:00 Switchover scheduled\n"), OutcomeKind::scheduled);
}

TEST_F(PodChange, MembersThatHaveMadeTheChangeAreLeftOut) {
    plan.action = ReloadMembers{};
    plan.requests = {{"pg1", {}, ""}, {"pg3", {}, ""}};
    Outcome done;
    done.kind = OutcomeKind::done;
    change_rules::OperationResult before;
    for (const char* name : {"pg1", "pg3"}) {
        before.steps.push_back({name, done});
    }
    EXPECT_EQ(change(before)->outcome.kind, OutcomeKind::done);
    before.steps.pop_back();
    EXPECT_THAT(change(before).error().message, ::testing::HasSubstr("No pod is running"));
    EXPECT_EQ(change(before, true)->steps.back().outcome.error().kind, ErrorKind::cancelled);
}

TEST_F(PodChange, AStopEndsAHungKubectl) {
    const std::string directory = own_file("bin");
    std::filesystem::create_directories(directory);
    std::ofstream(directory + "/kubectl") << "#!/bin/sh\nexec /bin/sleep 3600\n";
    std::filesystem::permissions(directory + "/kubectl", std::filesystem::perms::owner_all);
    const std::string path = std::getenv("PATH");
    ::setenv("PATH", directory.c_str(), 1);
    plan.action = SetPause{};
    plan.seen.members.front().pod.emplace();
    std::stop_source stop;
    stop.request_stop();
    const auto result = change_steps::change_in_pod(
        plan, {}, {}, std::chrono::steady_clock::now() + std::chrono::minutes(1), stop.get_token());
    ::setenv("PATH", path.c_str(), 1);
    EXPECT_EQ(result.value().outcome.kind, OutcomeKind::unknown);
    EXPECT_EQ(result.value().outcome.reason, Reason::cancelled);
}

TEST_F(PodChange, ARefusalForAnotherReasonIsNotForced) {
    Seeds seeds;
    seeds.kubernetes.uses_kubectl = true;
    change_rules::OperationResult result;
    result.outcome.kind = OutcomeKind::rejected;
    result.outcome.error.emplace().http_status = 403;
    EXPECT_TRUE(change_steps::needs_pod(plan, result, seeds));
    for (const Reason reason : {Reason::leader_mismatch, Reason::conflict, Reason::cancelled}) {
        result.outcome.reason = reason;
        EXPECT_FALSE(change_steps::needs_pod(plan, result, seeds));
    }
}

TEST_F(PodChange, ARunningReinitializationIsNotInterrupted) {
    plan.action = ReinitializeMembers{};
    plan.requests = {{"pg3", {}, ""}};
    plan.seen.members.front().pod.emplace();
    plan.seen.members.back().state = "creating replica";
    EXPECT_EQ(change({}).error().kind, ErrorKind::conflict);
}

}  // namespace
}  // namespace patroni::testing::pod_change
