// A change is judged by what works after it.
#include "unit/patctl/command_line.hpp"

#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr auto k_endless_connect = 1000h;

/// pg1 leads pg2.
class EffectOfAChange : public ::testing::Test {
protected:
    /// `connect`: how long a standby needs to stream again.
    void start(std::chrono::milliseconds connect) {
        sim_.add_cluster({.scope = "demo",
                          .members = {"pg1", "pg2"},
                          .loop_wait = 1s,
                          .timings = {.connect = connect}});
    }
    void use_strict_mode() {
        sim_.sync_mode(SimulatedSync::sync);
        ASSERT_TRUE(edit(R"({"synchronous_mode_strict": true})").succeeded());
    }
    std::string source() const { return "etcd3://" + sim_.etcd().text(); }
    template <class Task>
    typename Task::Report run(Task task, RunOptions options = {}) const {
        return Maintenance(Seeds::etcd3(sim_.etcd().text(), "demo").value())
            .run(std::move(task), std::move(options));
    }
    ChangeReport edit(const std::string& json) const {
        return run(ChangeConfig{.patch = Value::parse(json).value()});
    }
    ChangeReport name_standby(const std::string& name) const {
        return edit(R"({"postgresql": {"parameters": {"synchronous_standby_names": ")" + name +
                    "\"}}}");
    }
    static auto has_text(const char* text) { return Field(&Finding::message, HasSubstr(text)); }
    static void expect_blocked(const ChangeReport& report) {
        EXPECT_FALSE(report.succeeded());
        EXPECT_EQ(report.outcome.value().kind, OutcomeKind::done);
        EXPECT_THAT(report.problem.value(),
                    AllOf(has_text("commits are blocked"), has_text("was carried out")));
    }

    Simulator sim_{{.time = SimulatedTime::real, .time_scale = 5}};
};

TEST_F(EffectOfAChange, BlockedCommitsFailASwitchover) {
    start(k_endless_connect);
    use_strict_mode();
    const auto printed = patctl({"switchover", source(), "demo", "--yes", "-fjson"});
    EXPECT_EQ(printed.code, 1) << printed.out << printed.err;
    const Value document = Value::parse(printed.out).value();
    EXPECT_EQ(*document.find("outcome")->find("kind"), Value("done"));
    EXPECT_THAT(document.find("problem")->to_json(),
                AllOf(HasSubstr("commits are blocked"), HasSubstr("do not repeat it: switch")));
}

TEST_F(EffectOfAChange, AShortWaitForTheStandbyIsNoFailure) {
    start(10s);
    use_strict_mode();
    const auto report = run(Switchover{});
    EXPECT_TRUE(report.succeeded());
    EXPECT_THAT(report.warnings, IsEmpty());
}

TEST_F(EffectOfAChange, AMissingFollowerIsAWarning) {
    start(k_endless_connect);
    const auto report = run(Switchover{});
    EXPECT_TRUE(report.succeeded());
    EXPECT_THAT(report.warnings, Contains(has_text("no replica is streaming")));
}

TEST_F(EffectOfAChange, BlockedCommitsFailARestart) {
    start(k_endless_connect);
    use_strict_mode();
    expect_blocked(run(RestartMembers{.which = {.names = {"pg2"}}}));
}

TEST_F(EffectOfAChange, BlockedCommitsStopARollingRestart) {
    start(k_endless_connect);
    use_strict_mode();
    const auto report = run(RollingRestart{});
    EXPECT_FALSE(report.succeeded());
    ASSERT_EQ(report.steps.size(), 1U);
    expect_blocked(report.steps.front());
    EXPECT_THAT(report.remaining, ElementsAre("pg1")) << "pg2 must not be restarted again";
}

TEST_F(EffectOfAChange, BlockedCommitsFailAnEdit) {
    start(1s);
    sim_.kill("pg2");  // Its member key stays, so the plan expects a standby.
    const auto report = name_standby("pg1, pg2");
    EXPECT_THAT(report.plan.warnings, IsEmpty());
    expect_blocked(report);
}

TEST_F(EffectOfAChange, CommitsThatWereAnnouncedOrBlockedBeforeAreNoFailure) {
    start(1s);
    const auto announced = name_standby("pg9");
    EXPECT_THAT(announced.plan.warnings, Contains(HasSubstr("all commits would be blocked")));
    EXPECT_TRUE(announced.succeeded());
    EXPECT_THAT(announced.warnings, Contains(has_text("commits are blocked")));
    EXPECT_TRUE(edit(R"({"ttl": 40})").succeeded());
}

TEST_F(EffectOfAChange, ThePlanAnnouncesAReadOnlyPrimary) {
    start(1s);
    const auto report =
        edit(R"({"postgresql": {"parameters": {"default_transaction_read_only": "on"}}})");
    EXPECT_THAT(report.plan.warnings, Contains(HasSubstr("rejects writes")));
    EXPECT_THAT(edit(R"({"ttl": 40})").plan.warnings, IsEmpty());
}

TEST(NewConfiguration, TakesOnePollBeforeAndOneAfterItsWrite) {
    Simulator sim{{.time = SimulatedTime::real}};
    sim.add_cluster({.scope = "demo"});
    Maintenance maintenance(Seeds::etcd3(sim.etcd().text(), "demo").value());
    for (const char* json : {R"({"postgresql": {"parameters": {"max_connections": 200}}})",
                             R"({"postgresql": {"parameters": {"work_mem": "8MB"}}})"}) {
        const std::size_t before = sim.traffic("pg3").requests;
        const auto report = maintenance.run(ChangeConfig{.patch = Value::parse(json).value()});
        EXPECT_TRUE(report.succeeded() && report.is_verified) << report;
        EXPECT_LE(sim.traffic("pg3").requests - before, 4U) << "with the versions, and the result";
    }
}

}  // namespace
}  // namespace patroni::testing
