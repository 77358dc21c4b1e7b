#include "change_rules/effect.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/step_rules.hpp"
#include "unit/change_rules/clusters.hpp"

#include <gtest/gtest.h>

namespace patroni::change_rules {
namespace {

using patroni::testing::demo_cluster;

Outcome outcome(OutcomeKind kind, Reason reason = Reason::none) {
    Outcome result;
    result.kind = kind;
    result.reason = reason;
    return result;
}

std::optional<Outcome> observe(Action action, OutcomeKind kind, const Cluster& now,
                               const Cluster& before = demo_cluster(),
                               const std::set<std::string>& interrupted = {}) {
    return observed_outcome(make_plan(before, std::move(action)), outcome(kind), now, interrupted);
}

Cluster led_by(const std::string& leader, const std::string& role = "primary",
               const std::string& state = "running") {
    return demo_cluster(
        {{"leader", leader},
         {"members/" + leader, R"({"api_url":"http://10.0.0.9:8008/patroni","role":")" + role +
                                   R"(","state":")" + state + "\"}"}});
}

TEST(Effect, OfASwitchoverIsAnotherPrimary) {
    const Switchover to_pg2{.candidate = "pg2"};
    EXPECT_FALSE(observe(to_pg2, OutcomeKind::done, demo_cluster()));
    EXPECT_FALSE(observe(to_pg2, OutcomeKind::unknown, demo_cluster({{"leader", ""}})));
    for (const Action& action : {Action(to_pg2), Action(Failover{"pg2"})}) {
        for (const OutcomeKind kind : {OutcomeKind::done, OutcomeKind::unknown}) {
            EXPECT_FALSE(observe(action, kind, led_by("pg2", "replica"))) << "the lock alone";
            EXPECT_FALSE(observe(action, kind, led_by("pg2", "promoted")));
            EXPECT_FALSE(observe(action, kind, led_by("pg2", "primary", "starting")));
            EXPECT_TRUE(observe(action, kind, led_by("pg2", "master"))) << "Patroni before 4.0";
            EXPECT_TRUE(observe(action, kind, led_by("pg2", "standby_leader")));
        }
    }
    const auto done = observe(to_pg2, OutcomeKind::unknown, led_by("pg2"));
    ASSERT_TRUE(done);
    EXPECT_EQ(done->kind, OutcomeKind::done);
    EXPECT_EQ(done->new_leader, "pg2");
    EXPECT_TRUE(done->as_asked());
    const auto other = observe(to_pg2, OutcomeKind::unknown, led_by("pg3"));
    ASSERT_TRUE(other);
    EXPECT_EQ(other->reason, Reason::other_member_won);
    EXPECT_FALSE(other->as_asked());
}

TEST(Effect, OfARejectionIsTheRejection) {
    const auto verdict =
        observe(Switchover{}, OutcomeKind::rejected, demo_cluster({{"leader", "pg2"}}));
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->kind, OutcomeKind::rejected);
}

TEST(Effect, OfAScheduleIsTheScheduleInTheStore) {
    const Switchover later{.candidate = "pg2",
                           .at = Timestamp::parse("2030-01-01T00:00:00.25Z")->time};
    EXPECT_FALSE(observe(later, OutcomeKind::scheduled, demo_cluster()));
    const Cluster scheduled =
        demo_cluster({{"failover", R"({"leader":"pg1","scheduled_at":"2030-01-01T00:00:00Z"})"}});
    EXPECT_EQ(observe(later, OutcomeKind::unknown, scheduled)->kind, OutcomeKind::scheduled);
    const Cluster another =
        demo_cluster({{"failover", R"({"leader":"pg1","scheduled_at":"2030-01-02T00:00:00Z"})"}});
    EXPECT_FALSE(observe(later, OutcomeKind::unknown, another)) << "that is somebody else's";
    EXPECT_FALSE(observe(CancelScheduledSwitchover{}, OutcomeKind::done, scheduled, scheduled));
    EXPECT_EQ(
        observe(CancelScheduledSwitchover{}, OutcomeKind::unknown, demo_cluster(), scheduled)->kind,
        OutcomeKind::done);
}

std::string member(const std::string& more) {
    return R"({"api_url":"http://10.0.0.3:8008/patroni","role":"replica")" + more + "}";
}

Cluster with_pg3(const std::string& more) {
    return demo_cluster({{"members/pg3", member(more)}});
}

TEST(Effect, OfARestartWithoutAResponseIsAChange) {
    const RestartMembers restart{.which = {.names = {"pg3"}}};
    const Cluster runs = with_pg3(R"(,"state":"running")");
    const Cluster waits = with_pg3(R"(,"state":"running","pending_restart":true)");
    EXPECT_TRUE(observe(restart, OutcomeKind::done, runs, runs));
    EXPECT_FALSE(observe(restart, OutcomeKind::done, with_pg3(R"(,"state":"starting")"), runs));
    EXPECT_FALSE(observe(restart, OutcomeKind::unknown, runs, runs)) << "it ran before, too";
    EXPECT_FALSE(observe(restart, OutcomeKind::unknown, waits, waits));
    EXPECT_EQ(observe(restart, OutcomeKind::unknown, runs, waits)->kind, OutcomeKind::done);
    EXPECT_EQ(observe(restart, OutcomeKind::unknown, runs, runs, {"pg3"})->kind, OutcomeKind::done);
    EXPECT_FALSE(observe(restart, OutcomeKind::unknown, runs, runs, {"pg2"}));
}

TEST(Effect, OfAScheduledRestartWithoutAResponseIsANewSchedule) {
    const RestartMembers later{.which = {.names = {"pg3"}}, .how = {.schedule = WallTime()}};
    const auto at = [](const char* time) {
        return with_pg3(R"(,"state":"running","scheduled_restart":{"schedule":")" +
                        std::string(time) + "\"}");
    };
    const Cluster none = with_pg3(R"(,"state":"running")");
    EXPECT_FALSE(observe(later, OutcomeKind::unknown, none, none));
    EXPECT_FALSE(observe(later, OutcomeKind::unknown, at("2030"), at("2030")));
    EXPECT_EQ(observe(later, OutcomeKind::unknown, at("2030"), none)->kind, OutcomeKind::done);
    EXPECT_EQ(observe(later, OutcomeKind::scheduled, at("2030"), at("2030"))->kind,
              OutcomeKind::scheduled);
}

