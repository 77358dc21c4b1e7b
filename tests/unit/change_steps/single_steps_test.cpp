// Prepare, execute and verify, with lost responses.
#include "unit/change_steps/single_steps.hpp"

#include "support/failure_of.hpp"
#include "support/scripted_server.hpp"
#include "unit/entry_points/listed.hpp"

#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <thread>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using ::testing::HasSubstr;

constexpr seconds k_enough{30};

Seeds seeds_of(const Simulator& sim) {
    return Seeds::etcd3(sim.etcd().text()).value();
}

/// The simulated time is stopped.
class FrozenCluster : public ::testing::Test {
protected:
    FrozenCluster() { sim.add_cluster({.scope = "demo"}); }

    SingleSteps steps(change_steps::RequestLimits options = {}) const {
        return SingleSteps{seeds_of(sim), std::move(options)};
    }
    change_rules::LeaderRequest switchover() const {
        change_rules::LeaderRequest request;
        request.scope = "demo";
        request.leader = "pg1";
        request.candidate = "pg2";
        request.api = Origin{false, sim.api("pg1")};
        return request;
    }
    std::optional<std::string> failover_key() const {
        Store store{seeds_of(sim)};
        const auto keys = store.snapshot("/service/demo/");
        const auto key = keys.find("/service/demo/failover");
        return key == keys.end() ? std::nullopt : std::optional(key->second.value);
    }

    Simulator sim;
};

TEST_F(FrozenCluster, WritesToTheDcsIfTheMemberRejects) {
    sim.partition("pg1");  // No member reacts to the key in this test.
    sim.fault("pg1", Fault::refuse());
    const auto result = steps().change_leader(switchover());
    EXPECT_EQ(result.kind, OutcomeKind::done) << to_line(result);
    EXPECT_TRUE(result.through_store);
    ASSERT_TRUE(result.member_error);
    EXPECT_EQ(result.member_error->kind, ErrorKind::connect_refused);
    ASSERT_TRUE(result.store);
    EXPECT_EQ(result.store->kind, OutcomeKind::done);
}

TEST_F(FrozenCluster, WritesToTheDcsIfTheRequestIsLost) {
    for (const Fault& fault : {Fault::silent(), Fault::reset_on_accept()}) {
        SCOPED_TRACE(static_cast<int>(fault.kind));
        Simulator other;
        other.add_cluster({.scope = "demo"});
        other.fault("pg1", fault);
        change_rules::LeaderRequest request = switchover();
        request.api = Origin{false, other.api("pg1")};
        SingleSteps steps{seeds_of(other), {.member_timeout = milliseconds(500)}};
        const auto result = steps.change_leader(request);
        ASSERT_TRUE(result.member_error);
        // The reset may arrive before the request was sent.
        if (fault.kind == Fault::Kind::silent) {
            EXPECT_EQ(result.member_error->delivery, Delivery::may_have_been_sent);
        }
        EXPECT_TRUE(result.through_store) << to_line(result);
        EXPECT_EQ(result.kind, OutcomeKind::done);
    }
}

TEST_F(FrozenCluster, WritesNothingDuringTheSwitchover) {
    // The member accepts the switchover and never responds.
    SingleSteps steps = this->steps({.member_timeout = milliseconds(500)});
    const auto result = steps.change_leader(switchover());
    ASSERT_TRUE(result.member_error);
    EXPECT_EQ(result.kind, OutcomeKind::unknown) << to_line(result);
    EXPECT_FALSE(result.through_store);
    EXPECT_FALSE(result.store);
}

TEST_F(FrozenCluster, WritesNothingOverAnotherRequest) {
    const std::string waiting =
        R"({"leader":"pg1","member":"pg3","scheduled_at":"2099-01-01T00:00:00+00:00"})";
    sim.put(SimulatedStore::etcd3, "/service/demo/failover", waiting);
    sim.fault("pg1", Fault::refuse());
    const auto result = steps().change_leader(switchover());
    EXPECT_EQ(result.kind, OutcomeKind::rejected) << to_line(result);
    EXPECT_EQ(result.reason, Reason::conflict);
    EXPECT_FALSE(result.through_store);
    EXPECT_FALSE(result.store);
    EXPECT_EQ(failover_key(), waiting);
}

