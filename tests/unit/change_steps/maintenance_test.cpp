// The tasks of Maintenance, on a simulated cluster.
#include "base/logging.hpp"
#include "change_steps/session.hpp"
#include "support/failure_of.hpp"

#include <patroni/asio.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <boost/asio/io_context.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class MaintainedCluster : public ::testing::Test {
protected:
    explicit MaintainedCluster(double time_scale = 20)
        : sim_({.time = SimulatedTime::real, .time_scale = time_scale}) {
        sim_.add_cluster({.scope = "demo"});
    }

    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "demo").value(); }
    static Finding::Kind refusal_in(const std::vector<Finding>& findings) {
        const Finding* refusal = find_refusal(findings);
        return refusal != nullptr ? refusal->kind : throw std::logic_error("no refusal");
    }

    Simulator sim_;
    Maintenance maintenance_{dcs()};
};

TEST_F(MaintainedCluster, IsRestartedMemberByMember) {
    std::vector<std::string> steps;
    const auto report =
        maintenance_.run(RollingRestart{}, {.on_progress = [&](const Progress& now) {
                             if (now.kind == Progress::Kind::step) {
                                 steps.push_back(now.member);
                             }
                         }});
    EXPECT_TRUE(report.succeeded());
    EXPECT_THAT(steps, ElementsAre("pg2", "pg3", "pg1", "pg1")) << "a switchover, then its restart";
    EXPECT_THAT(report.remaining, IsEmpty());
    EXPECT_NE(sim_.leader(), "pg1");
}

TEST_F(MaintainedCluster, ADryRunOfARollingRestartGrowsWithTheMembersOnly) {
    SimulatedCluster large{.scope = "large", .members = {}};
    for (int number = 1; number <= 20; ++number) {
        large.members.emplace_back("node" + std::to_string(number));
    }
    sim_.add_cluster(std::move(large));
    const auto requests_for = [&](const char* scope) {
        const std::size_t before = sim_.etcd_traffic().requests;
        const auto report = maintenance_.run(RollingRestart{}, {.scope = scope, .dry_run = true});
        EXPECT_TRUE(report.succeeded());
        EXPECT_EQ(report.steps.size(), report.members.size());
        EXPECT_THAT(report.steps.at(0).plan.seen.members, ::testing::SizeIs(2));
        return sim_.etcd_traffic().requests - before;
    };
    const std::size_t of_three = requests_for("demo");
    EXPECT_LE(requests_for("large"), of_three);
}

TEST_F(MaintainedCluster, IsNotRestartedWhileAMemberIsDown) {
    sim_.fault("pg3", Fault::refuse());
    const auto report = maintenance_.run(RollingRestart{});
    EXPECT_EQ(report.outcome, OutcomeKind::rejected);
    EXPECT_EQ(refusal_in(report.findings), Finding::Kind::not_responding);
    EXPECT_EQ(report.findings.back().member, "pg3");
    EXPECT_THAT(report.steps, IsEmpty());
}

/// Its simulated time is stopped, so a replica reports `streaming` however long a test takes.
class StalledReplica : public ::testing::Test {
protected:
    StalledReplica() {
        sim_.add_cluster({.scope = "demo"});
        sim_.stall_replication("pg3");
        sim_.write(160U << 10U);
    }

    template <class Task>
    typename Task::Report plan(Task task) {
        Maintenance maintenance{Seeds::etcd3(sim_.etcd().text(), "demo").value()};
        return maintenance.run(std::move(task), {.timeout = 8s, .dry_run = true});
    }

    Simulator sim_;
};

TEST_F(StalledReplica, StopsTheRestartOfAnotherOne) {
    const auto report = plan(RollingRestart{.which = {.names = {"pg2"}}});
    const Finding* refusal = find_refusal(report.findings);
    ASSERT_NE(refusal, nullptr);
    EXPECT_EQ(refusal->kind, Finding::Kind::not_streaming);
    EXPECT_EQ(refusal->member, "pg3");
}

