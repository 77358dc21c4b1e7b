#include "console/fleet/advice.hpp"

#include "advice/recovery.hpp"
#include "unit/console/cluster_script.hpp"
#include "unit/console/console_fleet.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

/// A scripted cluster in the row of a DCS that is up.
class ConsoleAdvice : public ConsoleFleet {
protected:
    void SetUp() override {
        sim_.add_cluster({.scope = "other", .members = {"o1"}});
        watch();
    }
    Row row() const {
        return {fleet_.stores().front().get(), &script_.cluster, urgency_of(script_.cluster)};
    }
    std::string shown() const { return document(cluster_page(fleet_, row(), true)); }
    void lose(const std::string& member) {
        script_.respond(member, "stopped");
        script_.remove("members/" + member);
    }
    void lose_primary() {
        lose("pg1");
        script_.remove("leader");
        script_.stop_streaming();
        script_.advance();
    }

    ClusterScript script_ = healthy_cluster();
};

TEST_F(ConsoleAdvice, ReassuresIfPatroniCanPromoteAndNamesEqualCandidates) {
    lose_primary();
    EXPECT_THAT(advice(row()), HasSubstr("usually recovers"));
    EXPECT_THAT(state_text(script_.cluster), HasSubstr("should promote pg2 or pg3 by "));
    EXPECT_THAT(script_.cluster.status().succession, HasSubstr("promote pg2 or pg3"));
}

TEST_F(ConsoleAdvice, IsToEndThePauseAtOnce) {
    script_.key("config", R"({"ttl":30,"pause":true})");
    script_.advance();
    lose_primary();
    ASSERT_FALSE(script_.cluster.has_critical());
    EXPECT_THAT(shown(), AllOf(HasSubstr("End the pause, or fail over to pg2"),
                               HasSubstr("/failover\""), Not(HasSubstr("on its own</"))));
}

TEST_F(ConsoleAdvice, IsToRepairAFullDcsAtOnce) {
    lose_primary();
    patroni::ClusterStatus status = script_.cluster.status();
    status.problems.push_back({patroni::problem_kind::store_unwritable, "", "etcd is full"});
    script_.cluster.on_status(status, script_.now(), false, nullptr);
    ASSERT_FALSE(script_.cluster.has_critical());
    EXPECT_THAT(shown(), AllOf(HasSubstr("Repair the DCS first"), Not(HasSubstr("usually re"))));
}

TEST_F(ConsoleAdvice, DoesNotReassureWithoutACandidate) {
    lose("pg2");
    lose("pg3");
    lose_primary();
    ASSERT_FALSE(script_.cluster.has_critical());
    EXPECT_THAT(shown(), Not(HasSubstr("usually re")));
}

TEST_F(ConsoleAdvice, ExpectsALagToEndOnlyWithAPrimary) {
    const patroni::ClusterProblem lag{patroni::problem_kind::lagging, "pg2", "is behind"};
    EXPECT_TRUE(patroni::advice::recovers_on_its_own(script_.cluster.status(), lag));
    lose_primary();
    EXPECT_FALSE(patroni::advice::recovers_on_its_own(script_.cluster.status(), lag));
}

TEST_F(ConsoleAdvice, CallsNoProblemOverWhileAMemberIsGone) {
    script_.respond("pg2", "");
    for (int poll = 0; poll < 15; ++poll) {
        script_.advance();
    }
    script_.respond("pg2", "replica");
    script_.advance(std::chrono::seconds(1));
    EXPECT_EQ(advice(row()), "The problem seems to be over.");
    lose("pg3");
    script_.advance(std::chrono::seconds(1));
    ASSERT_TRUE(script_.cluster.is_resolved(*row().problem()));
    EXPECT_EQ(advice(row()), "Nothing urgent: a failover candidate is available.");
}

}  // namespace
}  // namespace console