TEST_F(FrozenCluster, WritesNothingIfAnotherMemberIsLeader) {
    sim.promote("pg3");
    sim.fault("pg1", Fault::empty_reply());
    const auto result = steps().change_leader(switchover());
    EXPECT_EQ(result.kind, OutcomeKind::unknown) << to_line(result);
    EXPECT_EQ(result.reason, Reason::leader_mismatch);
    EXPECT_FALSE(result.through_store);
    EXPECT_EQ(failover_key().value_or("{}"), "{}");
}

TEST_F(FrozenCluster, WritesNothingIfTheDcsIsUnreadable) {
    sim.fault("pg1", Fault::refuse());
    sim.fault_etcd(Fault::refuse());
    const auto refused = steps().change_leader(switchover());
    EXPECT_EQ(refused.kind, OutcomeKind::rejected) << to_line(refused);
    sim.fault("pg1", Fault::silent());
    const auto lost = steps({.member_timeout = milliseconds(500)}).change_leader(switchover());
    EXPECT_EQ(lost.kind, OutcomeKind::unknown) << to_line(lost);
    EXPECT_THAT(lost.message, HasSubstr("the DCS could not be read"));
    sim.clear_etcd_fault();
    EXPECT_EQ(failover_key().value_or("{}"), "{}");
}

TEST_F(FrozenCluster, ReadsTheResultOfALostWrite) {
    sim.fault("pg1", Fault::refuse());
    sim.fault_etcd(Fault::reset_after_request().on("/v3/kv/txn").once());
    const auto result = steps().change_leader(switchover());
    EXPECT_NE(result.kind, OutcomeKind::rejected) << to_line(result);
    ASSERT_TRUE(result.store);
    EXPECT_EQ(sim.leader("demo") == "pg2" || failover_key().has_value(), true);
}

TEST_F(FrozenCluster, WritesToTheDcsWithoutAnAddress) {
    change_rules::LeaderRequest request = switchover();
    request.api.reset();
    const auto result = steps().change_leader(request);
    EXPECT_TRUE(result.through_store) << to_line(result);
    EXPECT_EQ(sim.traffic("pg1").requests, 0U);
}

TEST_F(FrozenCluster, RetriesOnlyRepeatableRequests) {
    sim.fault("pg2", Fault::empty_reply());
    SingleSteps patient = steps({.retry = {.more_attempts = 3}});
    const Origin pg2{false, sim.api("pg2")};
    const auto post =
        failure_of([&] { patient.ask(pg2, {.method = "POST", .target = "/reload"}); });
    EXPECT_EQ(post.delivery, Delivery::may_have_been_sent);
    EXPECT_EQ(sim.traffic("pg2").requests, 1U);
    failure_of([&] { patient.ask(pg2, {.method = "DELETE", .target = "/restart"}); });
    EXPECT_EQ(sim.traffic("pg2").requests, 5U);
    failure_of([&] { patient.ask(pg2, {.method = "GET", .target = "/patroni"}); });
    EXPECT_EQ(sim.traffic("pg2").requests, 9U);
}

TEST_F(FrozenCluster, UsesTheScopeOfTheSeeds) {
    sim.add_cluster({.scope = "other", .members = {"other1"}});
    Seeds members = listed(sim, {"other1", "pg1", "pg2", "pg3"});
    for (Seeds seeds : {seeds_of(sim), members}) {
        seeds.scope = "demo";
        const auto plan = SingleSteps{seeds}.prepare("", SetPause{});
        EXPECT_EQ(plan.scope, "demo") << to_string(seeds.kind);
        EXPECT_FALSE(plan.refusal);
    }
}

TEST_F(FrozenCluster, NeedsAMemberWithoutAScope) {
    change_rules::LeaderRequest request = switchover();
    for (const char* scope : {"", "demo//", ".."}) {
        EXPECT_EQ(failure_of([&] { steps().prepare(scope, SetPause{}); }).kind, ErrorKind::config);
        request.scope = scope;
        request.api.reset();
        const auto unsent = steps().change_leader(request);
        EXPECT_EQ(unsent.kind, OutcomeKind::rejected) << to_line(unsent);
        EXPECT_THAT(unsent.message,
                    HasSubstr(*scope == '\0' ? "RunOptions::scope" : "not a valid cluster name"));
    }
    request.api = Origin{false, sim.api("pg1")};
    // The simulated time is stopped, so the member accepts the request and does not respond.
    const auto sent = steps({.member_timeout = milliseconds(300)}).change_leader(request);
    EXPECT_EQ(sent.kind, OutcomeKind::unknown) << to_line(sent);
}