TEST_F(StalledReplica, DoesNotEndAWaitForItsStream) {
    const WaitFor task{
        .state = WaitFor::State::member_state, .member = "pg3", .member_state = "streaming"};
    EXPECT_THAT(failure_of([&] { plan(task); }).message, HasSubstr("pg3 receives no WAL"));
}

TEST_F(StalledReplica, MayWaitForItsArchive) {
    sim_.tags("pg3", Value::object({{"nostream", true}}));
    EXPECT_TRUE(plan(RollingRestart{.which = {.names = {"pg2"}}}).succeeded());
}

TEST_F(StalledReplica, IsOnlyAWarningIfItMayBeDelayed) {
    sim_.tags("pg3", Value::object({{"nofailover", true}, {"noloadbalance", true}}));
    const auto report = plan(RollingRestart{.which = {.names = {"pg2"}}});
    EXPECT_TRUE(report.succeeded());
    EXPECT_THAT(report.findings, Contains(Field(&Finding::kind, Finding::Kind::not_streaming)));
}

TEST_F(StalledReplica, IsRestartedFirst) {
    const auto report = plan(RollingRestart{.which = {.role = Role::replica}});
    EXPECT_TRUE(report.succeeded());
    EXPECT_THAT(report.members, ElementsAre("pg3", "pg2"));
    EXPECT_THAT(report.findings, Contains(Field(&Finding::kind, Finding::Kind::not_streaming)));
}

TEST_F(StalledReplica, IsNoCopyDuringADrain) {
    const auto findings = plan(Drain{.host = "pg2"}).members.at(0).findings;
    EXPECT_THAT(findings, Contains(Field(&Finding::kind, Finding::Kind::not_streaming)));
    EXPECT_THAT(findings, Contains(Field(&Finding::kind, Finding::Kind::no_standby)));
}

TEST_F(MaintainedCluster, ShowsEachPlanAndChangesNothingWithoutAConfirmation) {
    std::vector<std::string> calls;
    const auto expect_cancelled = [&](auto task) {
        calls.clear();
        Dialog<typename decltype(task)::Report> dialog;
        dialog.on_plan = [&](const auto&) { calls.emplace_back("plan"); };
        dialog.confirm = [&](const auto&) {
            calls.emplace_back("confirm");
            return false;
        };
        EXPECT_TRUE(maintenance_.run(task, {.dry_run = true}, dialog).succeeded());
        EXPECT_EQ(failure_of([&] { std::ignore = maintenance_.run(task, {}, dialog); }).kind,
                  ErrorKind::cancelled);
        EXPECT_THAT(calls, ElementsAre("plan", "plan", "confirm"));
    };
    expect_cancelled(Switchover{});
    expect_cancelled(RollingRestart{});
    expect_cancelled(Drain{.host = "pg1"});
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(MaintainedCluster, ChecksTheCandidateAgainAfterTheConfirmation) {
    sim_.stop_time();
    const auto cut_replication = [&](const ChangeReport&) {
        sim_.stall_replication("pg2");
        sim_.write(160U << 10U);
        return true;
    };
    const auto report = maintenance_.run(Switchover{.candidate = "pg2"}, {.timeout = 8s},
                                         {.confirm = cut_replication});
    EXPECT_EQ(report.outcome.value().reason, Reason::candidate_behind);
    EXPECT_THAT(report.steps, IsEmpty());
}

TEST_F(MaintainedCluster, RepeatsAllChecksAfterTheConfirmation) {
    sim_.stop_time();
    sim_.sync_mode(SimulatedSync::sync);
    const auto lose_replicas = [&](const auto&) {
        sim_.fault("pg2", Fault::refuse());
        sim_.fault("pg3", Fault::refuse());
        return true;
    };
    const auto refusal_after = [&](auto task) {
        sim_.clear_fault("pg2");
        sim_.clear_fault("pg3");
        return maintenance_.run(std::move(task), {.timeout = 60s}, {.confirm = lose_replicas});
    };
    EXPECT_EQ(refusal_in(refusal_after(ReinitializeMembers{{{"pg3"}}}).plan.findings),
              Finding::Kind::not_responding);
    EXPECT_EQ(refusal_in(refusal_after(RollingRestart{}).findings), Finding::Kind::not_responding);
    EXPECT_EQ(refusal_in(refusal_after(Drain{.host = "pg1"}).members.at(0).findings),
              Finding::Kind::no_candidate);
}

TEST_F(MaintainedCluster, MakesOnlyTheConfirmedChange) {
    const auto change_leader = [&](const ChangeReport&) {
        sim_.promote("pg3");
        return true;
    };
    const auto report =
        maintenance_.run(Switchover{.candidate = "pg2"}, {}, {.confirm = change_leader});
    EXPECT_EQ(report.outcome.value().kind, OutcomeKind::rejected);
    EXPECT_EQ(sim_.leader(), "pg3");
}

TEST_F(MaintainedCluster, IsConfiguredThroughTheDcsWithoutMembers) {
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim_.kill(member);
    }
    sim_.expire();
    sim_.put(SimulatedStore::etcd3, "/service/demo/config", R"({"ttl":40000000000,"loop_wait":5})");
    const auto report = maintenance_.run(ChangeConfig{.patch = Value::object({{"ttl", 30}})});
    EXPECT_TRUE(report.succeeded()) << to_line(report.outcome.value());
    EXPECT_TRUE(report.is_verified);
    EXPECT_EQ(Store(dcs()).clusters("demo").at(0).config.to_json(), R"({"ttl":30,"loop_wait":5})");
}

