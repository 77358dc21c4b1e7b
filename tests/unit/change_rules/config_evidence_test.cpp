#include "change_rules/config_evidence.hpp"

#include "change_rules/effect.hpp"
#include "change_rules/member_evidence.hpp"
#include "change_rules/plan.hpp"
#include "unit/change_rules/clusters.hpp"

#include <gmock/gmock.h>

namespace patroni::change_rules {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// pg1 gets the request in the second 1005. All members have read the DCS in the second 1000, and
/// `loop_wait` is 10 s.
class NewConfig : public ::testing::Test {
protected:
    static constexpr ConfigEvidence::Time k_now{100s};

    NewConfig() {
        result_.outcome.kind = OutcomeKind::done;
        result_.steps.push_back({"pg1", result_.outcome});
        result_.before = {contacts(1000, 1000), WallTime(1'005'300ms)};
    }

    static OperationPlan plan_of(const std::string& parameter, bool replaces = false) {
        const Value patch =
            Value::parse(R"({"postgresql": {"parameters": {)" + parameter + "}}}").value();
        return make_plan(testing::demo_cluster({{"config", R"({"ttl": 30, "loop_wait": 10})"}}),
                         ChangeConfig{.patch = patch, .replaces = replaces});
    }
    static Statuses contacts(std::int64_t of_leader, std::int64_t of_replicas) {
        Statuses statuses;
        for (const std::string name : {"pg1", "pg2", "pg3"}) {
            statuses[name].dcs_last_seen = name == "pg1" ? of_leader : of_replicas;
            statuses[name].postmaster_start_time = Timestamp::parse("2030-01-01T00:00:00Z");
        }
        return statuses;
    }
    static Statuses pending(Statuses statuses, const std::string& value) {
        for (auto& [name, status] : statuses) {
            status.pending_restart = true;
            status.pending_restart_reason =
                Value::object({{"shared_buffers", Value::object({{"new_value", value}})}});
        }
        return statuses;
    }
    ConfigEvidence::Names outdated_after(const Statuses& first, bool dcs_wakes,
                                         bool replaces = false) const {
        ConfigEvidence evidence(plan_of(R"("work_mem": "8MB")", replaces), result_, dcs_wakes);
        evidence.on_statuses(first, k_now);
        return evidence.outdated();
    }