TEST_F(FrozenCluster, DoesNotRemoveCitusGroups) {
    sim.put(SimulatedStore::etcd3, "/service/demo/2/config", "{}");
    const auto plan = steps().prepare("demo", RemoveCluster{});
    ASSERT_TRUE(plan.refusal);
    EXPECT_THAT(plan.refusal->message, HasSubstr("choose one of its groups (2)"));
    EXPECT_FALSE(steps().prepare("demo/2", RemoveCluster{}).refusal);
}

TEST_F(FrozenCluster, RejectsAMissingCluster) {
    for (const Action& action : std::vector<Action>{Switchover{}, RestartMembers{}, SetPause{},
                                                    Failover{"pg2"}, RemoveCluster{}}) {
        const auto plan = steps().prepare("nosuch", action);
        ASSERT_TRUE(plan.refusal);
        EXPECT_EQ(plan.refusal->reason, Reason::no_cluster) << to_line(*plan.refusal);
    }
    const auto group = steps().prepare("demo/7", Switchover{});
    ASSERT_TRUE(group.refusal);
    EXPECT_EQ(group.refusal->reason, Reason::no_cluster);
    EXPECT_THAT(group.refusal->message, HasSubstr("the group 7"));
    const auto plan = steps().prepare("nosuch", Switchover{});
    EXPECT_EQ(steps().execute(plan).outcome.kind, OutcomeKind::rejected);
    EXPECT_EQ(failure_of([&] { steps().prepare("a/../b", Switchover{}); }).kind, ErrorKind::config);
}

TEST_F(FrozenCluster, CancelsASwitchoverInTheDcs) {
    sim.put(SimulatedStore::etcd3, "/service/demo/failover",
            R"({"leader":"pg1","scheduled_at":"2099-01-01T00:00:00+00:00"})");
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim.fault(member, Fault::refuse());
    }
    SingleSteps steps = this->steps();
    const auto plan = steps.prepare("demo", CancelScheduledSwitchover{});
    EXPECT_EQ(plan.requests.size(), 3U);
    const auto result = steps.execute(plan);
    EXPECT_EQ(result.outcome.kind, OutcomeKind::done) << to_line(result.outcome);
    EXPECT_EQ(result.steps.size(), 3U);
    EXPECT_EQ(failover_key(), "{}");
    EXPECT_EQ(steps.verify(plan, result, k_enough).kind, OutcomeKind::done);
}

TEST_F(FrozenCluster, RemovesOnlyAnExistingCluster) {
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim.kill(member);  // Otherwise it would write its key again.
    }
    SingleSteps steps = this->steps();
    EXPECT_TRUE(steps.prepare("demo", RemoveCluster{.waits_for_expiry = false}).refusal)
        << "their keys are there";
    const auto plan = steps.prepare("demo", RemoveCluster{}, {.failed_checks = true});
    const auto result = steps.execute(plan);
    EXPECT_EQ(result.outcome.kind, OutcomeKind::done) << to_line(result.outcome);
    EXPECT_EQ(steps.verify(plan, result, k_enough).kind, OutcomeKind::done);
    EXPECT_TRUE(steps.prepare("demo", RemoveCluster{}).refusal);
}

TEST_F(FrozenCluster, ReportsMembersThatWereNotReached) {
    sim.fault("pg2", Fault::silent().on("POST /restart"));
    std::stop_source stop;
    const std::jthread user([&] {
        while (sim.traffic("pg2").requests < 3) {  // Two GET /patroni, and the restart.
            std::this_thread::sleep_for(milliseconds(1));
        }
        stop.request_stop();
    });
    const auto plan = steps().prepare("demo", RestartMembers{});
    change_steps::StepLoop loop({.stop = stop.get_token()});
    change_steps::Requests requests(loop, seeds_of(sim), {}, {});
    const auto end = change_steps::send_plan(requests, plan).value();
    EXPECT_EQ(end.outcome.kind, OutcomeKind::unknown) << to_line(end.outcome);
    ASSERT_EQ(end.steps.size(), 3U);
    for (const std::size_t step : {1U, 2U}) {
        ASSERT_FALSE(end.steps[step].outcome);
        EXPECT_EQ(end.steps[step].outcome.error().kind, ErrorKind::cancelled);
    }
    EXPECT_EQ(sim.traffic("pg3").requests, 1U) << "only the check of the plan";
}