TEST_F(MaintainedCluster, IsNotAwaitedUnderAWrongName) {
    const auto give_up = [](const Progress& progress) { throw std::logic_error(progress.message); };
    const RunOptions options{.scope = "dmeo", .on_progress = give_up};
    EXPECT_THROW(std::ignore = maintenance_.run(RollingRestart{}, options), Failure);
}

TEST_F(MaintainedCluster, IsNotAwaitedInAMisspeltState) {
    const WaitFor task{
        .state = WaitFor::State::member_state, .member = "pg2", .member_state = "streamin"};
    const Error error = failure_of([&] { maintenance_.run(task); });
    EXPECT_EQ(error.kind, ErrorKind::config);
    EXPECT_THAT(error.message, HasSubstr("streamin\" is not a state"));
    EXPECT_EQ(sim_.etcd_traffic().requests, 0U);
}

TEST_F(MaintainedCluster, IsDrainedOnlyWithTheApprovedPlan) {
    const auto preview = maintenance_.run(Drain{.host = "pg1"}, {.dry_run = true});
    ASSERT_TRUE(preview.succeeded());
    EXPECT_FALSE(preview.members.at(0).was_replaced);
    EXPECT_FALSE(maintenance_.run(Drain{.host = "pg1"}, {.approved_plans = {"other"}}).succeeded());
    EXPECT_EQ(sim_.leader(), "pg1");

    const auto report =
        maintenance_.run(Drain{.host = "pg1"}, {.approved_plans = preview.fingerprints()});
    EXPECT_TRUE(report.succeeded());
    EXPECT_TRUE(report.members.at(0).was_replaced);
    EXPECT_EQ(sim_.leader(), report.members.at(0).candidate);
}

