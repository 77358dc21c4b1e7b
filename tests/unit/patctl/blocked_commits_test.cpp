// What status reports while commits wait for a synchronous standby.
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class BlockedCommits : public ::testing::Test {
protected:
    void start(SimulatedSync mode) {
        sim_.add_cluster({});
        sim_.sync_mode(mode);
    }
    std::string status() const {
        return patctl({"status", "etcd3://" + sim_.etcd().text(), "-fpretty", "--timeout", "60"})
            .out;
    }

    Simulator sim_;
};

TEST_F(BlockedCommits, AreReportedIfTheSynchronousStandbyReceivesNothing) {
    start(SimulatedSync::sync);
    sim_.stall_replication("pg2");
    EXPECT_THAT(status(), StartsWith("OK")) << "no commit is waiting yet";
    sim_.write(100);
    EXPECT_THAT(status(), AllOf(HasSubstr("primary pg1, but commits are blocked"),
                                HasSubstr("pg2  reports streaming, but receives no WAL"),
                                Not(HasSubstr("synchronous_mode_strict"))));
    sim_.stall_replication("pg2", false);
    EXPECT_THAT(status(), StartsWith("OK"));
}

TEST_F(BlockedCommits, ExitLikeAMissingLeader) {
    start(SimulatedSync::sync);
    sim_.stall_replication("pg2");
    sim_.write(100);
    EXPECT_EQ(
        patctl({"status", "etcd3://" + sim_.etcd().text(), "--check", "--timeout", "60"}).code, 2);
}

TEST_F(BlockedCommits, WaitForTheReplayOnlyWithRemoteApply) {
    start(SimulatedSync::sync);
    sim_.write(100);
    sim_.pause_replay("pg2");
    sim_.write(100);
    sim_.advance(std::chrono::minutes(10));
    EXPECT_THAT(status(), HasSubstr("primary pg1 is running"));
    ASSERT_EQ(patctl({"edit-config", "etcd3://" + sim_.etcd().text(), "--yes", "--no-wait",
                      "postgresql.parameters.synchronous_commit=remote_apply"})
                  .code,
              0);
    EXPECT_THAT(status(), AllOf(HasSubstr("primary pg1, but commits are blocked"),
                                HasSubstr("replays no WAL")));
    sim_.pause_replay("pg2", false);
    EXPECT_THAT(status(), StartsWith("OK"));
}

TEST_F(BlockedCommits, NeedMoreStalledStandbysInQuorumMode) {
    start(SimulatedSync::quorum);
    sim_.stall_replication("pg2");
    sim_.write(100);
    EXPECT_THAT(status(), HasSubstr("primary pg1 is running; 1 of 2 replicas healthy"));
    sim_.stall_replication("pg3");
    sim_.write(100);
    EXPECT_THAT(status(), HasSubstr("primary pg1, but commits are blocked"));
}

TEST_F(BlockedCommits, AreNotRuledOutIfTheSynchronousStandbyDoesNotRespond) {
    start(SimulatedSync::sync);
    sim_.fault("pg2", Fault::refuse());
    EXPECT_THAT(status(), HasSubstr("primary pg1, but commits may be blocked"));
}

TEST_F(BlockedCommits, AreNotRuledOutIfTheTimeIsTooShortForTheCheck) {
    start(SimulatedSync::sync);
    sim_.stall_replication("pg2");
    sim_.write(100);
    const std::string dcs = "etcd3://" + sim_.etcd().text();
    EXPECT_THAT(patctl({"status", dcs, "-fpretty", "--timeout", "1"}).out,
                Not(HasSubstr("pg1 is running")));
    EXPECT_NE(patctl({"wait", dcs, "--for", "primary", "--timeout", "3"}).code, 0);
}

TEST_F(BlockedCommits, CostNoRequestWhileTheStandbyHasAllWal) {
    start(SimulatedSync::sync);
    sim_.write(100);
    const auto before = sim_.traffic("pg2").requests;
    EXPECT_THAT(status(), StartsWith("OK"));
    EXPECT_EQ(sim_.traffic("pg2").requests, before + 1);
}

}  // namespace
}  // namespace patroni::testing
