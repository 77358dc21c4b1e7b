// Without synchronous mode, commits can wait for the standbys in synchronous_standby_names.
#include "base/text.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;

/// pg1 leads pg2 and pg3.
class NamedStandbys : public ::testing::Test {
protected:
    NamedStandbys() {
        sim_.add_cluster({.scope = "demo"});
        seeds_ = Seeds::etcd3(sim_.etcd().text(), "demo").value();
    }

    void set_names(const std::string& names) const {
        const Value parameters = Value::object({{"synchronous_standby_names", names}});
        const Value patch =
            Value::object({{"postgresql", Value::object({{"parameters", parameters}})}});
        const auto report = Maintenance(seeds_).run(ChangeConfig{.patch = patch}, {.waits = false});
        EXPECT_TRUE(report.succeeded()) << report;
    }
    ClusterStatus status() const { return Client(seeds_).status(30s).clusters.at(0); }
    /// Returns the warnings and refusals of a dry run.
    std::string objections_to(const RollingRestart& task) const {
        const auto report = Maintenance(seeds_).run(task, {.dry_run = true});
        return joined(report.findings, "\n", &Finding::message);
    }
    std::string objections_to(const Drain& task) const {
        const auto report = Maintenance(seeds_).run(task, {.dry_run = true});
        return joined(report.members.at(0).findings, "\n", &Finding::message);
    }
    template <class Task>
    std::string objections_to(Task change) const {
        const OperationPlan plan =
            Maintenance(seeds_).run(std::move(change), {.dry_run = true}).plan;
        return joined(plan.warnings, "\n") + (plan.refusal ? plan.refusal->message : "");
    }
    static auto blocks_commits() { return HasSubstr("synchronous_standby_names"); }

    Simulator sim_{{.time = SimulatedTime::real, .time_scale = 20}};
    Seeds seeds_;
};

TEST_F(NamedStandbys, BlockCommitsWhileTheyAreNotConnected) {
    set_names("pg2");
    EXPECT_EQ(status().verdict, Verdict::ok);
    sim_.kill("pg2");
    EXPECT_TRUE(status().has_problem(problem_kind::writes_wait));
}

TEST_F(NamedStandbys, MustRemainAfterASwitchover) {
    set_names("pg2");
    EXPECT_THAT(objections_to(Switchover{.candidate = "pg2"}), blocks_commits());
    EXPECT_THAT(objections_to(Switchover{.candidate = "pg3"}), Not(blocks_commits()));
}

TEST_F(NamedStandbys, MustRemainAfterTheSwitchoverOfARollingRestart) {
    set_names("pg2");
    EXPECT_THAT(objections_to(RollingRestart{}), HasSubstr("when pg2 is the primary"));
}

TEST_F(NamedStandbys, CountWhileThePrimaryListsThem) {
    set_names("pg2");
    sim_.fault("pg2", Fault::refuse());
    EXPECT_FALSE(status().has_problem(problem_kind::writes_wait));
    EXPECT_THAT(objections_to(Drain{.host = "pg3"}), Not(blocks_commits()));
}

TEST_F(NamedStandbys, MustRemainDuringMaintenance) {
    const RestartMembers restart{.which = {.names = {"pg3"}}};
    set_names("ANY 1 (pg1, pg2, pg3)");
    EXPECT_THAT(objections_to(restart), Not(blocks_commits()));
    EXPECT_THAT(objections_to(RollingRestart{}), Not(blocks_commits()));
    EXPECT_THAT(objections_to(Drain{.host = "pg3"}), Not(blocks_commits()));
    set_names("ANY 2 (pg1, pg2, pg3)");
    EXPECT_THAT(objections_to(restart), blocks_commits());
    EXPECT_THAT(objections_to(RollingRestart{}), blocks_commits());
    EXPECT_THAT(objections_to(Drain{.host = "pg3"}), blocks_commits());
}

}  // namespace
}  // namespace patroni::testing
