// What a plan says about its effect.
#include "base/text.hpp"
#include "change_rules/effect.hpp"
#include "change_rules/plan.hpp"
#include "unit/change_rules/clusters.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::change_rules {
namespace {

using patroni::testing::demo_cluster;
using ::testing::HasSubstr;
using ::testing::Not;

std::string warnings_of(Action action, const Cluster& seen = demo_cluster()) {
    return joined(make_plan(seen, std::move(action)).warnings, "\n");
}

OperationPlan plan_of_edit(const std::string& stored, const std::string& patch) {
    return make_plan(demo_cluster({{"config", stored}}),
                     ChangeConfig{.patch = Value::parse(patch).value()}, {.failed_checks = true});
}

std::string parameters(const std::string& fields) {
    return R"({"postgresql": {"parameters": {)" + fields + "}}}";
}

bool changes(const std::string& name, const std::string& stored, const std::string& wanted) {
    const std::string key = '"' + name + "\": ";
    return !plan_of_edit(parameters(key + stored), parameters(key + wanted)).refusal;
}

TEST(PlanOfAnEdit, IgnoresAnotherSpelling) {
    EXPECT_FALSE(changes("jit", R"("off")", "false"));
    EXPECT_FALSE(changes("synchronous_commit", R"("on")", "true"));
    EXPECT_FALSE(changes("work_mem", R"("1GB")", R"("1024MB")"));
    EXPECT_FALSE(changes("log_statement", R"("DDL")", R"("ddl")"));
    EXPECT_FALSE(changes("auto_explain.log_analyze", R"("on")", "true"));
    EXPECT_TRUE(plan_of_edit(R"({"failsafe_mode": "on"})", R"({"failsafe_mode": true})").refusal);
    EXPECT_EQ(plan_of_edit(parameters(R"("jit": "off")"),
                           parameters(R"("jit": false, "work_mem": "8MB")"))
                  .summary,
              "change postgresql.parameters.work_mem (not set) -> 8MB");
}

TEST(PlanOfAnEdit, WarnsOfALibraryForOneRole) {
    const std::string library =
        R"({"postgresql": {"parameters_replica": {"shared_preload_libraries": "a"}}})";
    const auto warning = ::testing::Contains(HasSubstr("this library is missing"));
    EXPECT_THAT(plan_of_edit(parameters(""), library).warnings, warning);
    EXPECT_THAT(plan_of_edit(library, R"({"postgresql": {"parameters_replica": null}})").warnings,
                Not(warning));
}

TEST(PlanOfAnEdit, KeepsEveryOtherDifference) {
    EXPECT_TRUE(changes("jit", R"("off")", "true"));
    EXPECT_TRUE(changes("random_page_cost", "1.1", "1.2"));
    EXPECT_TRUE(changes("max_connections", R"("many")", "100"));
    EXPECT_TRUE(changes("cluster_name", R"("Demo")", R"("demo")"));
    EXPECT_TRUE(changes("synchronous_commit", R"("local")", "true"));
    EXPECT_FALSE(
        plan_of_edit(R"({"synchronous_mode": "quorum"})", R"({"synchronous_mode": true})").refusal);
}

TEST(PlanOfAnEdit, DoesNotListAnEmptyMapBesideItsSetting) {
    EXPECT_EQ(plan_of_edit(parameters(R"("jit": "off")"), parameters(R"("jit": null)")).summary,
              "change postgresql.parameters.jit off -> (not set)");
    EXPECT_EQ(plan_of_edit(parameters(""), parameters(R"("jit": "off")")).summary,
              "change postgresql.parameters.jit (not set) -> off");
}

TEST(PlanOfAnEdit, RefusesToEndStrictModeIfCommitsWouldStayBlocked) {
    const auto refusal = [](const char* standbys, const char* patch) {
        const Cluster seen = demo_cluster(
            {{"config", R"({"synchronous_mode": "quorum", "synchronous_mode_strict": true})"},
             {"sync", R"({"leader": "pg1", "sync_standby": )" + std::string(standbys) + "}"}});
        const auto plan = make_plan(seen, ChangeConfig{.patch = Value::parse(patch).value()});
        return plan.refusal ? plan.refusal->message : "";
    };
    EXPECT_THAT(refusal("null", R"({"synchronous_mode_strict": false})"),
                HasSubstr("Also set synchronous_mode=true"));
    EXPECT_EQ(refusal("null", R"({"synchronous_mode_strict": false, "synchronous_mode": true})"),
              "");
    EXPECT_EQ(refusal("null", R"({"synchronous_mode": false})"), "");
    EXPECT_EQ(refusal("null", R"({"ttl": 40})"), "");
    EXPECT_EQ(refusal(R"("pg2")", R"({"synchronous_mode_strict": false})"), "");
}

TEST(PlanOfARestart, SaysThatWritesStop) {
    const auto stops_writes = HasSubstr("writes are interrupted");
    EXPECT_THAT(warnings_of(RestartMembers{}), stops_writes);
    EXPECT_THAT(warnings_of(RestartMembers{.which = {.names = {"pg2"}}}), Not(stops_writes));
}

TEST(PlanOfARestart, WarnsOfOneTimeForSeveralMembers) {
    const Restart later{.schedule = Timestamp::parse("2099-01-01T00:00:00Z")->time};
    EXPECT_THAT(warnings_of(RestartMembers{.how = later}),
                HasSubstr("all members restart at the same time"));
    EXPECT_THAT(warnings_of(RestartMembers{{.role = Role::replica}, later}),
                HasSubstr("these members restart at the same time"));
    EXPECT_EQ(warnings_of(RestartMembers{{.names = {"pg2"}}, later}), "");
}

TEST(PlanOfARestart, NamesTheScheduleThatItCancels) {
    const Cluster seen = demo_cluster(
        {{"members/pg1", R"({"api_url":"http://127.0.0.1:8008/patroni","state":"running",)"
                         R"("role":"primary","scheduled_restart":{"schedule":"2099-01-01"}})"}});
    const auto cancels = HasSubstr(R"(cancels the restart of "pg1" that is scheduled at 2099)");
    EXPECT_THAT(warnings_of(RestartMembers{}, seen), cancels);
    EXPECT_THAT(warnings_of(Switchover{}, seen), cancels);
    EXPECT_THAT(warnings_of(RestartMembers{.which = {.names = {"pg2"}}}, seen), Not(cancels));
}

TEST(EffectOfASlowLeaderChange, IsPendingOnlyForAFailoverWithoutAResponse) {
    const Cluster now = demo_cluster(
        {{"leader", "pg2"}, {"members/pg2", R"({"role":"primary","state":"running"})"}});
    const auto message = [&](Action action, int http_status) {
        Outcome unknown;
        unknown.http_status = http_status;
        return observed_outcome(make_plan(demo_cluster(), std::move(action)), unknown, now)
            .value()
            .message;
    };
    EXPECT_EQ(message(Switchover{}, 503), "confirmed in the cluster");
    EXPECT_EQ(message(Switchover{}, 0), "confirmed in the cluster");
    EXPECT_EQ(message(Failover{"pg2"}, 503), "confirmed in the cluster");
    EXPECT_THAT(message(Failover{"pg2"}, 0), HasSubstr("may still carry out"));
}

}  // namespace
}  // namespace patroni::change_rules
