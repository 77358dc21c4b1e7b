#include "change_rules/plan.hpp"

#include "base/text.hpp"
#include "change_rules/leader_request.hpp"
#include "change_rules/plan_parts.hpp"
#include "codec/json.hpp"
#include "unit/change_rules/clusters.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::change_rules {
namespace {

using patroni::testing::demo_cluster;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::vector<std::string> told(const OperationPlan& plan) {
    std::vector<std::string> lines;
    for (const PlannedRequest& request : plan.requests) {
        lines.push_back(request.call + " " + request.member);
    }
    return lines;
}

Reason refusal(const Cluster& seen, Action action) {
    const OperationPlan plan = make_plan(seen, std::move(action));
    EXPECT_TRUE(plan.refusal);
    EXPECT_THAT(plan.requests, IsEmpty());
    return plan.refusal ? plan.refusal->reason : Reason::none;
}

const Cluster k_paused = demo_cluster({{"config", R"({"pause":true})"}});
const Cluster k_sync = demo_cluster({{"config", R"({"synchronous_mode":true})"},
                                     {"sync", R"({"leader":"pg1","sync_standby":"pg3"})"}});

TEST(PlanOfASwitchover, SendsTheRequestToTheLeader) {
    const auto plan = make_plan(demo_cluster(), Switchover{.candidate = "pg2"});
    EXPECT_FALSE(plan.refusal);
    EXPECT_THAT(told(plan), ElementsAre("POST /switchover pg1"));
    const auto request = change_rules::leader_request(plan);
    EXPECT_EQ(request.leader, "pg1");
    EXPECT_EQ(request.candidate, "pg2");
    EXPECT_EQ(request.api->text(), "http://10.0.0.1:8008");
    EXPECT_EQ(plan.summary, R"(switch over from "pg1" to "pg2")");
    EXPECT_EQ(plan.scope, "demo");
}

TEST(PlanOfASwitchover, IsRefusedIfPatroniWouldRefuseIt) {
    const Cluster demo = demo_cluster();
    EXPECT_EQ(refusal(demo_cluster({{"leader", ""}}), Switchover{}), Reason::no_leader);
    EXPECT_EQ(refusal(demo, Switchover{.leader = "pg2"}), Reason::leader_mismatch);
    EXPECT_FALSE(make_plan(demo, Switchover{"pg2"}).refusal) << "a lone name is the candidate";
    EXPECT_EQ(refusal(demo, Switchover{.candidate = "pg1"}), Reason::same_member);
    EXPECT_EQ(refusal(demo, Switchover{.candidate = "pg9"}), Reason::candidate_unknown);
    EXPECT_EQ(refusal(demo_cluster({{"members/pg2", ""}, {"members/pg3", ""}}), Switchover{}),
              Reason::no_candidate);
    EXPECT_EQ(refusal(k_paused, Switchover{}), Reason::candidate_required);
    EXPECT_EQ(refusal(k_paused, Switchover{.candidate = "pg2", .at = WallTime()}), Reason::paused);
    EXPECT_EQ(refusal(k_sync, Switchover{.candidate = "pg2"}), Reason::candidate_not_sync);
    EXPECT_FALSE(make_plan(k_sync, Switchover{.candidate = "pg3"}).refusal);
}

TEST(PlanOfASwitchover, NeedsAnEligibleCandidate) {
    const auto with_tags = [](const char* tags) {
        return demo_cluster({{"members/pg2", std::string(R"({"api_url":"http://10.0.0.2:8008/",)") +
                                                 R"("tags":)" + tags + "}"}});
    };
    for (const char* tags : {R"({"nofailover":true})", R"({"failover_priority":0})",
                             R"({"nofailover":"on"})", R"({"failover_priority":-1})"}) {
        EXPECT_EQ(refusal(with_tags(tags), Switchover{.candidate = "pg2"}),
                  Reason::candidate_unknown)
            << tags;
    }
    for (const char* tags : {R"({"nofailover":false,"failover_priority":0})",
                             R"({"failover_priority":1})", "{}", R"({"nofailover":null})"}) {
        EXPECT_FALSE(make_plan(with_tags(tags), Switchover{.candidate = "pg2"}).refusal) << tags;
    }
}

/// In 4.0.5 the leader requires a quorum of the named candidate alone. Other versions do not.
TEST(PlanOfASwitchover, RefusesACandidateForPatroni405InQuorumMode) {
    const auto seen = [](const std::string& version, int quorum) {
        return demo_cluster(
            {{"config", R"({"synchronous_mode":"quorum"})"},
             {"sync", R"({"leader":"pg1","sync_standby":"pg2,pg3","quorum":)" +
                          std::to_string(quorum) + "}"},
             {"members/pg1",
              R"({"api_url":"http://127.0.0.1:8008/patroni","version":")" + version + "\"}"}});
    };
    const Switchover to_pg2{.candidate = "pg2"};
    const auto refused = make_plan(seen("4.0.5", 1), to_pg2);
    ASSERT_TRUE(refused.refusal);
    EXPECT_EQ(refused.refusal->kind, OutcomeKind::unsupported);
    EXPECT_THAT(refused.refusal->message, HasSubstr("Let Patroni choose the candidate"));
    EXPECT_FALSE(make_plan(seen("4.0.5", 1), Switchover{}).refusal);
    EXPECT_FALSE(make_plan(seen("4.0.5", 0), to_pg2).refusal);
    EXPECT_FALSE(make_plan(seen("4.0.4", 1), to_pg2).refusal);
    EXPECT_FALSE(make_plan(seen("4.0.6", 1), to_pg2).refusal);
    EXPECT_THAT(make_plan(seen("4.0.5", 1), Failover{"pg2"}).warnings,
                Contains(HasSubstr("ignores the failover")));
}

TEST(PlanOfAFailover, NeedsACandidateAndConsent) {
    EXPECT_EQ(refusal(demo_cluster(), Failover{}), Reason::candidate_required);
    EXPECT_EQ(refusal(k_sync, Failover{"pg2"}), Reason::candidate_not_sync);
    const auto plan = make_plan(k_sync, Failover{"pg2"}, {.asynchronous = true});
    EXPECT_THAT(told(plan), ElementsAre("POST /failover pg2"));
    EXPECT_EQ(plan.warnings.size(), 2U);
    EXPECT_THAT(plan.warnings.back(), HasSubstr("10 B"));
    const auto headless = make_plan(demo_cluster({{"leader", ""}}), Failover{"pg2"});
    EXPECT_THAT(told(headless), ElementsAre("POST /failover pg2"));
    EXPECT_FALSE(change_rules::leader_request(headless).leader);
}

TEST(PlanForMembers, HasTheLeaderLast) {
    const Cluster led_by_2 = demo_cluster({{"leader", "pg2"}});
    EXPECT_THAT(told(make_plan(led_by_2, ReloadMembers{})),
                ElementsAre("POST /reload pg1", "POST /reload pg3", "POST /reload pg2"));
    EXPECT_THAT(told(make_plan(led_by_2, RestartMembers{{{}, Role::replica}, {}})),
                ElementsAre("POST /restart pg1", "POST /restart pg3"));
    EXPECT_THAT(told(make_plan(led_by_2, RestartMembers{{{}, Role::primary}, {}})),
                ElementsAre("POST /restart pg2"));
    EXPECT_THAT(told(make_plan(led_by_2, RestartMembers{{}, {.only_if_pending = true}})),
                ElementsAre("POST /restart pg3"));
    EXPECT_EQ(refusal(led_by_2, ReloadMembers{{{"pg9"}, {}}}), Reason::candidate_unknown);
    EXPECT_EQ(refusal(led_by_2, CancelRestarts{}), Reason::nothing_to_do);
    EXPECT_EQ(refusal(k_paused, RestartMembers{{}, {.schedule = WallTime()}}), Reason::paused);
}

TEST(PlanForMembers, HasTheLeaderFirstForALowerLimit) {
    const auto with = [](const char* config) {
        return demo_cluster(
            {{"config", config},
             {"members/pg1", R"({"api_url":"http://10.0.0.1:8008/patroni","pending_restart":true,)"
                             R"("pending_restart_reason":{"max_connections":)"
                             R"({"old_value":"100","new_value":"50"}}})"}});
    };
    const Cluster lowered = with(R"({"postgresql":{"parameters":{"max_connections":50}}})");
    EXPECT_THAT(told(make_plan(lowered, RestartMembers{})),
                ElementsAre("POST /restart pg1", "POST /restart pg2", "POST /restart pg3"));
    EXPECT_THAT(told(make_plan(with("{}"), RestartMembers{})),
                ElementsAre("POST /restart pg2", "POST /restart pg3", "POST /restart pg1"))
        << "by ALTER SYSTEM it is not lowered";
    const Cluster mixed = demo_cluster(
        {{"config",
          R"({"postgresql":{"parameters":{"max_connections":50,"max_worker_processes":12}}})"},
         {"members/pg1", R"({"api_url":"http://10.0.0.1:8008/patroni","pending_restart":true,)"
                         R"("pending_restart_reason":{)"
                         R"("max_connections":{"old_value":"100","new_value":"50"},)"
                         R"("max_worker_processes":{"old_value":"8","new_value":"12"}}})"}});
    EXPECT_THAT(told(make_plan(mixed, RestartMembers{})),
                ElementsAre("POST /restart pg2", "POST /restart pg3", "POST /restart pg1"))
        << "a limit that rises on the leader first stops the replicas";
}

TEST(PlanForMembers, WarnsOfALimitThatAStandbyKeeps) {
    const auto member = [](const char* name, const char* old_value) {
        return std::string(R"({"api_url":"http://127.0.0.1:8008/)") + name +
               R"(","pending_restart":true,"pending_restart_reason":{"max_connections":)" +
               R"({"old_value":")" + old_value + R"(","new_value":"100"}}})";
    };
    const std::string config = R"({"postgresql":{"parameters":{"max_connections":100}}})";
    const Cluster lowered = demo_cluster({{"config", config},
                                          {"members/pg1", member("pg1", "400")},
                                          {"members/pg2", member("pg2", "400")}});
    const auto kept = Contains(HasSubstr("does not lower max_connections. Restart the leader"));
    EXPECT_THAT(make_plan(lowered, RestartMembers{{{"pg2"}, {}}, {}}).warnings, kept);
    EXPECT_THAT(make_plan(lowered, RestartMembers{{{}, Role::replica}, {}}).warnings, kept);
    EXPECT_THAT(make_plan(lowered, RestartMembers{}).warnings, ::testing::Not(kept))
        << "the leader comes first";
    const Cluster only_replica =
        demo_cluster({{"config", config}, {"members/pg2", member("pg2", "400")}});
    EXPECT_THAT(make_plan(only_replica, RestartMembers{{{"pg2"}, {}}, {}}).warnings,
                ::testing::Not(kept))
        << "the leader has the lower value already";
    const Cluster raised = demo_cluster({{"config", config},
                                         {"members/pg1", member("pg1", "50")},
                                         {"members/pg2", member("pg2", "50")}});
    EXPECT_THAT(make_plan(raised, RestartMembers{{{"pg2"}, {}}, {}}).warnings,
                ::testing::Not(Contains(HasSubstr("max_connections"))));
    const Cluster standby =
        demo_cluster({{"config", R"({"standby_cluster":{"host":"127.0.0.9"},)" + config.substr(1)},
                      {"members/pg1", member("pg1", "400")}});
    EXPECT_THAT(make_plan(standby, RestartMembers{}).warnings,
                Contains(HasSubstr("The primary of the source cluster must have the lower value")));
}

TEST(PlanForMembers, WarnsOfARestartWithoutEffect) {
    const Cluster altered = demo_cluster(
        {{"config", R"({"postgresql":{"parameters":{"max_connections":100}}})"},
         {"members/pg3", R"({"api_url":"http://10.0.0.3:8008/patroni","pending_restart":true,)"
                         R"("pending_restart_reason":{"max_connections":)"
                         R"({"old_value":"100","new_value":"200"}}})"}});
    EXPECT_THAT(make_plan(altered, RestartMembers{{}, {.only_if_pending = true}}).warnings,
                ::testing::Contains(HasSubstr("does not change max_connections of \"pg3\"")));
    EXPECT_THAT(make_plan(altered, RestartMembers{{{"pg1"}, {}}, {}}).warnings,
                ::testing::Not(::testing::Contains(HasSubstr("max_connections"))));
}

TEST(PlanForMembers, IsRefusedWithoutAMatch) {
    EXPECT_EQ(refusal(demo_cluster(), RestartMembers{{{"pg1"}, Role::replica}, {}}),
              Reason::candidate_unknown);
}

TEST(PlanOfACancel, RemovesAPendingRequestFromTheDcs) {
    const auto plan =
        make_plan(demo_cluster({{"failover", R"({"member":"pg2"})"}}), CancelScheduledSwitchover{});
    EXPECT_FALSE(plan.refusal);
    EXPECT_THAT(plan.requests, IsEmpty()) << "Patroni refuses to";
    EXPECT_THAT(plan.summary, HasSubstr("failover to \"pg2\""));
    EXPECT_EQ(refusal(demo_cluster({{"failover", "{}"}}), CancelScheduledSwitchover{}),
              Reason::nothing_to_do);
}

TEST(PlanForMembers, ReinitializesNamedReplicasOnly) {
    EXPECT_EQ(refusal(demo_cluster(), ReinitializeMembers{}), Reason::bad_request);
    EXPECT_EQ(refusal(demo_cluster(), ReinitializeMembers{{{"pg1"}, {}}, {}}), Reason::is_leader);
    EXPECT_EQ(refusal(demo_cluster({{"leader", ""}}), ReinitializeMembers{{{"pg2"}, {}}, {}}),
              Reason::no_leader);
    EXPECT_THAT(told(make_plan(demo_cluster(), ReinitializeMembers{{{"pg2"}, {}}, {}})),
                ElementsAre("POST /reinitialize pg2"));
}

TEST(PlanForTheCluster, NeedsOneResponse) {
    const auto pause = make_plan(demo_cluster(), SetPause{});
    EXPECT_TRUE(pause.one_is_enough);
    EXPECT_THAT(told(pause),
                ElementsAre("PATCH /config pg1", "PATCH /config pg2", "PATCH /config pg3"));
    Cluster managed = demo_cluster();
    managed.managed_by = "PostgresCluster";
    EXPECT_THAT(make_plan(managed, SetPause{}).warnings.back(), HasSubstr("the operator undoes"));
    EXPECT_EQ(refusal(k_paused, SetPause{}), Reason::nothing_to_do);
    EXPECT_EQ(refusal(demo_cluster(), SetPause{false}), Reason::nothing_to_do);
    EXPECT_FALSE(make_plan(k_paused, SetPause{false}).refusal);
    EXPECT_EQ(refusal(demo_cluster(), CancelScheduledSwitchover{}), Reason::nothing_to_do);
    EXPECT_EQ(refusal(demo_cluster(), PromoteCluster{}), Reason::nothing_to_do);
    EXPECT_EQ(refusal(demo_cluster(), DemoteCluster{}), Reason::bad_request);
    EXPECT_EQ(refusal(demo_cluster({{"leader", ""}}), DemoteCluster{{.host = "h"}}),
              Reason::no_leader);
    EXPECT_FALSE(make_plan(demo_cluster(), DemoteCluster{{.host = "h"}}).refusal);
    EXPECT_THAT(make_plan(demo_cluster(), RemoveCluster{}, {.failed_checks = true}).summary,
                HasSubstr("7 keys"));
    EXPECT_EQ(refusal(Cluster{}, RemoveCluster{}), Reason::no_cluster);
}

TEST(PlanOfAnotherRole, DependsOnTheConfigurationAndTheRole) {
    const std::string standby = R"({"standby_cluster":{"host":"h","port":5433}})";
    const std::string follower = R"({"api_url":"http://10.0.0.1:8008/","role":"standby_leader"})";
    const Cluster primary = demo_cluster();
    const Cluster demoted_now = demo_cluster({{"config", standby}});
    const Cluster demoted = demo_cluster({{"config", standby}, {"members/pg1", follower}});
    const Cluster promoted_now = demo_cluster({{"members/pg1", follower}});
    const DemoteCluster same{{.host = "h", .port = 5433}};
    const DemoteCluster other{{.host = "i"}};

    EXPECT_EQ(refusal(primary, PromoteCluster{}), Reason::nothing_to_do);
    for (const Cluster& seen : {demoted_now, demoted, promoted_now}) {
        EXPECT_FALSE(make_plan(seen, PromoteCluster{}).refusal);
    }
    EXPECT_EQ(refusal(demoted, same), Reason::nothing_to_do);
    for (const Cluster& seen : {primary, demoted_now, promoted_now}) {
        EXPECT_FALSE(make_plan(seen, same).refusal);
    }
    EXPECT_FALSE(make_plan(demoted, other).refusal);
    EXPECT_THAT(make_plan(demoted, other).summary, HasSubstr("another source"));
    EXPECT_EQ(codec::to_json(standby_patch(other.source, demoted.config)),
              R"({"standby_cluster":{"host":"i","port":null}})");
}

TEST(PlanOfAConfiguration, WarnsOfANewRoleAsTheCommandsForIt) {
    const auto warnings = [](const Cluster& seen, const char* patch, bool replaces = false) {
        const auto plan = make_plan(
            seen, ChangeConfig{.patch = codec::parse_json(patch).value(), .replaces = replaces});
        EXPECT_FALSE(plan.refusal) << patch;
        return joined(plan.warnings, "\n");
    };
    const Cluster primary = demo_cluster();
    const Cluster standby = demo_cluster({{"config", R"({"standby_cluster":{"host":"a"}})"}});
    for (const char* patch :
         {R"({"standby_cluster":{"host":"a"}})", R"({"standby_cluster":{"port":5433}})",
          R"({"standby_cluster":{"restore_command":"cp"}})"}) {
        EXPECT_THAT(warnings(primary, patch), HasSubstr("becomes read-only")) << patch;
        EXPECT_THAT(warnings(primary, patch, true), HasSubstr("becomes read-only")) << patch;
    }
    EXPECT_THAT(warnings(standby, R"({"standby_cluster":{"host":"b"}})"),
                HasSubstr("will replicate from another source"));
    for (const char* patch :
         {R"({"standby_cluster":null})", R"({"standby_cluster":{"host":null}})"}) {
        EXPECT_THAT(warnings(standby, patch), HasSubstr("accepts writes")) << patch;
    }
    EXPECT_EQ(warnings(standby, R"({"ttl":40})"), "");
    EXPECT_EQ(warnings(standby, R"({"standby_cluster":{"archive_cleanup_command":"rm"}})"), "");
    EXPECT_THAT(make_plan(primary, DemoteCluster{{.host = "a"}}).warnings,
                ElementsAre(HasSubstr("becomes read-only")));
    EXPECT_THAT(make_plan(standby, PromoteCluster{}).warnings,
                ElementsAre(HasSubstr("accepts writes")));
}

TEST(PlanOfAConfiguration, RefusesALogicalSlotWithTheNameOfAMember) {
    const auto change = [](const char* slots) {
        return ChangeConfig{.patch = codec::parse_json(slots).value()};
    };
    const char* logical = R"({"slots":{"pg2":{"database":"a","plugin":"pgoutput"}}})";
    const auto refused = make_plan(demo_cluster(), change(logical));
    ASSERT_TRUE(refused.refusal);
    EXPECT_THAT(refused.refusal->message, HasSubstr("the slot for the member \"pg2\""));
    EXPECT_FALSE(make_plan(demo_cluster(), change(R"({"slots":{"pg2":{}}})")).refusal);
    EXPECT_FALSE(make_plan(demo_cluster({{"config", logical}}), change(R"({"ttl":40})")).refusal)
        << "it was there before";
}

TEST(PlanOfAConfiguration, IsRefusedWhilePatroniIgnoresIt) {
    const auto change = [](const char* patch) {
        return ChangeConfig{.patch = codec::parse_json(patch).value()};
    };
    const Cluster seen = demo_cluster({{"config", R"({"ttl":30,"loop_wait":"6s"})"}});
    const auto plan = make_plan(seen, change(R"({"pause":true})"));
    ASSERT_TRUE(plan.refusal);
    EXPECT_THAT(plan.refusal->message, HasSubstr("loop_wait is \"6s\""));
    EXPECT_FALSE(make_plan(seen, change(R"({"loop_wait":6})")).refusal);
    EXPECT_THAT(make_plan(seen, change(R"({"pause":true})"), {.failed_checks = true}).warnings,
                Contains(HasSubstr("loop_wait is")));
}

TEST(PlanOfAConfiguration, IsRefusedIfThePresentOneIsUnreadable) {
    for (const char* stored : {R"({"ttl":30)", "[1,2]", R"({"ttl":Infinity})"}) {
        const Cluster seen = demo_cluster({{"config", stored}});
        const Value ttl = Value::object({{"ttl", 40}});
        for (const Action& action :
             std::vector<Action>{ChangeConfig{.patch = ttl}, SetPause{true}, SetPause{false},
                                 PromoteCluster{}, DemoteCluster{{.host = "h"}}}) {
            const auto plan = make_plan(seen, action);
            ASSERT_TRUE(plan.refusal) << stored;
            EXPECT_EQ(plan.refusal->reason, Reason::no_config);
            EXPECT_THAT(plan.refusal->message, HasSubstr("/service/demo/config cannot be read: "));
        }
        const auto plan = make_plan(seen, ChangeConfig{.patch = ttl, .replaces = true});
        EXPECT_FALSE(plan.refusal);
        EXPECT_THAT(told(plan), Contains("PUT /config pg1"));
        EXPECT_THAT(plan.warnings, Contains(HasSubstr("cannot be read: ")));
    }
}

TEST(PlanOfAConfiguration, HasTheParametersInItsPatch) {
    const auto patch_of = [](const ChangeConfig& edit) {
        return std::get<ChangeConfig>(make_plan(demo_cluster(), edit).action).patch.to_json();
    };
    EXPECT_EQ(patch_of({.parameters = {{"work_mem", "8MB"}}}),
              R"({"postgresql":{"parameters":{"work_mem":"8MB"}}})");
    EXPECT_EQ(
        patch_of({.parameters = {{"auto_explain.log_analyze", "on"}, {"work_mem", "8MB"}},
                  .patch = Value::object({{"postgresql.parameters.work_mem", "4MB"}})}),
        R"({"postgresql":{"parameters":{"work_mem":"8MB","auto_explain.log_analyze":"on"}}})");
    const ChangeConfig contradiction{.parameters = {{"work_mem", "8MB"}},
                                     .patch = Value::object({{"postgresql", Value()}})};
    EXPECT_EQ(refusal(demo_cluster(), contradiction), Reason::bad_request);
}

TEST(PlanOfAConfiguration, RefusesValuesThatJsonDoesNotHave) {
    ChangeConfig change{.patch = Value::object({{"ttl", Value::Number{"Infinity"}}})};
    const auto plan = make_plan(demo_cluster(), change, {.failed_checks = true});
    ASSERT_TRUE(plan.refusal);
    EXPECT_EQ(plan.refusal->message, "ttl: JSON does not support Infinity");
    change.replaces = true;
    EXPECT_EQ(refusal(demo_cluster(), change), Reason::bad_request);
}

TEST(PlanOfAConfiguration, RefusesASettingAtAPlaceWithoutEffect) {
    const auto plan = make_plan(
        demo_cluster(),
        ChangeConfig{.patch = codec::parse_json(
                                  R"({"postgresql":{"parameters":{"port":5433,"work_mem":"8MB"}}})")
                                  .value()});
    ASSERT_TRUE(plan.refusal);
    EXPECT_THAT(plan.refusal->message, HasSubstr("postgresql.parameters.port: has no effect"));
}

TEST(PlanForTheCluster, RefusesToRemoveARunningOne) {
    const Cluster headless = demo_cluster({{"leader", ""}});
    const Cluster dead = demo_cluster(
        {{"leader", ""}, {"members/pg1", ""}, {"members/pg2", ""}, {"members/pg3", ""}});
    for (const Cluster& seen : {demo_cluster(), headless}) {
        const auto plan = make_plan(seen, RemoveCluster{});
        ASSERT_TRUE(plan.refusal);
        EXPECT_EQ(plan.refusal->reason, Reason::conditions_not_met);
        EXPECT_THAT(plan.refusal->message, HasSubstr("the cluster is running: "));
        EXPECT_THAT(make_plan(seen, RemoveCluster{}, {.failed_checks = true}).warnings,
                    ElementsAre(HasSubstr("the cluster is running: ")));
    }
    EXPECT_FALSE(make_plan(dead, RemoveCluster{}).refusal);
}

TEST(PlanForTheCluster, ARemovalInKubernetesNamesEachObject) {
    Cluster cluster = demo_cluster({{"leader", ""}});  // Pods keep the status that they published.
    cluster.objects = {"ConfigMap apps/demo-config", "ConfigMap apps/demo-leader"};
    EXPECT_EQ(make_plan(cluster, RemoveCluster{}).summary,
              "delete ConfigMap apps/demo-config, ConfigMap apps/demo-leader");
    cluster.objects->clear();
    EXPECT_EQ(refusal(cluster, RemoveCluster{}), Reason::no_cluster) << "only pods are left";
}

TEST(StandbyPatch, HasPatronictlsOrder) {
    EXPECT_EQ(codec::to_json(standby_patch(
                  {.host = "h", .port = 5432, .restore_command = "r", .primary_slot_name = "s"})),
              R"({"standby_cluster":{"host":"h","port":5432,"primary_slot_name":"s",)"
              R"("restore_command":"r"}})");
    EXPECT_EQ(codec::to_json(standby_patch({.restore_command = "r"})),
              R"({"standby_cluster":{"restore_command":"r"}})");
}

}  // namespace
}  // namespace patroni::change_rules
