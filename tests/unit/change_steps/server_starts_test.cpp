// A failed change is `rejected` only if it has stopped no server.
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gtest/gtest.h>

#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class FailedChange : public ::testing::Test {
protected:
    FailedChange() { sim_.add_cluster({.scope = "demo"}); }

    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "demo").value(); }

    static void expect(const ChangeReport& report, OutcomeKind kind, Reason reason) {
        EXPECT_EQ(report.outcome.value().kind, kind) << to_line(*report.outcome);
        EXPECT_EQ(report.outcome->reason, reason);
        EXPECT_LT(report.elapsed, 1min) << "it does not wait for its time limit";
    }

    /// Kills the replicas while the leader is being demoted, so that it takes its lock again.
    std::jthread lose_replicas() {
        return std::jthread([this](const std::stop_token& end) {
            while (!Store(dcs()).clusters("demo").at(0).waiting_switchover &&
                   !end.stop_requested()) {
                std::this_thread::sleep_for(50ms);
            }
            std::this_thread::sleep_for(500ms);
            sim_.kill("pg2");
            sim_.kill("pg3");
        });
    }

    Simulator sim_{{.time = SimulatedTime::real}};
    Maintenance maintenance_{dcs()};
};

TEST_F(FailedChange, IsRejectedIfTheLeaderWasNotDemoted) {
    sim_.lag("pg2", 16U << 20U);
    sim_.advance(20s);
    const Failover failover{.candidate = "pg2"};
    expect(maintenance_.run(failover, {.accept = {.data_loss = true}}), OutcomeKind::rejected,
           Reason::switchover_failed);
}

TEST_F(FailedChange, IsUnknownIfTheLeaderWasRestarted) {
    const std::jthread failure = lose_replicas();
    expect(maintenance_.run(Switchover{}), OutcomeKind::unknown, Reason::switchover_failed);
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(FailedChange, IsRejectedIfAnAnnouncedRestartWasSkipped) {
    const RestartMembers restart{.which = {.names = {"pg1"}},
                                 .how = {.role = Restart::Role::replica}};
    expect(maintenance_.run(restart, {.announce = 3s}), OutcomeKind::rejected,
           Reason::restart_failed);
}

TEST_F(FailedChange, IsUnknownIfOnlyOneOfTwoAnnouncedRestartsWasSkipped) {
    const RestartMembers restart{.which = {.names = {"pg1", "pg2"}},
                                 .how = {.role = Restart::Role::replica}};
    expect(maintenance_.run(restart, {.announce = 3s}), OutcomeKind::unknown,
           Reason::restart_failed);
}

}  // namespace
}  // namespace patroni::testing
