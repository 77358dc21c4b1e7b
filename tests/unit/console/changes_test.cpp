#include "console/actions/changes.hpp"

#include "codec/fields.hpp"
#include "console/actions/change_outcome.hpp"
#include "console/pages/html_pages.hpp"
#include "support/event_loop.hpp"
#include "unit/console/serve_options.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

namespace console {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

/// Simulated clusters.
class ChangesOfAFleet : public patroni::testing::TestWithRuntime {
protected:
    ChangesOfAFleet() {
        sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
        fleet_.add("eu1", patroni::Seeds::etcd3(sim_.etcd().text()).value(), {}, "");
        fleet_.start();
        run_until([&] { return fleet_.stores().front()->is_complete(); });
    }

    std::shared_ptr<const Change> planned(const std::string& member = "",
                                          const char* command = "pause") {
        std::shared_ptr<const Change> found;
        changes_.plan(*fleet_.find("eu1", "one"), *find_change_kind(command), member, false, "anna",
                      [&](const std::shared_ptr<const Change>& change) { found = change; });
        EXPECT_TRUE(run_until([&] { return found != nullptr; }));
        return found;
    }
    std::shared_ptr<const Change> executed(const std::shared_ptr<const Change>& change) {
        EXPECT_TRUE(changes_.execute(change->id, "anna"));
        EXPECT_TRUE(run_until([&] { return change->ended.has_value(); }));
        return change;
    }
    Row row() const { return fleet_.find("eu1", "one").value(); }
    std::string plan_page(const Change& change) const {
        return document(change_page(fleet_.events(), row(), *change.kind, &change, "", {}));
    }
    std::string result_page(const Change& change) const {
        return document(progress_page(fleet_, change));
    }
    std::string event_of(const Change& change) const {
        return std::ranges::find(fleet_.events().all(), change.event, &Event::id)->text;
    }
    /// Patroni would otherwise promote a2.
    void lose_primary_in_pause() {
        sim_.maintenance();
        lose_primary();
    }
    void lose_primary() {
        sim_.kill("a1");
        sim_.expire();
        ASSERT_TRUE(run_until([&] {
            return !row().cluster->published().leader && !row().cluster->status().lock_holder;
        }));
    }