TEST_F(FrozenCluster, StopsAfterAFailedRestart) {
    for (const Action& action : std::vector<Action>{
             RestartMembers{}, ReinitializeMembers{{{"pg2", "pg3"}, std::nullopt}, {}}}) {
        SCOPED_TRACE(action.index());
        auto plan = steps().prepare("demo", action);
        ASSERT_FALSE(plan.refusal);
        ASSERT_GE(plan.requests.size(), 2U);
        const auto before = sim.traffic("pg3").requests;
        for (const int status : {500, 503}) {
            ScriptedServer failing(
                [&](const SeenRequest&) { return http_answer(status, "restart failed"); });
            plan.requests[0].api.address = failing.address();
            const auto result = steps().execute(plan);
            EXPECT_FALSE(result.outcome.as_asked()) << to_line(result.outcome);
            ASSERT_EQ(result.steps.size(), plan.requests.size());
            EXPECT_TRUE(result.steps[0].outcome);
            for (std::size_t i = 1; i < result.steps.size(); ++i) {
                ASSERT_FALSE(result.steps[i].outcome);
                EXPECT_THAT(result.steps[i].outcome.error().message, HasSubstr("not sent"));
            }
        }
        EXPECT_EQ(sim.traffic("pg3").requests, before);
    }
}

TEST_F(FrozenCluster, ContinuesAfterAnUnnecessaryRestart) {
    auto plan = steps().prepare("demo", RestartMembers{});
    ScriptedServer spared([](const SeenRequest&) {
        return http_answer(503, "restart conditions are not satisfied");
    });
    plan.requests[0].api.address = spared.address();
    ScriptedServer restarted(
        [](const SeenRequest&) { return http_answer(200, "restarted successfully"); });
    plan.requests[1].api.address = plan.requests[2].api.address = restarted.address();
    const auto result = steps().execute(plan);
    EXPECT_EQ(std::ranges::count(restarted.targets(), "/restart"), 2);
    EXPECT_EQ(result.outcome.reason, Reason::conditions_not_met);
}

TEST_F(FrozenCluster, RestartIsCompleteIfNotPending) {
    ScriptedServer spared([](const SeenRequest& request) {
        return request.target == "/restart"
                   ? http_answer(503, "restart conditions are not satisfied")
                   : http_answer(200,
                                 R"({"state":"running","role":"replica",)"
                                 R"("patroni":{"version":"4.1.4","scope":"demo","name":"pg2"}})");
    });
    auto plan = steps().prepare("demo", RestartMembers{{{"pg2"}, {}}, {}});
    plan.requests[0].api.address = spared.address();
    plan.action = RestartMembers{{}, {.only_if_pending = true}};
    EXPECT_EQ(steps().execute(plan).outcome.kind, OutcomeKind::done);
    plan.action = RestartMembers{{}, {.postgres_version = "15.4", .only_if_pending = true}};
    EXPECT_EQ(steps().execute(plan).outcome.kind, OutcomeKind::rejected)
        << "it may still be pending, and the version new enough";
}

TEST_F(FrozenCluster, ReinitializeIsNotCompleteBeforeItStarts) {
    SingleSteps steps = this->steps();
    const auto plan = steps.prepare("demo", ReinitializeMembers{{{"pg2"}, {}}, {}});
    change_rules::OperationResult started;
    started.outcome.kind = OutcomeKind::done;
    started.steps.push_back({"pg2", started.outcome});
    const auto verified = steps.verify(plan, started, milliseconds(1200));
    EXPECT_EQ(verified.kind, OutcomeKind::unknown) << to_line(verified);
    EXPECT_EQ(verified.reason, Reason::no_answer);
}

TEST_F(FrozenCluster, VerifiesAChangeThatEndedBeforeTheFirstPoll) {
    // Only the response of a reinitialization comes at its beginning. That of the restart is lost.
    SingleSteps steps = this->steps({.member_timeout = milliseconds(1000)});
    for (const Action& action : std::vector<Action>{ReinitializeMembers{{{"pg2"}, {}}, {}},
                                                    RestartMembers{{{"pg2"}, {}}, {}}}) {
        const auto plan = steps.prepare("demo", action);
        const auto result = steps.execute(plan);
        sim.advance(seconds(60));
        const auto verified = steps.verify(plan, result, k_enough);
        EXPECT_EQ(verified.kind, OutcomeKind::done) << to_line(verified);
    }
}

TEST_F(FrozenCluster, DoesNotConfirmARestartThatWasNotCarriedOut) {
    sim.fault("pg2", Fault::silent().on("POST /restart"));
    SingleSteps steps = this->steps({.member_timeout = milliseconds(300)});
    const auto plan = steps.prepare("demo", RestartMembers{{{"pg2"}, {}}, {}});
    const auto verified = steps.verify(plan, steps.execute(plan), milliseconds(1200));
    EXPECT_EQ(verified.kind, OutcomeKind::unknown) << to_line(verified);
}