TEST_F(MaintainedCluster, HasAnotherFingerprintForEachTask) {
    const auto setting = [](const char* json) {
        return ChangeConfig{.patch = Value::parse(json).value()};
    };
    const WhichMembers pg2{.names = {"pg2"}};
    const WallTime later = std::chrono::sys_days(std::chrono::year(2100) / 1 / 1);
    const std::vector<Action> actions{
        Switchover{},
        Switchover{.candidate = "pg2"},
        Switchover{.candidate = "pg3"},
        Switchover{.candidate = "pg2", .at = later},
        Failover{.candidate = "pg2"},
        Failover{.candidate = "pg3"},
        Failover{.candidate = "pg3", .requires_catch_up = true},
        RestartMembers{},
        RestartMembers{.which = pg2},
        RestartMembers{.which = pg2, .how = {.postgres_version = "17.1"}},
        ReloadMembers{.which = pg2},
        ReinitializeMembers{.which = pg2},
        ReinitializeMembers{.which = pg2, .how = {.force = true}},
        SetPause{},
        ChangeConfig{.parameters = {{"work_mem", "8MB"}}},
        ChangeConfig{.parameters = {{"work_mem", "9MB"}}}};
    const std::vector<Action> demotions{
        setting(R"({"standby_cluster": {"host": "a", "password": "one"}})"),
        setting(R"({"standby_cluster": {"host": "a", "password": "two"}})"),
        DemoteCluster{{.host = "a"}}, DemoteCluster{{.host = "b"}}};
    std::vector<std::string> all;
    const RunOptions dry_run{.dry_run = true};
    for (const Action& action : actions) {
        std::visit(
            [&](const auto& task) { all.push_back(maintenance_.run(task, dry_run).fingerprint); },
            action);
    }
    const RunOptions with_loss{.accept = {.data_loss = true}, .dry_run = true};
    for (const Action& action : demotions) {
        std::visit(
            [&](const auto& task) { all.push_back(maintenance_.run(task, with_loss).fingerprint); },
            action);
    }
    all.push_back(maintenance_.run(RollingRestart{}, dry_run).steps.at(0).fingerprint);
    all.push_back(maintenance_.run(RollingRestart{pg2}, dry_run).steps.at(0).fingerprint);
    all.push_back(maintenance_.run(Drain{.host = "pg1"}, dry_run).steps.at(0).fingerprint);
    all.push_back(maintenance_.run(Switchover{}, {.dry_run = true, .announce = 3s}).fingerprint);
    all.push_back(
        maintenance_.run(Switchover{}, {.accept = {.failed_checks = true}, .dry_run = true})
            .fingerprint);
    all.push_back(
        maintenance_.run(Failover{"pg3"}, {.accept = {.asynchronous = true}, .dry_run = true})
            .fingerprint);
    all.push_back(
        maintenance_.run(Drain{.host = "pg1"}, {.accept = {.downtime = true}, .dry_run = true})
            .steps.at(0)
            .fingerprint);
    for (std::size_t index = 0; index < all.size(); ++index) {
        EXPECT_THAT(all[index], Not(IsEmpty())) << index;
        EXPECT_EQ(std::ranges::count(all, all[index]), 1) << index;
    }
}

TEST_F(MaintainedCluster, IsNotSwitchedToAnotherCandidateThanTheApprovedOne) {
    const Switchover shown{.candidate = "pg2"};
    const RunOptions approved{
        .approved_plans = {maintenance_.run(shown, {.dry_run = true}).fingerprint}};
    EXPECT_FALSE(maintenance_.run(Switchover{.candidate = "pg3"}, approved).succeeded());
    EXPECT_FALSE(maintenance_.run(Drain{.host = "pg1"}, approved).succeeded());
    EXPECT_EQ(sim_.leader(), "pg1");
    EXPECT_TRUE(maintenance_.run(shown, approved).succeeded());
}

TEST_F(MaintainedCluster, GetsNoStepWithTheApprovalOfAnEmptyPlan) {
    const Drain drain{.host = "pg2"};
    const auto preview = maintenance_.run(drain, {.dry_run = true});
    ASSERT_THAT(preview.steps, IsEmpty());
    const RunOptions approved{.approved_plans = preview.fingerprints()};
    EXPECT_TRUE(maintenance_.run(drain, approved).succeeded());
    ASSERT_TRUE(maintenance_.run(Switchover{.candidate = "pg2"}).succeeded());
    EXPECT_FALSE(maintenance_.run(drain, approved).succeeded());
    EXPECT_EQ(sim_.leader(), "pg2");
}

/// A faster clock would get ahead during the set-up, so that an announced time is in its past.
class ClusterInRealTime : public MaintainedCluster {
protected:
    ClusterInRealTime() : MaintainedCluster(1) {}
};

