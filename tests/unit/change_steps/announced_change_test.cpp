// What happens between the announcement of a change and its time.
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <utility>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

class LongNotice : public ::testing::Test {
protected:
    LongNotice() { sim_.add_cluster({.scope = "demo"}); }

    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "demo").value(); }
    static RestartMembers restart_of(std::vector<std::string> names) {
        return RestartMembers{.which = {.names = std::move(names)}};
    }

    /// The `event` happens 10 s after the announcement, and 25 s before the second check.
    template <class Task>
    typename Task::Report run(Task task, std::function<void()> event) {
        const auto on_progress = [&](const Progress& now) {
            if (event && now.message.starts_with("waiting: announced for")) {
                std::exchange(event, nullptr)();
            }
        };
        auto report = Maintenance(dcs()).run(task, {.announce = 60s, .on_progress = on_progress});
        EXPECT_FALSE(event) << "it has not happened";
        return report;
    }

    void expect_withdrawn(const ChangeReport& report, const char* cause) const {
        EXPECT_EQ(report.outcome.value().kind, OutcomeKind::rejected) << to_line(*report.outcome);
        EXPECT_EQ(report.outcome->reason, Reason::check_failed);
        EXPECT_THAT(report.outcome->message, HasSubstr(cause));
        const Cluster cluster = Store(dcs()).clusters("demo").at(0);
        EXPECT_FALSE(cluster.scheduled_switchover);
        for (const PublishedMember& member : cluster.members) {
            EXPECT_TRUE(member.scheduled_restart.is_null()) << member.name;
        }
    }

    void stall_replicas() {
        sim_.stall_replication("pg2");
        sim_.stall_replication("pg3");
        sim_.write(160U << 10U);
    }

    Simulator sim_{{.time = SimulatedTime::real}};
};

TEST_F(LongNotice, EndsWithTheChangeIfNothingHasHappened) {
    const auto restarted = run(restart_of({"pg2"}), [] {});
    EXPECT_TRUE(restarted.succeeded()) << to_line(*restarted.outcome);
    const auto switched = run(Switchover{.candidate = "pg3"}, [] {});
    EXPECT_TRUE(switched.succeeded()) << to_line(*switched.outcome);
    EXPECT_EQ(sim_.leader(), "pg3");
}

TEST_F(LongNotice, EndsIfTheCandidateFallsBehind) {
    expect_withdrawn(run(Switchover{.candidate = "pg3"}, [&] { stall_replicas(); }),
                     "could lose commits");
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(LongNotice, OfADrainEndsIfTheCandidateFallsBehind) {
    const auto report = run(Drain{.host = "pg1"}, [&] { stall_replicas(); });
    expect_withdrawn(report.steps.at(0), "could lose commits");
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(LongNotice, EndsIfTheCandidateIsRestarted) {
    expect_withdrawn(run(Switchover{.candidate = "pg3"}, [&] { sim_.crash_postgres("pg3"); }),
                     "has been restarted");
}

TEST_F(LongNotice, EndsWithANewWarning) {
    expect_withdrawn(run(restart_of({"pg1"}), [&] { sim_.fault("pg3", Fault::refuse()); }),
                     "it has a new warning");
}

TEST_F(LongNotice, OfEachStepLetsARollingRestartFinish) {
    const auto report = run(RollingRestart{}, [] {});
    EXPECT_TRUE(report.succeeded()) << report;
}

TEST_F(LongNotice, DoesNotBeginWithAWarningThatIsNewSinceTheTaskWasPlanned) {
    const auto on_progress = [&](const Progress& now) {
        if (now.kind == Progress::Kind::step && now.member == "pg2") {
            const Restart later{.schedule = std::chrono::sys_days(std::chrono::year(2100) / 1 / 1)};
            const RestartMembers restart{.which = {.names = {"pg1"}}, .how = later};
            EXPECT_TRUE(Maintenance(dcs()).run(restart).succeeded());
        }
    };
    const auto report =
        Maintenance(dcs()).run(RollingRestart{}, {.announce = 60s, .on_progress = on_progress});
    EXPECT_EQ(report.outcome, OutcomeKind::incomplete);
    EXPECT_THAT(to_line(report), HasSubstr("it has a new warning"));
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(LongNotice, EndsForAllMembersIfOneIsRestarted) {
    expect_withdrawn(run(restart_of({"pg2", "pg3"}), [&] { sim_.crash_postgres("pg3"); }),
                     "has been restarted");
}

TEST_F(LongNotice, EndsIfTheClusterIsPaused) {
    expect_withdrawn(run(restart_of({"pg2"}), [&] { sim_.maintenance(); }), "paused");
}

}  // namespace
}  // namespace patroni::testing