    OperationResult result_;
    OperationPlan reload_ = plan_of(R"("work_mem": "8MB")");
    OperationPlan restart_ = plan_of(R"("shared_buffers": "1024MB")");
};

TEST_F(NewConfig, NeedsNoFurtherLoopOfMembersThatItHasWoken) {
    ConfigEvidence evidence(reload_, result_, false);
    evidence.on_statuses(contacts(1005, 1005), k_now);
    EXPECT_TRUE(evidence.is_complete());
    EXPECT_FALSE(evidence.needs_poll("pg2"));
    EXPECT_GT(evidence.applied_at(), k_now + 1s) << "Patroni sleeps for a second";
    EXPECT_LT(evidence.applied_at() + evidence.first_delay(), k_now + 2s);
}

TEST_F(NewConfig, IsNotProvedByAReadThatWeHaveCaused) {
    ConfigEvidence evidence(reload_, result_, false);
    evidence.on_statuses(contacts(1005, 1000), k_now);
    evidence.on_own_read("pg2");
    evidence.on_statuses(contacts(1005, 1006), k_now + 1s);
    EXPECT_THAT(evidence.outdated(), ElementsAre("pg2"));
    evidence.on_statuses(contacts(1005, 1010), k_now + 5s);
    EXPECT_TRUE(evidence.is_complete());
}

TEST_F(NewConfig, ThatReplacesAllOrAListIsWrittenWithoutADelay) {
    EXPECT_TRUE(may_delay_write(reload_));
    EXPECT_FALSE(may_delay_write(plan_of(R"("work_mem": "8MB")", true)));
    const Value patch =
        Value::parse(R"({"postgresql": {"pg_hba": ["host all all all md5"]}})").value();
    EXPECT_FALSE(may_delay_write(make_plan(reload_.seen, ChangeConfig{.patch = patch})));
}

TEST_F(NewConfig, WaitsForMembersThatHaveNotReadIt) {
    ConfigEvidence evidence(reload_, result_, true);
    evidence.on_statuses(contacts(1005, 1000), k_now);
    evidence.on_statuses(contacts(1005, 1000), k_now + 2s);
    EXPECT_FALSE(evidence.is_complete());
    EXPECT_THAT(evidence.outdated(), ElementsAre("pg2", "pg3"));
    evidence.on_statuses(contacts(1005, 1010), k_now + 5s);
    EXPECT_TRUE(evidence.is_complete());
    EXPECT_GT(evidence.applied_at(), k_now + 6s);
}

TEST_F(NewConfig, IsNotProvedByALoopThatWasDueAnyway) {
    result_.before.statuses = contacts(1000, 995);
    EXPECT_THAT(outdated_after(contacts(1005, 1005), false), ElementsAre("pg2", "pg3"));
    EXPECT_THAT(outdated_after(contacts(1005, 1005), true), IsEmpty());
}

TEST_F(NewConfig, IsNotProvedByTheReadOfTheRequestItself) {
    EXPECT_THAT(outdated_after(contacts(1005, 1005), false, true), ElementsAre("pg1")) << "PUT";
    result_.before.statuses = contacts(980, 1000);
    EXPECT_THAT(outdated_after(contacts(1005, 1005), true), ElementsAre("pg1")) << "a hung loop";
}

TEST_F(NewConfig, WakesNoMemberIfItsWriteIsUnconfirmed) {
    result_.outcome.kind = OutcomeKind::unknown;
    result_.steps = {{"pg1", result_.outcome}};
    EXPECT_THAT(outdated_after(contacts(1005, 1005), true), ElementsAre("pg1", "pg2", "pg3"));
}

TEST_F(NewConfig, IsWrittenInAnotherSecondThanTheLastRead) {
    EXPECT_EQ(delay_before_write(reload_, result_.before), 0ms);
    result_.before.statuses = contacts(1005, 1000);
    EXPECT_EQ(delay_before_write(reload_, result_.before), 0ms);
    EXPECT_THAT(outdated_after(contacts(1005, 1005), true), IsEmpty());
    result_.before.statuses = contacts(1000, 1005);
    EXPECT_EQ(delay_before_write(reload_, result_.before), 700ms);
}

TEST_F(NewConfig, ThatNeedsARestartIsProvedByItsPendingValue) {
    ConfigEvidence evidence(restart_, result_, true);
    evidence.on_statuses(contacts(1005, 1005), k_now);
    EXPECT_FALSE(evidence.is_complete());
    evidence.on_statuses(pending(contacts(1005, 1005), "2GB"), k_now + 1s);
    EXPECT_FALSE(evidence.is_complete()) << "that is the value of another change";
    evidence.on_statuses(pending(contacts(1005, 1005), "1GB"), k_now + 2s);
    EXPECT_TRUE(evidence.is_complete());
    EXPECT_LT(evidence.applied_at(), k_now);
}

TEST_F(NewConfig, ThatEndsAPendingRestartIsProvedByThatUnlessPostgresHasRestarted) {
    result_.before.statuses = pending(contacts(1000, 1000), "2GB");
    ConfigEvidence evidence(restart_, result_, true);
    Statuses now = contacts(1000, 1000);
    now["pg3"].postmaster_start_time = Timestamp::parse("2030-01-02T00:00:00Z");
    evidence.on_statuses(now, k_now);
    EXPECT_THAT(evidence.outdated(), ElementsAre("pg3"));
}

TEST_F(NewConfig, ThatAMemberOverridesIsAwaitedForAWhile) {
    ConfigEvidence evidence(restart_, result_, true);
    evidence.on_statuses(contacts(1005, 1005), k_now);
    evidence.on_statuses(contacts(1005, 1005), k_now + 3s);
    EXPECT_TRUE(evidence.is_complete());
}

TEST_F(NewConfig, IsNotAwaitedOnAMemberThatNeverResponds) {
    ConfigEvidence evidence(reload_, result_, true);
    Statuses now = contacts(1005, 1005);
    now.erase("pg3");
    evidence.on_statuses(now, k_now);
    EXPECT_TRUE(evidence.is_complete());
    EXPECT_THAT(evidence.unresponsive(), ElementsAre("pg3"));
}

TEST(CancelledRestart, IsProvedByTheMemberBeforeItsKeyShowsIt) {
    const Cluster seen = testing::demo_cluster(
        {{"members/pg3", R"({"api_url":"http://127.0.0.3:8008/patroni","state":"starting",
                             "scheduled_restart":{"schedule":"2030"}})"}});
    const OperationPlan plan = make_plan(seen, CancelRestarts{.which = {.names = {"pg3"}}});
    OperationResult result;
    result.outcome.kind = OutcomeKind::done;
    MemberEvidence evidence(plan, result);
    Statuses statuses;
    statuses["pg3"].scheduled_restart = Value::object({{"schedule", "2030"}});
    evidence.on_statuses(statuses);
    evidence.on_cluster(seen);
    EXPECT_FALSE(observed_outcome(plan, result.outcome, seen, evidence.affected()));
    statuses["pg3"].scheduled_restart = {};
    evidence.on_statuses(statuses);
    EXPECT_TRUE(observed_outcome(plan, result.outcome, seen, evidence.affected()));
}

}  // namespace
}  // namespace patroni::change_rules