TEST_F(ClusterInRealTime, SwitchesOverAtAnAnnouncedTime) {
    const auto report = maintenance_.run(Switchover{.candidate = "pg3"}, {.announce = 3s});
    EXPECT_TRUE(report.succeeded()) << to_line(*report.outcome);
    EXPECT_EQ(report.outcome->new_leader, "pg3");
    EXPECT_THROW(std::ignore = maintenance_.run(SetPause{}, {.announce = 3s}), Failure);
}

class StoppedAnnouncement : public ClusterInRealTime {
protected:
    Cluster in_dcs() const { return Store(dcs()).clusters("demo").at(0); }

    /// Stops the task as soon as the DCS has its announcement.
    template <class Task>
    typename Task::Report run(Task task) {
        std::stop_source stop;
        const std::jthread user([&](const std::stop_token& end) {
            while (!is_announced() && !end.stop_requested()) {
                std::this_thread::sleep_for(10ms);
            }
            stop.request_stop();
        });
        return maintenance_.run(task, {.announce = 200s, .stop = stop.get_token()});
    }

    bool is_announced() const {
        const Cluster cluster = in_dcs();
        return cluster.scheduled_switchover || !cluster.find("pg2")->scheduled_restart.is_null();
    }

    void expect_withdrawn(const ChangeReport& report) const {
        EXPECT_EQ(report.outcome.value().kind, OutcomeKind::rejected) << to_line(*report.outcome);
        EXPECT_EQ(report.outcome->reason, Reason::cancelled);
        EXPECT_FALSE(is_announced());
    }
};

TEST_F(StoppedAnnouncement, OfASwitchoverIsWithdrawn) {
    expect_withdrawn(run(Switchover{}));
}

TEST_F(StoppedAnnouncement, OfARestartIsWithdrawn) {
    expect_withdrawn(run(RestartMembers{.which = {.names = {"pg2"}}}));
}

TEST_F(StoppedAnnouncement, IsWithdrawnOnTheMembersThatHaveIt) {
    sim_.fault("pg3", Fault::silent());
    const auto report = run(RestartMembers{.which = {.names = {"pg2", "pg3"}}});
    EXPECT_FALSE(report.succeeded());
    EXPECT_FALSE(is_announced());
}

TEST_F(StoppedAnnouncement, OfARollingRestartIsWithdrawn) {
    const auto report = run(RollingRestart{});
    expect_withdrawn(report.steps.at(0));
    EXPECT_THAT(report.remaining, ElementsAre("pg2", "pg3", "pg1"));
}

TEST_F(StoppedAnnouncement, OfADrainIsWithdrawn) {
    const auto report = run(Drain{.host = "pg1"});
    expect_withdrawn(report.steps.at(0));
    EXPECT_FALSE(report.members.at(0).was_replaced);
}

TEST_F(MaintainedCluster, HasAFindingIfItsFilesCannotBeChecked) {
    const auto findings_with = [&](const MaintenanceOptions& options) {
        return Maintenance(dcs(), options).run(RestartMembers{}, {.dry_run = true}).plan.findings;
    };
    const auto is_about_files = Field(&Finding::kind, Finding::Kind::server_files);
    EXPECT_THAT(findings_with({}), Not(Contains(is_about_files)));
    MaintenanceOptions disabled{.postgres_user = "postgres"};
    disabled.checks_server_files = false;
    EXPECT_THAT(findings_with(disabled), Not(Contains(is_about_files)));
    // The simulator has no SQL, so the login fails.
    EXPECT_THAT(findings_with({.postgres_user = "postgres"}),
                Contains(::testing::AllOf(is_about_files,
                                          Field(&Finding::severity, Finding::Severity::warning))));
}

TEST_F(MaintainedCluster, HasACandidateAndAState) {
    const auto is_pg3 = [](const MemberHealth& member) { return member.name == "pg3"; };
    EXPECT_EQ(maintenance_.run(ChooseCandidate{is_pg3}).name, "pg3");
    EXPECT_EQ(maintenance_.run(WaitFor{}, {.timeout = std::chrono::milliseconds::max()}).primary,
              "pg1");
}

