// What --yes, a confirmation and the approval of a plan cover.
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/member.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class AcceptedRisks : public ::testing::Test {
protected:
    using Words = std::vector<std::string>;

    void start(SimulatedCluster cluster = {}) {
        cluster.scope = "demo";
        sim_.add_cluster(std::move(cluster));
    }
    Printed run(Words words, const Surroundings& around = {}) const {
        words.insert(words.end(), {"etcd3://" + sim_.etcd().text(), "demo"});
        return patctl(words, around);
    }
    /// Returns the option that approves the plan of this command.
    std::string approval(Words words) const {
        words.insert(words.end(), {"--dry-run", "-fjson"});
        const Value plan = codec::parse_json(run(words).out).value();
        return "--if-plan=" + codec::text_field(plan, "fingerprint");
    }
    /// pg2 lacks 16 MB that pg3 has, and Patroni promotes neither.
    void lose_primary() {
        start({.members = {"pg1", "pg2", {"pg3", Value::object({{"nofailover", true}})}}});
        sim_.stall_replication("pg2");
        sim_.write(16U << 20U);
        sim_.advance(20s);
        sim_.kill("pg1");
        sim_.advance(60s);
        ASSERT_EQ(sim_.leader(), std::nullopt);
    }

    Simulator sim_;
};

TEST_F(AcceptedRisks, DoNotIncludeALossWithYes) {
    lose_primary();
    const Printed refused = run({"failover", "--candidate", "pg2", "--yes", "--no-wait"});
    EXPECT_EQ(refused.code, 1);
    EXPECT_THAT(refused.err,
                AllOf(HasSubstr("16 MB of WAL that pg3 has"),
                      HasSubstr("remove the nofailover tag"), HasSubstr("--accept-data-loss")));
    const Printed accepted = run(
        {"failover", "--candidate", "pg2", "--yes", "--accept-data-loss", "--dry-run", "-fpretty"});
    EXPECT_THAT(accepted.out, AllOf(HasSubstr("fail over to"), HasSubstr("that pg3 has")));
    EXPECT_THAT(accepted.err, Not(HasSubstr("--accept-data-loss")));
}

TEST_F(AcceptedRisks, DoNotIncludeAMemberWithNofailover) {
    start({.members = {"pg1", {"pg2", Value::object({{"nofailover", true}})}}});
    for (const Words& words :
         {Words{"failover", "--candidate", "pg2", "--yes", "-fpretty"},
          Words{"failover", "--yes", "-fpretty"}, Words{"switchover", "--yes", "-fpretty"}}) {
        const Printed printed = run(words);
        EXPECT_NE(printed.code, 0);
        EXPECT_THAT(printed.out + printed.err, HasSubstr(R"("pg2" has the nofailover tag)"));
    }
}

TEST_F(AcceptedRisks, AreShownBeforeTheQuestion) {
    lose_primary();
    const Printed printed =
        run({"failover", "--candidate", "pg2", "-fjson"}, {.typed_answer = "y"});
    EXPECT_THAT(printed.err, AllOf(HasSubstr("warning: a failover to pg2 loses the commits"),
                                   HasSubstr("nothing was changed")));
}

TEST_F(AcceptedRisks, AreNotAdvisedIfAnotherMemberHasTheCommits) {
    lose_primary();
    EXPECT_THAT(run({"status", "-fpretty"}).out,
                AllOf(HasSubstr("patctl explain"), Not(HasSubstr("patctl failover"))));
    EXPECT_THAT(run({"explain", "-fpretty"}).out, HasSubstr("16 MB of WAL that pg3 has"));
}

TEST_F(AcceptedRisks, DoNotIncludeAStopOfAllMembersWithYes) {
    start();
    Words words{"restart", "--scheduled", "2099-01-01T00:00Z", "--yes", "--no-wait"};
    const Printed refused = run(words);
    EXPECT_EQ(refused.code, 1);
    EXPECT_THAT(refused.err, HasSubstr("--accept-downtime"));
    words.emplace_back("--accept-downtime");
    EXPECT_EQ(run(words).code, 0);
}

TEST_F(AcceptedRisks, IncludeBlockedCommitsInThePlanOfAFailover) {
    start({.members = {"pg1", "pg2"}});
    const auto strict =
        Value::parse(R"({"synchronous_mode": true, "synchronous_mode_strict": true})");
    Member("http://" + sim_.api("pg1").text()).call(PatchConfig{strict.value()});
    sim_.advance(30s);
    sim_.kill("pg1");
    sim_.advance(60s);
    const Printed printed = run({"failover", "--candidate", "pg2", "--dry-run", "-fpretty"});
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.out, HasSubstr("blocks all commits"));
}

TEST_F(AcceptedRisks, EndWhenTheMemberHasBeenRestarted) {
    start();
    const std::string approved = approval({"reinit", "--member", "pg3"});
    EXPECT_EQ(run({"reinit", "--member", "pg3", "--dry-run", approved}).code, 0);
    sim_.kill("pg3");
    sim_.advance(5s);
    sim_.start("pg3");
    sim_.advance(60s);
    const Printed printed = run({"reinit", "--member", "pg3", "--yes", approved, "-fpretty"});
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.out, HasSubstr("has been restarted or rebuilt since"));
}

TEST_F(AcceptedRisks, CoverFewerWarningsButNoNewOne) {
    start();
    const Words reinit{"reinit", "--member", "pg3"};
    const std::string before = approval(reinit);
    sim_.tags("pg2", Value::object({{"nofailover", true}}));
    sim_.advance(30s);
    const std::string with_warning = approval(reinit);
    EXPECT_THAT(run({"reinit", "--member", "pg3", "--yes", before, "-fpretty"}).out,
                HasSubstr("it has a new warning: there is no failover candidate"));
    sim_.tags("pg2", Value::object());
    sim_.advance(30s);
    EXPECT_EQ(run({"reinit", "--member", "pg3", "--dry-run", with_warning}).code, 0);
}

TEST_F(AcceptedRisks, CoverAWarningOfThePlanByItsKind) {
    start();
    const auto schedule = [&](const char* time) {
        ASSERT_EQ(run({"restart", "--member", "pg3", "--scheduled", time, "--yes"}).code, 0);
    };
    const auto reinit = [&](const std::string& approved) {
        return run({"reinit", "--member", "pg3", "--dry-run", approved, "-fpretty"});
    };
    const std::string before = approval({"reinit", "--member", "pg3"});
    schedule("2098-01-01T00:00Z");
    EXPECT_THAT(reinit(before).out, HasSubstr("it has a new warning: it cancels the restart"));
    const std::string with_warning = approval({"reinit", "--member", "pg3"});
    Member("http://" + sim_.api("pg3").text()).call(CancelRestart{});
    schedule("2099-01-01T00:00Z");
    EXPECT_EQ(reinit(with_warning).code, 0) << "only the text of the warning is different";
}

}  // namespace
}  // namespace patroni::testing