    patroni::Simulator sim_{{.time = patroni::SimulatedTime::real, .time_scale = 20}};
    FleetMonitor fleet_{runtime_, [](const WatchedStore&, const WatchedCluster*) {}};
    std::string audit_;
    Changes changes_{runtime_,
                     fleet_,
                     {.sources = {{"eu1", serve_options({"etcd3://" + sim_.etcd().text()})}},
                      .audit = [this](const auto& line) { audit_ += line; }},
                     [](const Change&) {}};
};

TEST_F(ChangesOfAFleet, ArePlannedThenExecutedOnce) {
    const auto change = planned();
    EXPECT_EQ(change->refusal, "");
    EXPECT_EQ(change->plan.size(), 1U);
    EXPECT_TRUE(fleet_.events().all().empty());
    ASSERT_TRUE(changes_.execute(change->id, "anna"));
    ASSERT_TRUE(run_until([&] { return change->ended.has_value(); }));
    EXPECT_EQ(change->outcome, "done");
    ASSERT_TRUE(changes_.execute(change->id, "ben"));
    ASSERT_EQ(fleet_.events().all().size(), 1U);
    EXPECT_THAT(fleet_.events().all().front().text,
                AllOf(StartsWith("anna: pause "), HasSubstr("; done after")));
    EXPECT_THAT(audit_, HasSubstr("\"audit\":\"begin\""));
    EXPECT_THAT(audit_, HasSubstr("\"audit\":\"end\""));
}

TEST_F(ChangesOfAFleet, ReportTheWarningsOfTheResult) {
    lose_primary_in_pause();
    const auto change = executed(planned("a2", "failover"));
    EXPECT_EQ(change->outcome, "done") << change->result;
    EXPECT_THAT(change->result,
                AllOf(StartsWith("after "), HasSubstr("the last commits of the old primary")));
    EXPECT_THAT(result_page(*change), HasSubstr("<p class=\"lead warn\"><b>Done</b>"));
}

TEST_F(ChangesOfAFleet, AreGreenWithoutAWarning) {
    EXPECT_THAT(result_page(*executed(planned("a2", "switchover"))),
                HasSubstr("<p class=\"calm\"><b>Done</b> after "));
    EXPECT_THAT(fleet_.events().all(),
                testing::Each(testing::Field(&Event::text, Not(HasSubstr("carried out")))));
}

TEST_F(ChangesOfAFleet, ReportLostWalOnceAndAsAWarning) {
    for (const char* member : {"a2", "a1"}) {
        sim_.promote(member);  // Without a history, the timeline of a lost primary is unknown.
        sim_.advance(std::chrono::seconds(21));
    }
    sim_.stall_replication("a2");
    sim_.write(4'000'000);  // Patroni does not promote a replica with that lag.
    sim_.advance(std::chrono::seconds(11));
    lose_primary();
    const auto change = executed(planned("a2", "failover"));
    EXPECT_THAT(event_of(*change), AllOf(HasSubstr("of WAL are lost"),
                                         Not(testing::ContainsRegex("are lost.*are lost"))));
    EXPECT_THAT(result_page(*change), HasSubstr("<p class=\"lead warn\"><b>Done</b>"));
}

TEST_F(ChangesOfAFleet, AreNoSuccessIfCommitsStayBlocked) {
    sim_.sync_mode(patroni::SimulatedSync::sync);
    sim_.put(patroni::SimulatedStore::etcd3, "/service/one/config",
             R"({"ttl":30,"loop_wait":1,"synchronous_mode":true,"synchronous_mode_strict":true})");
    sim_.advance(std::chrono::seconds(11));
    lose_primary_in_pause();
    const auto change = planned("a2", "failover");
    EXPECT_THAT(plan_page(*change), HasSubstr("blocks all commits"));
    executed(change);
    EXPECT_THAT(event_of(*change), AllOf(HasSubstr("; incomplete: the change was made after "),
                                         HasSubstr("commits are blocked")));
    EXPECT_THAT(result_page(*change), HasSubstr("<p class=\"calm alarm\"><b>Incomplete</b>"));
}

TEST(ChangeOutcome, IsIncompleteIfAStepFailsAfterAnother) {
    patctl::CommandResult result{.exit_code = patctl::exit_failed};
    result.steps.emplace_back().outcome.emplace().kind = patroni::OutcomeKind::rejected;
    EXPECT_EQ(outcome_of(result, {}).word, "failed");
    result.steps.push_back(result.steps.front());
    result.steps.front().outcome.emplace().kind = patroni::OutcomeKind::done;
    EXPECT_EQ(outcome_of(result, {}).word, "incomplete");
}

TEST_F(ChangesOfAFleet, AskForTheCandidateOfAFailover) {
    lose_primary_in_pause();
    EXPECT_THAT(plan_page(*planned("", "failover")),
                AllOf(HasSubstr("?member=a2"), Not(HasSubstr("Not possible"))));
}

TEST_F(ChangesOfAFleet, PlanNoRestartOfTheLeaderAfterTheSwitchover) {
    const auto change = planned("", "restart");
    ASSERT_EQ(change->plan.size(), 2U) << change->refusal;
    EXPECT_THAT(patroni::codec::text_field(change->plan.back(), "summary"),
                StartsWith("switch over from "));
}

TEST_F(ChangesOfAFleet, KnowAMissingMemberUntilItIsForgotten) {
    sim_.add_member("a3");
    ASSERT_TRUE(run_until([&] { return row().cluster->published().find("a3") != nullptr; }));
    sim_.kill("a3");
    sim_.expire();
    ASSERT_TRUE(run_until([&] { return row().cluster->can_forget("a3"); }));
    EXPECT_THAT(planned("", "restart")->refusal, HasSubstr("a3 "));
    ASSERT_TRUE(fleet_.forget(row(), "a3"));
    EXPECT_EQ(planned("", "restart")->refusal, "");
}

TEST_F(ChangesOfAFleet, HaveAnUnknownOutcomeAfterAStop) {
    const auto change = planned("a2", "restart");
    sim_.fault("a2", patroni::Fault::silent().on("POST /restart"));
    ASSERT_TRUE(changes_.execute(change->id, "anna"));
    ASSERT_TRUE(
        run_until([&] { return change->messages.find("waiting for") != std::string::npos; }));
    changes_.stop(change->id);
    ASSERT_TRUE(run_until([&] { return change->ended.has_value(); }));
    EXPECT_EQ(change->outcome, "unknown") << change->result;
    EXPECT_THAT(event_of(*change), HasSubstr("; unknown: "));
}

TEST_F(ChangesOfAFleet, AreRefusedForAClusterThatHasChanged) {
    const auto change = planned();
    sim_.promote("a2");
    ASSERT_TRUE(
        run_until([&] { return fleet_.find("eu1", "one")->cluster->published().leader == "a2"; }));
    const auto refused = changes_.execute(change->id, "anna");
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, patroni::ErrorKind::conflict);
}

TEST_F(ChangesOfAFleet, OnlyAcceptMembersOfTheStore) {
    EXPECT_EQ(planned("a2", "restart")->refusal, "");
    EXPECT_THAT(planned("http://10.0.0.1/")->refusal, HasSubstr("there is no member"));
    EXPECT_THAT(planned(std::string("a2\0x", 4))->refusal, HasSubstr("there is no member"));
}

TEST_F(ChangesOfAFleet, AreRefusedWithoutAPlan) {
    sim_.fault_etcd(patroni::Fault::refuse());
    EXPECT_THAT(planned()->refusal, HasSubstr("nothing was changed"));
}

TEST_F(ChangesOfAFleet, AreRefusedAfterAnotherChange) {
    const auto first = planned();
    const auto second = planned();
    ASSERT_TRUE(changes_.execute(first->id, "anna"));
    ASSERT_TRUE(run_until([&] { return first->ended.has_value(); }));
    EXPECT_EQ(changes_.execute(second->id, "ben").error().kind, patroni::ErrorKind::conflict);
}

TEST_F(ChangesOfAFleet, RunOneAtATime) {
    const auto first = planned();
    const auto second = planned();
    ASSERT_TRUE(changes_.execute(first->id, "anna"));
    const auto refused = changes_.execute(second->id, "ben");
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("anna is changing this cluster now"));
    changes_.stop_all();
    EXPECT_TRUE(first->ended) << "the result is known";
    EXPECT_EQ(first->outcome, "failed");
    EXPECT_THAT(first->result, HasSubstr("nothing was changed"));
}

}  // namespace
}  // namespace console