const WaitFor k_never{
    .state = WaitFor::State::member_state, .member = "x", .member_state = "running"};

TEST_F(MaintainedCluster, EndsAWaitWhenItIsStopped) {
    std::stop_source stop;
    const std::jthread stopper(
        [&, before = sim_.traffic("pg1").requests](const std::stop_token& end) {
            while (sim_.traffic("pg1").requests < before + 2 && !end.stop_requested()) {
                std::this_thread::sleep_for(10ms);
            }
            stop.request_stop();
        });
    try {
        maintenance_.run(k_never, {.timeout = 24h, .stop = stop.get_token()});
        FAIL();
    } catch (const Failure& failure) {
        EXPECT_EQ(failure.error().kind, ErrorKind::cancelled);
        EXPECT_THAT(failure.error().message, HasSubstr("interrupted; now: "));
    }
}

/// Returns the kind of error of a task that is stopped when it asks pg1 for the first time.
template <class Task>
std::optional<ErrorKind> error_after_early_stop(const Seeds& seeds, const std::string& pg1,
                                                Task task) {
    std::stop_source stop;
    const auto trace = [&](std::string_view line) {
        if (line.find(pg1) != std::string_view::npos) {
            stop.request_stop();
        }
    };
    try {
        std::ignore = Maintenance(seeds, {.member = {.log = trace_log(trace)}})
                          .run(task, {.stop = stop.get_token()});
    } catch (const Failure& failure) {
        return failure.error().kind;
    }
    return std::nullopt;
}

TEST_F(MaintainedCluster, TakesAnInterruptedCheckForNoRefusal) {
    sim_.fault("pg3", Fault::silent());
    const std::string pg1 = sim_.api("pg1").text();
    EXPECT_EQ(error_after_early_stop(dcs(), pg1, Switchover{}), ErrorKind::cancelled);
    EXPECT_EQ(error_after_early_stop(dcs(), pg1, RollingRestart{}), ErrorKind::cancelled);
    EXPECT_EQ(error_after_early_stop(dcs(), pg1, Drain{.host = "pg1"}), ErrorKind::cancelled);
    EXPECT_EQ(error_after_early_stop(dcs(), pg1, ChooseCandidate{}), ErrorKind::cancelled);
    EXPECT_EQ(error_after_early_stop(dcs(), pg1, k_never), ErrorKind::cancelled);
}

TEST_F(MaintainedCluster, BeginsNoStepAfterAStop) {
    std::stop_source stop;
    const auto stop_after_a_step = [&](const Progress& progress) {
        if (progress.kind == Progress::Kind::step) {
            stop.request_stop();
        }
    };
    const auto report = maintenance_.run(
        RollingRestart{}, {.stop = stop.get_token(), .on_progress = stop_after_a_step});
    EXPECT_EQ(report.outcome, OutcomeKind::incomplete);
    EXPECT_TRUE(report.steps.at(0).succeeded());
    EXPECT_THAT(report.remaining, ElementsAre("pg3", "pg1"));
    EXPECT_THAT(report.problems, Not(Contains(Field(&Finding::kind, Finding::Kind::unhealthy))));
}

TEST_F(MaintainedCluster, GetsNoChangeAfterAStop) {
    std::stop_source stop;
    stop.request_stop();
    EXPECT_THROW(std::ignore = maintenance_.run(Switchover{}, {.stop = stop.get_token()}), Failure);
    EXPECT_EQ(sim_.leader(), "pg1");
}