TEST(Effect, OfAReinitializeOrReloadNeedsAProof) {
    const ReinitializeMembers copy{.which = {.names = {"pg3"}}};
    const Cluster before = with_pg3(R"(,"state":"running","xlog_location":1)");
    Cluster after = with_pg3(R"(,"state":"running","xlog_location":2)");
    after.keys.at("members/pg3").revision += 1;
    const Cluster copying = with_pg3(R"(,"state":"creating replica")");
    for (const OutcomeKind kind : {OutcomeKind::done, OutcomeKind::unknown}) {
        EXPECT_FALSE(observe(copy, kind, after, before)) << "started is not begun";
        EXPECT_FALSE(observe(copy, kind, copying, before, {"pg3"}));
        EXPECT_EQ(observe(copy, kind, after, before, {"pg3"})->kind, OutcomeKind::done);
    }
    EXPECT_FALSE(observe(ReloadMembers{}, OutcomeKind::unknown, before, before));
    EXPECT_TRUE(observe(ReloadMembers{}, OutcomeKind::done, before, before));
}

TEST(Effect, OfAPauseIsKnownToAllMembers) {
    const std::string paused = R"({"api_url":"http://10.0.0.1:8008/","pause":true})";
    EXPECT_FALSE(observe(SetPause{}, OutcomeKind::done, demo_cluster({{"members/pg1", paused}})));
    const Cluster all =
        demo_cluster({{"members/pg1", paused}, {"members/pg2", paused}, {"members/pg3", paused}});
    EXPECT_TRUE(observe(SetPause{}, OutcomeKind::done, all));
    EXPECT_TRUE(
        observe(SetPause{}, OutcomeKind::done,
                demo_cluster({{"members/pg1", paused}, {"members/pg2", ""}, {"members/pg3", ""}})))
        << "who went away is not waited for";
    const Cluster still = demo_cluster({{"config", R"({"ttl":30,"pause":true})"}});
    EXPECT_FALSE(observe(SetPause{false}, OutcomeKind::unknown, still, still))
        << "the members had not seen the pause yet";
}

TEST(Effect, OfADemotionIsAStandbyLeader) {
    const DemoteCluster demote{{.host = "h"}};
    const auto leader = [](const char* role, const char* state) {
        return demo_cluster({{"config", R"({"standby_cluster":{"host":"h"}})"},
                             {"members/pg1", std::string(R"({"role":")") + role + R"(","state":")" +
                                                 state + "\"}"}});
    };
    EXPECT_FALSE(observe(demote, OutcomeKind::done, leader("primary", "running")));
    EXPECT_FALSE(observe(demote, OutcomeKind::done, leader("standby_leader", "starting")));
    EXPECT_TRUE(observe(demote, OutcomeKind::done, leader("standby_leader", "running")));
    EXPECT_FALSE(observe(PromoteCluster{}, OutcomeKind::done, leader("primary", "running"),
                         leader("standby_leader", "running")))
        << "somebody has made it stand by again";
}

TEST(WorstOutcome, IsTheWorstOfAllMembers) {
    std::vector<RequestResult> steps;
    steps.push_back({"pg1", outcome(OutcomeKind::done)});
    EXPECT_EQ(worst_outcome(steps).kind, OutcomeKind::done);
    steps.push_back({"pg2", outcome(OutcomeKind::scheduled)});
    EXPECT_EQ(worst_outcome(steps).kind, OutcomeKind::scheduled);
    Error refused;
    refused.kind = ErrorKind::connect_refused;
    steps.push_back({"pg3", refused});
    EXPECT_EQ(worst_outcome(steps).kind, OutcomeKind::incomplete);
    EXPECT_EQ(worst_outcome({steps[2], {"pg4", refused}}).kind, OutcomeKind::rejected);
    EXPECT_EQ(worst_outcome(steps).message, "pg3: not sent");
    steps.push_back({"pg4", outcome(OutcomeKind::unknown, Reason::no_answer)});
    EXPECT_EQ(worst_outcome(steps).kind, OutcomeKind::unknown);
    EXPECT_EQ(worst_outcome(steps).reason, Reason::no_answer);
}

}  // namespace
}  // namespace patroni::change_rules
