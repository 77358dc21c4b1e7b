#include "patctl/change/pod_change.hpp"

#include "base/text.hpp"
#include "support/test_with_folder.hpp"
#include "unit/change/clusters.hpp"

#include <gmock/gmock.h>

namespace patctl {
namespace {

using patroni::Outcome;
using patroni::OutcomeKind;
using ::testing::EndsWith;
using ::testing::StartsWith;

class PodChange : public patroni::testing::TestWithFolder {
protected:
    PodChange() {
        plan.scope = "hippo-ha@shop";
        plan.seen = patroni::testing::demo_cluster();
        plan.seen.members[0].pod = patroni::Pod{"10.0.0.1", "node", "Pending", "", ""};
        plan.seen.members[1].pod = patroni::Pod{"10.0.0.2", "node", "Running", "", ""};
        plan.seen.managed_by = "PostgresCluster";
        seeds.kubernetes.context = "west";
    }
    std::string command(patroni::Action action) {
        plan.action = std::move(action);
        const auto words = pod_command(plan, seeds, std::nullopt);
        return words ? patroni::joined(*words, " ") : "";
    }
    /// The result if patronictl prints this text.
    Outcome outcome(const std::string& text, int code = 0) const {
        return run_in_pod({"sh", "-c", "echo '" + text + "'; exit " + std::to_string(code)},
                          std::chrono::seconds(10))
            .value();
    }

    patroni::OperationPlan plan;
    patroni::Seeds seeds;
};

TEST_F(PodChange, IsMadeByPatronictlInARunningPod) {
    EXPECT_EQ(command(patroni::SwitchLeader{.candidate = "pg2"}),
              "kubectl --context=west exec -n shop pg2 -c database -- patronictl switchover "
              "hippo-ha --leader pg1 --candidate pg2 --force");
    plan.requests = {{"pg1", {}, ""}, {"pg3", {}, ""}};
    EXPECT_THAT(command(patroni::RestartMembers{.how = {.only_if_pending = true}}),
                EndsWith("patronictl restart hippo-ha pg1 pg3 --pending --force"));
    EXPECT_THAT(command(patroni::SetPause{true}),
                EndsWith(R"(sh {"pause":true} hippo-ha --apply)"));
    EXPECT_EQ(command(patroni::RemoveCluster{}), "");
    plan.seen.members[1].pod.reset();
    EXPECT_EQ(command(patroni::SetPause{true}), "") << "no pod is running";
}

TEST_F(PodChange, TheOutputHasTheResult) {
    EXPECT_EQ(outcome("2026-12-23 Successfully switched over to \"pg2\"").kind, OutcomeKind::done);
    EXPECT_EQ(outcome("Success: scheduled switchover deleted").kind, OutcomeKind::done);
    const Outcome refused = outcome("Switchover failed, details: 412, no candidate");
    EXPECT_EQ(refused.kind, OutcomeKind::rejected) << "patronictl exits with 0";
    EXPECT_THAT(std::string(refused.server_text.raw()), StartsWith("Switchover failed"));
    EXPECT_EQ(outcome("something else").kind, OutcomeKind::unknown);
    EXPECT_EQ(outcome("error: connection lost", 1).kind, OutcomeKind::unknown)
        << "the change may have been made";
    for (const std::vector<std::string>& failing :
         {std::vector<std::string>{"/nonexistent"},
          std::vector<std::string>{"echo", "Error from server (Forbidden): pods is forbidden"}}) {
        EXPECT_FALSE(run_in_pod(failing, std::chrono::seconds(10))) << "nothing was started";
    }
}

}  // namespace
}  // namespace patctl