TEST_F(MaintainedCluster, CallsBackOnTheRuntime) {
    Runtime runtime;
    Maintenance maintenance(runtime, dcs());
    std::vector<bool> were_on_runtime;
    std::optional<Result<DrainReport>> drained;
    maintenance.start(
        Drain{.host = "pg1"},
        {.on_progress =
             [&](const Progress&) { were_on_runtime.push_back(runtime.running_in_this_thread()); }},
        [&](Result<DrainReport> report) { drained = std::move(report); });
    std::optional<Result<ClusterStatus>> awaited;
    maintenance
        .start(k_never, {.timeout = 24h},
               [&](Result<ClusterStatus> status) { awaited = std::move(status); })
        .cancel();
    runtime.run();
    EXPECT_TRUE(drained.value().value().succeeded());
    EXPECT_FALSE(awaited.value());
    EXPECT_THAT(were_on_runtime, ::testing::AllOf(Contains(true), ::testing::Each(true)));
}

TEST_F(MaintainedCluster, DropsTheCallbackOfADestroyedObject) {
    Runtime runtime;
    Maintenance(runtime, dcs()).start(k_never, {.timeout = 24h}, [](const Result<ClusterStatus>&) {
        ADD_FAILURE();
    });
    runtime.run();
}

TEST_F(MaintainedCluster, IsChangedWithAsio) {
    boost::asio::io_context io;
    const AsioLoop loop;
    AsioMaintenance maintenance(io.get_executor(), loop, dcs());
    Result<ChangeReport> result;
    maintenance.async_run(Switchover{.candidate = "pg2"}, {},
                          [&](Result<ChangeReport> report) { result = std::move(report); });
    io.run();
    EXPECT_TRUE(result.value().succeeded());
    EXPECT_EQ(sim_.leader(), "pg2");
}

TEST_F(MaintainedCluster, SendsNoReinitToAMemberThatDoesNotRespond) {
    sim_.fault("pg2", Fault::refuse());
    const auto report = maintenance_.run(ReinitializeMembers{.which = {.names = {"pg2"}}});
    EXPECT_EQ(refusal_in(report.plan.findings), Finding::Kind::not_responding);
    EXPECT_EQ(report.outcome.value().reason, Reason::check_failed);
    EXPECT_THAT(report.steps, IsEmpty());
}

TEST_F(MaintainedCluster, GetsNoPasswordOverHttpIfItsSourceHasHttps) {
    const OperationPlan plan = maintenance_.run(ReloadMembers{}, {.dry_run = true}).plan;
    Seeds source;
    source.kind = Seeds::Kind::api;
    source.endpoints = {plan.requests.at(0).api};
    source.endpoints.front().tls = true;
    const change_steps::Session session(
        source, {.maintenance = {.member = {.user = "admin", .password = Secret("secret")}}});
    EXPECT_EQ(failure_of([&] { session.check_trust(plan).value(); }).kind, ErrorKind::config);
}

TEST_F(MaintainedCluster, LosesDataOnlyIfTheRunAcceptsThatRisk) {
    sim_.stop_time();
    sim_.lag("pg3", 4096);
    sim_.advance(30s);
    sim_.kill("pg1");
    const auto plan_with = [&](AcceptedRisks accept) {
        return maintenance_.run(Failover{"pg3"}, {.accept = accept, .dry_run = true}).plan;
    };
    const auto plan = plan_with({.downtime = true, .asynchronous = true, .failed_checks = true});
    EXPECT_EQ(refusal_in(plan.findings), Finding::Kind::candidate_behind);
    EXPECT_THAT(plan.findings, Contains(Field(&Finding::loses_data, true)));
    EXPECT_FALSE(plan_with({.data_loss = true}).refusal);
}

TEST_F(MaintainedCluster, IsStoppedAtOneTimeOnlyIfTheRunAcceptsThatRisk) {
    const RestartMembers all{
        .how = {.schedule = std::chrono::sys_days(std::chrono::year(2100) / 1 / 1)}};
    const auto succeeds_with = [&](AcceptedRisks accept) {
        return maintenance_.run(all, {.accept = accept, .dry_run = true}).succeeded();
    };
    EXPECT_FALSE(succeeds_with({.data_loss = true, .asynchronous = true, .failed_checks = true}));
    EXPECT_TRUE(succeeds_with({.downtime = true}));
}

