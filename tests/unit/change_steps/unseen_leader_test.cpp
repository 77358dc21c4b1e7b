// A switchover while this host cannot reach the REST API of the leader.
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::Contains;
using ::testing::HasSubstr;

class UnseenLeader : public ::testing::Test {
protected:
    UnseenLeader() { sim_.add_cluster({.scope = "demo"}); }

    ChangeReport switch_over(bool accepts_loss, const Seeds& seeds) {
        sim_.fault("pg1", Fault::refuse());
        return Maintenance(seeds).run(Switchover{.candidate = "pg2"},
                                      {.accept = {.data_loss = accepts_loss}});
    }
    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "demo").value(); }

    Simulator sim_{{.time = SimulatedTime::real, .time_scale = 20}};
};

TEST_F(UnseenLeader, IsNotReplacedWithoutTheOverride) {
    const ChangeReport report = switch_over(false, dcs());
    ASSERT_TRUE(report.plan.refusal);
    EXPECT_THAT(report.plan.refusal->message, HasSubstr("through the DCS"));
    EXPECT_THAT(report.plan.refusal->message, HasSubstr("--accept-data-loss"));
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(UnseenLeader, IsReplacedThroughTheDcsWithAWarning) {
    const ChangeReport report = switch_over(true, dcs());
    EXPECT_TRUE(report.succeeded()) << to_line(report.outcome.value());
    EXPECT_THAT(report.plan.warnings, Contains(HasSubstr("unknown whether commits are lost")));
    EXPECT_THAT(report.warnings, ::testing::IsEmpty())
        << "it has shut down, so it needs no fencing";
    EXPECT_EQ(sim_.leader(), "pg2");
}

TEST_F(UnseenLeader, IsReportedIfItGoesOnWithoutItsPatroni) {
    sim_.hang("pg1");
    const ChangeReport report = switch_over(true, dcs());
    EXPECT_FALSE(report.succeeded());
    EXPECT_THAT(report.problem.value().message, HasSubstr("this was a failover"));
}

TEST_F(UnseenLeader, HasARequestThatAPauseWarnsOf) {
    sim_.hang("pg1");
    sim_.put(SimulatedStore::etcd3, "/service/demo/failover", R"({"leader":"pg1","member":"pg2"})");
    EXPECT_THAT(Maintenance(dcs()).run(SetPause{}, {.dry_run = true}).plan.warnings,
                Contains(HasSubstr("flush switchover")));
}

TEST_F(UnseenLeader, IsNotReplacedByACandidateThatIsKnownToBeBehind) {
    sim_.stall_replication("pg2");
    sim_.write(4096);
    sim_.advance(30s);
    EXPECT_EQ(switch_over(true, dcs()).plan.refusal.value().reason, Reason::candidate_behind);
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(UnseenLeader, IsNotReplacedInAPausedCluster) {
    sim_.maintenance();
    sim_.advance(30s);
    EXPECT_TRUE(switch_over(true, dcs()).plan.refusal);
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(UnseenLeader, IsNotReplacedWithoutADcs) {
    EXPECT_TRUE(switch_over(true, Seeds::api(sim_.api("pg3").text()).value()).plan.refusal);
    EXPECT_EQ(sim_.leader(), "pg1");
}

}  // namespace
}  // namespace patroni::testing