TEST_F(FrozenCluster, RefusesAPlanForAnotherLeader) {
    for (const Seeds& seeds : {seeds_of(sim), listed(sim, {"pg1", "pg2", "pg3"})}) {
        SingleSteps steps{seeds};
        std::vector<OperationPlan> plans;
        for (const Action& action : std::vector<Action>{
                 Switchover{.candidate = "pg3"}, Failover{"pg3"}, RestartMembers{},
                 ReinitializeMembers{{{"pg3"}, {}}, {}}, ReloadMembers{}, SetPause{}}) {
            plans.push_back(steps.prepare("demo", action));
        }
        sim.promote(sim.leader() == "pg1" ? "pg2" : "pg1");
        for (const OperationPlan& plan : plans) {
            const auto result = steps.execute(plan);
            EXPECT_EQ(result.outcome.kind, OutcomeKind::rejected) << plan.summary;
            EXPECT_EQ(result.outcome.reason, Reason::leader_mismatch) << plan.summary;
            EXPECT_TRUE(result.steps.empty());
        }
    }
}

TEST_F(FrozenCluster, KeepsAFailoverWhenTheLockExpires) {
    SingleSteps steps = this->steps();
    const auto switchover = steps.prepare("demo", Switchover{});
    sim.kill("pg1");
    const auto failover = steps.prepare("demo", Failover{"pg2"});
    sim.expire();
    EXPECT_EQ(steps.execute(switchover).outcome.reason, Reason::no_leader);
    sim.run_real_time(20);
    EXPECT_EQ(steps.execute(failover).outcome.new_leader, "pg2");
}

TEST_F(FrozenCluster, RefusesAPlanForOtherMembers) {
    SingleSteps steps = this->steps();
    const auto plan = steps.prepare("demo", ReloadMembers{});
    sim.write(1000);
    EXPECT_EQ(steps.execute(plan).outcome.kind, OutcomeKind::done);
    sim.add_member("pg4");
    EXPECT_EQ(steps.execute(plan).outcome.reason, Reason::conflict);
    sim.fault_etcd(Fault::refuse());
    EXPECT_EQ(failure_of([&] { this->steps().execute(plan); }).delivery, Delivery::not_sent);
}

/// The simulated time runs fast.
class RunningCluster : public ::testing::Test {
protected:
    RunningCluster() : sim({.time = SimulatedTime::real, .time_scale = 20}) {
        sim.add_cluster({.scope = "demo", .loop_wait = seconds(1)});
    }

    SingleSteps steps() const { return SingleSteps{seeds_of(sim)}; }

    Simulator sim;
};

TEST_F(RunningCluster, SwitchesOver) {
    SingleSteps steps = this->steps();
    const auto plan = steps.prepare("demo", Switchover{.candidate = "pg2"});
    ASSERT_FALSE(plan.refusal);
    const auto result = steps.execute(plan);
    EXPECT_EQ(result.outcome.kind, OutcomeKind::done) << to_line(result.outcome);
    const auto verified = steps.verify(plan, result, k_enough);
    EXPECT_TRUE(verified.as_asked()) << to_line(verified);
    EXPECT_EQ(verified.new_leader, "pg2");
    EXPECT_EQ(sim.leader("demo"), "pg2");
}

TEST_F(RunningCluster, SwitchesOverWithALostResponse) {
    sim.fault("pg1", Fault::reset_after_request().on("POST /switchover").once());
    SingleSteps steps = this->steps();
    const auto plan = steps.prepare("demo", Switchover{.candidate = "pg2"});
    const auto result = steps.execute(plan);
    ASSERT_EQ(result.steps.size(), 1U);
    ASSERT_TRUE(result.steps[0].outcome);  // It was sent.
    EXPECT_EQ(result.steps[0].outcome->kind, OutcomeKind::unknown);
    const auto verified = steps.verify(plan, result, k_enough);
    EXPECT_EQ(verified.kind, OutcomeKind::done) << to_line(verified);
    EXPECT_EQ(verified.new_leader, "pg2");
}

