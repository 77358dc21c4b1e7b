#include "change_rules/checks.hpp"

#include "observe/member_notes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace patroni::testing {
namespace {

using std::chrono::seconds;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

MemberHealth candidate_with(std::string name, std::uint64_t to_replay) {
    MemberHealth member;
    member.name = std::move(name);
    member.can_take_over = true;
    member.received_lsn = Lsn(1U << 30U);
    member.replayed_lsn = Lsn((1U << 30U) - to_replay);
    return member;
}

ClusterStatus with_late_replay() {
    ClusterStatus cluster;
    cluster.members = {candidate_with("pg1", 0), candidate_with("pg2", 64U << 20U),
                       candidate_with("pg3", 0)};
    cluster.members[0].can_take_over.reset();
    cluster.primary = "pg1";
    return cluster;
}

OperationPlan switchover_plan(std::optional<std::string> candidate) {
    OperationPlan plan;
    plan.action = Switchover{.candidate = std::move(candidate)};
    return plan;
}

std::vector<std::string> risks_of(const OperationPlan& plan, const ClusterStatus& now,
                                  bool is_announced) {
    std::vector<std::string> messages;
    for (const Finding& finding : change_rules::timing_risks(plan, now, is_announced)) {
        messages.push_back(finding.message);
    }
    return messages;
}

/// Restarts the stopped primary of a paused cluster. The Patroni of pg2 does not respond.
std::optional<Finding::Severity> second_primary_beside(std::optional<bool> postgres_listens) {
    ClusterStatus cluster;
    cluster.paused = true;
    cluster.members = {candidate_with("pg1", 0), candidate_with("pg2", 0)};
    cluster.members[0].role = Role::primary;
    cluster.members[0].role_source = FactSource::live;
    cluster.members[0].state = "stopped";
    cluster.members[1].role = Role::replica;
    cluster.members[1].postgres_listens = postgres_listens;
    OperationPlan plan;
    plan.action = RestartMembers{};
    plan.requests.emplace_back().member = "pg1";
    for (const Finding& finding : change_rules::check_change(plan, cluster, false)) {
        if (finding.kind == Finding::Kind::second_primary) {
            return finding.severity;
        }
    }
    return std::nullopt;
}

TEST(RisksOfAChange, IncludeAMemberThatMayHaveBeenPromotedDuringAPause) {
    EXPECT_EQ(second_primary_beside(true), Finding::Severity::refusal);
    EXPECT_EQ(second_primary_beside(std::nullopt), Finding::Severity::doubt);
    EXPECT_EQ(second_primary_beside(false), std::nullopt);
}

TEST(RisksOfAChange, IncludeAPatroniThatTheChecksDoNotKnow) {
    const auto has_warning =
        ::testing::Contains(::testing::Field(&Finding::message, HasSubstr("is newer than")));
    ClusterStatus cluster = with_late_replay();
    cluster.members[1].patroni_version = "5.0.99";
    EXPECT_THAT(change_rules::check_change(switchover_plan("pg3"), cluster, false),
                ::testing::Not(has_warning));
    cluster.members[1].patroni_version = "5.1.0";
    EXPECT_THAT(change_rules::check_change(switchover_plan("pg3"), cluster, false), has_warning);
    EXPECT_THAT(change_rules::maintenance_risks(cluster, true), has_warning);
}

TEST(RisksOfAChange, IncludeReplayLag) {
    const ClusterStatus cluster = with_late_replay();
    const auto late = ElementsAre(HasSubstr("pg2 must replay 64 MB"));
    EXPECT_THAT(risks_of(switchover_plan("pg2"), cluster, false), late);
    EXPECT_THAT(risks_of(switchover_plan("pg3"), cluster, false), IsEmpty());
    EXPECT_THAT(risks_of(switchover_plan(std::nullopt), cluster, false), late)
        << "Patroni may choose it";
}

TEST(RisksOfAChange, IncludeACandidateThatIsStillInFailsafeMode) {
    ClusterStatus cluster = with_late_replay();
    observe::set_notes(cluster.members[2], {.reports_failsafe = true});
    const auto doubts_failsafe = [&](const OperationPlan& plan) {
        return std::ranges::any_of(
            change_rules::check_change(plan, cluster, false), [](const Finding& finding) {
                return finding.severity == Finding::Severity::doubt &&
                       finding.message.starts_with("pg3 is still in failsafe mode");
            });
    };
    EXPECT_TRUE(doubts_failsafe(switchover_plan("pg3")));
    EXPECT_TRUE(doubts_failsafe(switchover_plan(std::nullopt)));
    EXPECT_FALSE(doubts_failsafe(switchover_plan("pg2")));
    auto planned = switchover_plan("pg3");
    std::get<Switchover>(planned.action).at = WallTime();
    EXPECT_FALSE(doubts_failsafe(planned));
}

TEST(RefusalOfAFailover, NamesTheOptionThatAcceptsAnUnlistedLeader) {
    ClusterStatus cluster;
    cluster.members = {candidate_with("pg2", 0)};
    cluster.lock_holder = "pg1";
    const auto refusal = [&](bool requires_catch_up, bool accepts_loss) {
        OperationPlan plan;
        plan.action = Failover{.candidate = "pg2", .requires_catch_up = requires_catch_up};
        plan.accept.data_loss = accepts_loss;
        const auto findings = change_rules::check_change(plan, cluster, false);
        const Finding* found = find_refusal(findings);
        return found != nullptr ? found->message : "";
    };
    for (const bool accepts_loss : {false, true}) {
        EXPECT_THAT(refusal(true, accepts_loss), HasSubstr("--anyway"));
        EXPECT_THAT(refusal(true, accepts_loss), ::testing::Not(HasSubstr("--accept-data-loss")));
    }
    EXPECT_EQ(refusal(false, true), "");
}

TEST(RisksOfAChange, IncludeWrongClocks) {
    ClusterStatus cluster = with_late_replay();
    observe::set_notes(cluster.members[0], {.clock_lag = seconds(300)});
    observe::set_notes(cluster.members[2], {.clock_lag = seconds(-300)});
    EXPECT_THAT(risks_of(switchover_plan("pg3"), cluster, false), IsEmpty());
    const auto late = ElementsAre(HasSubstr("the clock of \"pg1\" is 5 min behind"));
    EXPECT_THAT(risks_of(switchover_plan("pg3"), cluster, true), late);
    auto planned = switchover_plan("pg3");
    std::get<Switchover>(planned.action).at = WallTime();
    EXPECT_THAT(risks_of(planned, cluster, false), late);

    OperationPlan restart;
    restart.action = RestartMembers{};
    restart.requests = {{"pg2", {}, ""}, {"pg3", {}, ""}};
    EXPECT_THAT(risks_of(restart, cluster, false), IsEmpty());
    EXPECT_THAT(risks_of(restart, cluster, true),
                ElementsAre(HasSubstr("the restart will start that much earlier")));
}

}  // namespace
}  // namespace patroni::testing
