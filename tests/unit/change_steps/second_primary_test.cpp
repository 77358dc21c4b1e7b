// The demotion of a site that has returned after a disaster, while the other one accepts writes.
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <string>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;

class TwoWritableSites : public ::testing::Test {
protected:
    TwoWritableSites() {
        sim_.add_cluster({.scope = "old", .members = {"a1", "a2"}, .system_identifier = "7"});
        sim_.add_cluster({.scope = "new", .members = {"b1", "b2"}, .system_identifier = "7"});
    }

    void begin_timeline(const std::string& scope) {
        const auto report = maintenance_.run(Switchover{}, {.scope = scope});
        EXPECT_TRUE(report.succeeded()) << report;
        maintenance_.run(WaitFor{.state = WaitFor::State::primary, .members = 2}, {.scope = scope});
    }

    /// Empty if the demotion would run.
    std::string refusal_with(AcceptedRisks accept) {
        const HostPort upstream = sim_.postgres("b1");
        const DemoteCluster task{.source = {.host = upstream.host, .port = upstream.port}};
        const auto report =
            maintenance_.run(task, {.scope = "old", .accept = accept, .dry_run = true});
        return report.plan.refusal ? report.plan.refusal->message : "";
    }

    Simulator sim_{{.time = SimulatedTime::real}};
    Maintenance maintenance_{Seeds::etcd3(sim_.etcd().text()).value()};
};

TEST_F(TwoWritableSites, DiscardCommitsOnlyIfThatIsAccepted) {
    begin_timeline("old");
    EXPECT_THAT(refusal_with({}), HasSubstr("--accept-data-loss"));
    EXPECT_EQ(refusal_with({.data_loss = true}), "");
}

TEST_F(TwoWritableSites, AreNotDamagedForAnAcceptedLossOfCommits) {
    EXPECT_THAT(refusal_with({.data_loss = true}), HasSubstr("would not rewind"));
    EXPECT_EQ(refusal_with({.data_loss = true, .failed_checks = true}), "");
}

TEST_F(TwoWritableSites, NeedBothHistoriesIfTheOldSiteHasTheLowerTimeline) {
    for (const char* scope : {"old", "new", "new"}) {
        begin_timeline(scope);
    }
    for (const char* member : {"b1", "b2"}) {
        sim_.fault(member, Fault::garbage().on("/history"));
    }
    EXPECT_THAT(refusal_with({.data_loss = true}),
                HasSubstr("unknown whether Patroni will rewind"));
    EXPECT_EQ(refusal_with({.data_loss = true, .failed_checks = true}), "");
}

}  // namespace
}  // namespace patroni::testing