TEST_F(RunningCluster, PausesWithAnyMember) {
    sim.fault("pg1", Fault::empty_reply());
    SingleSteps steps = this->steps();
    const auto plan = steps.prepare("demo", SetPause{});
    const auto result = steps.execute(plan);
    EXPECT_EQ(result.outcome.kind, OutcomeKind::done) << to_line(result.outcome);
    ASSERT_EQ(result.steps.size(), 2U);
    EXPECT_EQ(result.steps[1].member, "pg2");
    EXPECT_EQ(steps.verify(plan, result, k_enough).kind, OutcomeKind::done);
    const auto resume = steps.prepare("demo", SetPause{false});
    EXPECT_FALSE(resume.refusal);
    EXPECT_EQ(steps.execute(resume).outcome.kind, OutcomeKind::done);
}

TEST_F(RunningCluster, RestartsPendingMembers) {
    sim.pending_restart("pg3");
    SingleSteps steps = this->steps();
    ASSERT_TRUE(sim.wait_until([&] {
        return !steps.prepare("demo", RestartMembers{{}, {.only_if_pending = true}}).refusal;
    }));
    const auto plan = steps.prepare("demo", RestartMembers{{}, {.only_if_pending = true}});
    const auto result = steps.execute(plan);
    ASSERT_EQ(result.steps.size(), 1U);
    EXPECT_EQ(result.steps[0].member, "pg3");
    EXPECT_EQ(result.outcome.kind, OutcomeKind::done) << to_line(result.outcome);
    EXPECT_EQ(steps.verify(plan, result, k_enough).kind, OutcomeKind::done);
}

TEST_F(RunningCluster, ReloadsAndReinitializes) {
    SingleSteps steps = this->steps();
    const auto reload = steps.execute(steps.prepare("demo", ReloadMembers{}));
    EXPECT_EQ(reload.steps.size(), 3U);
    EXPECT_EQ(reload.outcome.kind, OutcomeKind::done) << to_line(reload.outcome);
    const auto plan = steps.prepare("demo", ReinitializeMembers{{{"pg2"}, {}}, {}});
    const auto result = steps.execute(plan);
    EXPECT_EQ(result.outcome.kind, OutcomeKind::done) << to_line(result.outcome);
    EXPECT_EQ(steps.verify(plan, result, k_enough).kind, OutcomeKind::done);
}

/// A server that records redirected requests.
TEST(Redirect, DoesNotForwardCredentials) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    ScriptedServer away([](const SeenRequest&) { return http_answer(200, "\"away\""); });
    ScriptedServer home([&](const SeenRequest& request) -> std::optional<std::string> {
        if (request.target == "/here") {
            return http_answer(200, "\"here\"");
        }
        const std::string target =
            request.target == "/near" ? "/here" : "http://" + away.text() + "/there";
        return "HTTP/1.0 307 Moved\r\nLocation: " + target + "\r\nContent-Length: 0\r\n\r\n";
    });
    const MemberOptions login{.user = "u", .password = Secret("p")};
    SingleSteps steps{seeds_of(sim), {.retry = {.more_attempts = 3, .follow_redirects = true}}};
    const Origin origin{false, home.address()};
    EXPECT_EQ(steps.ask(origin, {.method = "POST", .target = "/near"}, login).body, "\"here\"");
    EXPECT_EQ(steps.ask(origin, {.method = "POST", .target = "/far", .body = "{}"}, login).body,
              "\"away\"");
    const auto seen = away.requests().at(0);
    EXPECT_EQ(seen.method, "POST");
    EXPECT_EQ(seen.body, "{}");
    EXPECT_EQ(seen.head.find("Authorization"), std::string::npos);
    EXPECT_NE(home.requests().at(0).head.find("Authorization: Basic dTpw"), std::string::npos);
}

TEST(Redirect, IsLimitedAndOptional) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    ScriptedServer loop([](const SeenRequest&) -> std::optional<std::string> {
        return "HTTP/1.0 302 Found\r\nLocation: /again\r\nContent-Length: 0\r\n\r\n";
    });
    const Origin origin{false, loop.address()};
    SingleSteps plain{seeds_of(sim)};
    EXPECT_EQ(plain.ask(origin, {.method = "GET", .target = "/"}).status, 302);
    SingleSteps follows{seeds_of(sim), {.retry = {.more_attempts = 3, .follow_redirects = true}}};
    EXPECT_EQ(failure_of([&] { follows.ask(origin, {.method = "GET", .target = "/"}); }).kind,
              ErrorKind::protocol);
    EXPECT_EQ(loop.requests().size(), 5U);
}

}  // namespace
}  // namespace patroni::testing
