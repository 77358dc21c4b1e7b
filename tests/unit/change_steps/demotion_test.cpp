// A demotion needs evidence that the other site has all commits.
#include "change_steps/site_check.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

class Demotion : public ::testing::Test {
protected:
    Demotion() {
        east_.add_cluster({.scope = "east", .members = {"a1"}, .system_identifier = "7"});
    }

    /// Returns the address of the standby leader.
    static HostPort add_west(Simulator& site, const HostPort& upstream) {
        site.add_cluster(
            {.scope = "west", .members = {"b1"}, .standby_of = upstream, .system_identifier = "7"});
        return site.postgres("b1");
    }

    /// Empty if the demotion would run.
    std::string refusal_of(const HostPort& upstream, AcceptedRisks accept = {},
                           std::optional<Seeds> partner = std::nullopt) {
        const DemoteCluster task{.source = {.host = upstream.host, .port = upstream.port},
                                 .partner = std::move(partner)};
        const auto report = Maintenance(Seeds::etcd3(east_.etcd().text()).value(), options_)
                                .run(task, {.scope = "east", .accept = accept, .dry_run = true});
        return report.plan.refusal ? report.plan.refusal->message : "";
    }

    const HostPort proxy_{"127.0.0.1", 1};
    Simulator east_{{.time = SimulatedTime::real}};
    MaintenanceOptions options_;
};

TEST_F(Demotion, NeedsNoOptionIfTheStandbyClusterHasAllWal) {
    EXPECT_EQ(refusal_of(add_west(east_, east_.postgres("a1"))), "");
    EXPECT_EQ(refusal_of(proxy_), "") << "it is the only standby cluster";
}

TEST_F(Demotion, IsRefusedUntilAPartnerInAnotherDcsIsNamed) {
    Simulator west{{.time = SimulatedTime::real}};
    const HostPort upstream = add_west(west, east_.postgres("a1"));
    EXPECT_THAT(refusal_of(upstream), AllOf(HasSubstr("was not found"), HasSubstr("--partner"),
                                            HasSubstr("--accept-data-loss")));
    EXPECT_EQ(refusal_of(upstream, {.data_loss = true}), "");
    EXPECT_EQ(refusal_of(upstream, {}, Seeds::api(west.api("b1").text()).value()), "");
}

TEST_F(Demotion, FindsARememberedPartnerBehindProxies) {
    add_west(east_, proxy_);
    EXPECT_THAT(refusal_of(proxy_), HasSubstr("was not found")) << "it can be a restored copy";
    std::vector<Partnership> seen;
    options_.on_partner = [&](const Partnership& partnership) { seen.push_back(partnership); };
    EXPECT_EQ(refusal_of(proxy_, {}, Seeds::api(east_.api("b1").text()).value()), "");
    options_.known_partners = seen;
    EXPECT_EQ(refusal_of(proxy_), "");
}

TEST_F(Demotion, IsRefusedIfThePartnerReportsNoPosition) {
    const HostPort upstream = add_west(east_, east_.postgres("a1"));
    east_.kill("b1");
    EXPECT_THAT(refusal_of(upstream),
                AllOf(HasSubstr("does not report its position"), HasSubstr("--accept-data-loss")));
    EXPECT_EQ(refusal_of(upstream, {.data_loss = true}), "");
}

TEST_F(Demotion, IsRefusedIfThePartnerIsOnAnotherTimeline) {
    const HostPort upstream = add_west(east_, east_.postgres("a1"));
    east_.add_member("a2", "east");
    east_.advance(std::chrono::seconds(60));
    east_.promote("a2");
    constexpr std::uint64_t k_wal_of_promotion = 384;
    east_.write(k_wal_of_promotion, "west");
    EXPECT_THAT(refusal_of(upstream), HasSubstr("on another timeline"));
}

TEST(UncheckedMove, RefusesOnlyADemotion) {
    const auto severity = [](bool is_standby_cluster, AcceptedRisks accept) {
        OperationPlan plan;
        plan.seen.standby_cluster = is_standby_cluster;
        plan.accept = accept;
        return change_steps::unchecked_move(plan, {.kind = ErrorKind::timeout}).severity;
    };
    EXPECT_EQ(severity(false, {}), Finding::Severity::refusal);
    EXPECT_EQ(severity(false, {.data_loss = true}), Finding::Severity::warning);
    EXPECT_EQ(severity(true, {}), Finding::Severity::warning);
}

TEST_F(Demotion, ByEditConfigHasTheOptionThatItsRefusalNames) {
    std::vector<std::string> words{"edit-config", "etcd3://" + east_.etcd().text(),
                                   "east",        "standby_cluster.host=127.0.0.1",
                                   "--yes",       "--dry-run"};
    const Printed refused = patctl(words);
    EXPECT_EQ(refused.code, 1);
    EXPECT_THAT(refused.err, HasSubstr("--accept-data-loss"));
    words.emplace_back("--accept-data-loss");
    const Printed accepted = patctl(words);
    EXPECT_EQ(accepted.code, 0) << accepted.out << accepted.err;
}

}  // namespace
}  // namespace patroni::testing