TEST_F(MaintainedCluster, TakesAPatchFromJsonButNotAsText) {
    const char* json = R"({"postgresql":{"parameters":{"random_page_cost":1.5}}})";
    EXPECT_EQ(maintenance_.run(ChangeConfig{.patch = json}).outcome.value().reason,
              Reason::bad_request);
    const Value patch = Value::parse(json).value();
    EXPECT_EQ(patch.to_json(), json);
    EXPECT_EQ(*patch.find("postgresql")->find("parameters")->find("random_page_cost"), Value(1.5));
    EXPECT_TRUE(maintenance_.run(ChangeConfig{.patch = patch}, {.dry_run = true}).succeeded());
}

TEST_F(MaintainedCluster, GetsAParameterByItsName) {
    const auto report = maintenance_.run(ChangeConfig{.parameters = {{"work_mem", "8MB"}}});
    EXPECT_TRUE(report.succeeded()) << report;
    EXPECT_THAT(Store(dcs()).clusters("demo").at(0).config.to_json(),
                HasSubstr(R"("work_mem":"8MB")"));
}

TEST_F(MaintainedCluster, HasReportsThatCanBePrinted) {
    std::ostringstream out;
    out << maintenance_.run(SetPause{}, {.dry_run = true}) << '\n'
        << maintenance_.run(Switchover{.candidate = "pg9"}) << '\n'
        << maintenance_.run(Drain{.host = "pg1"}) << '\n';
    EXPECT_THAT(out.str(), ::testing::MatchesRegex("demo: .*: nothing was changed .dry run.\n"
                                                   "demo: rejected .*pg9.*\n"
                                                   "done; demo: switch over from .*: done.*\n"));
}

TEST_F(MaintainedCluster, EndsAnExpiredWaitWithATimeoutAndItsLastState) {
    const auto error_in = [&](const char* scope) {
        return failure_of(
            [&] { maintenance_.run(WaitFor{.members = 4}, {.scope = scope, .timeout = 5s}); });
    };
    EXPECT_EQ(error_in("demo").kind, ErrorKind::timeout);
    EXPECT_THAT(error_in("demo").message, HasSubstr("3 of the 4 awaited members"));
    EXPECT_EQ(error_in("other").kind, ErrorKind::timeout);
    EXPECT_THAT(error_in("other").message, HasSubstr("has not appeared"));
}

TEST_F(MaintainedCluster, AcceptsNoLossInTheStepsOfPlannedWork) {
    const RunOptions options{.accept = {.data_loss = true}, .dry_run = true};
    EXPECT_FALSE(maintenance_.run(Drain{.host = "pg1"}, options).steps.at(0).plan.accept.data_loss);
    EXPECT_FALSE(maintenance_.run(RollingRestart{}, options).steps.back().plan.accept.data_loss);
}

TEST_F(MaintainedCluster, RefusesAWaitThatWouldIgnoreItsMember) {
    const WaitFor task{.member = "pg9", .member_state = "streaming"};
    EXPECT_THAT(failure_of([&] { maintenance_.run(task); }).message, HasSubstr("member_state"));
}

TEST_F(MaintainedCluster, ForgetsNoMemberOfAnUnknownCluster) {
    EXPECT_FALSE(maintenance_.forget_member("pg3", "other"));
}

template <class Task>
concept IsTask = requires(Maintenance maintenance, Task task) { maintenance.run(task); };
template <class Request>
concept IsRawRequest = requires(Member member, Request request) { member.call(request); };

static_assert(IsTask<Switchover> && IsTask<Failover> && IsTask<ChangeConfig>);
static_assert(!IsTask<PostSwitchover> && !IsTask<PostFailover> && !IsTask<PatchConfig>);
static_assert(IsRawRequest<PostSwitchover> && IsRawRequest<PostFailover>);
static_assert(!IsRawRequest<Switchover> && !IsRawRequest<Failover> && !IsRawRequest<ChangeConfig>);

}  // namespace
}  // namespace patroni::testing
