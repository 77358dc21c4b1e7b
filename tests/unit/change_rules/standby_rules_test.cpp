// Without synchronous mode, Patroni passes synchronous_standby_names on to PostgreSQL.
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/standby_names.hpp"

#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

/// pg1 leads pg2 and pg3.
class StandbyNamesOfAnEdit : public ::testing::Test {
protected:
    StandbyNamesOfAnEdit() {
        sim_.add_cluster({});
        seeds_ = Seeds::api(sim_.api("pg1").text()).value();
    }

    static Value parameter(const std::string& name, const std::string& value) {
        return Value::object(
            {{"postgresql", Value::object({{"parameters", Value::object({{name, value}})}})}});
    }
    static Value names(const std::string& value) {
        return parameter("synchronous_standby_names", value);
    }
    static Value mode(bool is_on) { return Value::object({{"synchronous_mode", is_on}}); }

    void apply(const Value& patch) const {
        const auto report = Maintenance(seeds_).run(ChangeConfig{.patch = patch}, {.waits = false});
        EXPECT_TRUE(report.succeeded()) << report;
    }
    std::vector<std::string> warnings(const Value& patch) const {
        const ChangeConfig change{.patch = patch};
        const OperationPlan plan = Maintenance(seeds_).run(change, {.dry_run = true}).plan;
        EXPECT_FALSE(plan.refusal) << "a standby can run without Patroni";
        return plan.warnings;
    }

    Simulator sim_;
    Seeds seeds_;
};

TEST_F(StandbyNamesOfAnEdit, CauseAWarningIfTooFewReplicasHaveThem) {
    for (const char* value : {"pg4", "pg1", "2 (pg2, pg4)", "ANY 3 (*)", "first 2 (pg2, PG2)"}) {
        EXPECT_THAT(warnings(names(value)), ElementsAre(HasSubstr("all commits would be blocked")))
            << value;
    }
}

TEST_F(StandbyNamesOfAnEdit, CauseAWarningIfAnotherPrimaryWouldLackAStandby) {
    EXPECT_THAT(warnings(names("pg2")), ElementsAre(HasSubstr("when \"pg2\" is the primary")));
}

TEST_F(StandbyNamesOfAnEdit, CauseNoWarningIfEveryPrimaryHasItsStandbys) {
    for (const char* value : {"", "*", "PG1, \"pg2\"", "ANY 2 (pg1, pg2, pg3)", "2 (\"*\")"}) {
        EXPECT_THAT(warnings(names(value)), IsEmpty()) << value;
    }
}

TEST_F(StandbyNamesOfAnEdit, HaveAnEffectThatDependsOnTheVersionOfPatroni) {
    EXPECT_EQ(cluster_settings::awaited_standbys(names("pg2"), "3.3.1").needed, 0U);
    EXPECT_EQ(cluster_settings::awaited_standbys(names("pg2"), "3.3.2").needed, 1U);
    const auto for_primary = Value::parse(
        R"({"postgresql":{"parameters_primary":{"synchronous_standby_names":"pg4"}}})");
    EXPECT_EQ(cluster_settings::awaited_standbys(for_primary.value(), "4.1.6").needed, 0U);
    EXPECT_EQ(cluster_settings::awaited_standbys(for_primary.value(), "5.0.0").needed, 1U);
}

TEST(ParametersOfThePrimary, TakePrecedence) {
    const auto config = Value::parse(R"({"postgresql":{
        "parameters":{"synchronous_commit":"on","default_transaction_read_only":"on"},
        "parameters_primary":{"synchronous_commit":"local","default_transaction_read_only":"off"}}})");
    EXPECT_FALSE(cluster_settings::commits_wait_for_standby(config.value()));
    EXPECT_FALSE(cluster_settings::is_read_only(config.value()));
}

TEST_F(StandbyNamesOfAnEdit, DoNotCountACascadingReplica) {
    sim_.tags("pg3", Value::object({{"replicatefrom", "pg2"}}));
    sim_.advance(std::chrono::seconds(20));
    EXPECT_THAT(warnings(names("2 (*)")), ElementsAre(HasSubstr("all commits would be blocked")));
}

TEST_F(StandbyNamesOfAnEdit, AreNotReportedAgainForAnotherChange) {
    apply(names("pg4"));
    EXPECT_THAT(warnings(parameter("work_mem", "8MB")), IsEmpty());
}

TEST_F(StandbyNamesOfAnEdit, TakeEffectOnlyWhenSynchronousModeIsTurnedOff) {
    apply(mode(true));
    EXPECT_THAT(warnings(names("pg4")), ElementsAre(HasSubstr("has no effect")));
    apply(names("pg4"));
    EXPECT_THAT(warnings(mode(false)), ElementsAre(HasSubstr("all commits would be blocked")));
}

TEST_F(StandbyNamesOfAnEdit, TakeEffectOnlyWhenCommitsWaitForAStandby) {
    apply(parameter("synchronous_commit", "local"));
    EXPECT_THAT(warnings(names("pg4")), IsEmpty());
    apply(names("pg4"));
    EXPECT_THAT(warnings(parameter("synchronous_commit", "on")),
                ElementsAre(HasSubstr("all commits would be blocked")));
}

}  // namespace
}  // namespace patroni::testing
