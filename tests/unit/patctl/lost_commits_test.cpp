// Leader changes while replicas report `streaming` but receive nothing, and outdated plans.
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/member.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using Words = std::vector<std::string>;

class SimulatedChanges : public ::testing::Test {
protected:
    void start(SimulatedCluster cluster = {}) {
        cluster.scope = "demo";
        cluster.store = cluster.store.value_or(SimulatedStore::etcd3);
        source = {
            (cluster.store == SimulatedStore::etcd3 ? "etcd3://" : "etcd://") + sim.etcd().text(),
            "demo"};
        const bool has_config = cluster.patroni_version != "0.90";
        sim.add_cluster(std::move(cluster));
        if (has_config) {
            // Stalled replicas must report `streaming` however long a command takes.
            const auto patch =
                codec::parse_json(R"({"postgresql": {"parameters": {"wal_receiver_timeout": 0}}})");
            Member("http://" + sim.api("pg1").text()).call(PatchConfig{patch.value()});
        }
    }
    void stall(const Words& members) {
        for (const std::string& member : members) {
            sim.stall_replication(member);
        }
        sim.write(160U << 10U);
    }
    Printed run(Words words) const {
        words.insert(words.end(), source.begin(), source.end());
        return patctl(words);
    }
    /// Shortens the wait.
    void expect_refusal(Words words, const std::string& text = "has not received 160 kB") const {
        words.insert(words.end(), {"--timeout", "8", "-fpretty"});
        const Printed printed = run(words);
        EXPECT_EQ(printed.code, 1) << words.front() << printed.out << printed.err;
        EXPECT_THAT(printed.out + printed.err, HasSubstr(text));
    }

    Simulator sim{{.time = SimulatedTime::real, .time_scale = 20}};
    Words source;
};

using StalledReplicas = SimulatedChanges;

TEST_F(StalledReplicas, AreNotPromotedByAnyCommand) {
    start();
    stall({"pg2", "pg3"});
    std::vector<std::future<void>> commands;
    for (const Words& words :
         {Words{"switchover", "--yes"}, Words{"switchover", "--candidate", "pg2", "--yes"},
          Words{"switchover", "--dry-run"}, Words{"switchover", "--announce=3", "--yes"},
          Words{"switchover", "--scheduled", "2099-01-01T00:00Z", "--yes"},
          Words{"failover", "--candidate", "pg2", "--yes"}, Words{"drain", "pg1", "--yes"},
          Words{"restart", "--rolling", "--yes"}}) {
        commands.push_back(std::async(std::launch::async, [=, this] { expect_refusal(words); }));
    }
    commands.clear();
    EXPECT_EQ(sim.leader(), "pg1");
    EXPECT_THAT(run({"explain", "-fpretty"}).out,
                AllOf(HasSubstr("could lose data: pg2"), Not(HasSubstr("loses no"))));
}

TEST_F(SimulatedChanges, ScheduleNoCandidateWithoutAStreamBesideAnIdlePrimary) {
    sim.add_cluster({.scope = "demo"});
    source = {"etcd3://" + sim.etcd().text(), "demo"};
    const auto schedule = [](const char* candidate) {
        return Words{"switchover",  "--candidate",       candidate,
                     "--scheduled", "2099-01-01T00:00Z", "--dry-run"};
    };
    sim.stall_replication("pg2");
    sim.advance(std::chrono::seconds(120));  // Longer than wal_receiver_timeout.
    expect_refusal(schedule("pg2"), "is not streaming from the leader");
    EXPECT_EQ(run(schedule("pg3")).code, 0);
    sim.fail_starts("pg3");
    sim.crash_postgres("pg3");
    sim.advance(std::chrono::seconds(20));
    const Printed stopped = run(schedule("pg3"));
    EXPECT_THAT(stopped.out + stopped.err, Not(HasSubstr("is not streaming")))
        << "it can be back at the scheduled time";
}

TEST_F(StalledReplicas, AreFoundWithPatroni090) {
    start({.patroni_version = "0.90", .store = SimulatedStore::etcd2});
    EXPECT_EQ(run({"switchover", "--dry-run"}).code, 0);
    stall({"pg2", "pg3"});
    expect_refusal({"switchover", "--yes"});
}

TEST_F(StalledReplicas, AreFoundInAStandbyCluster) {
    start({.standby_of = HostPort{"127.0.0.1", 1}});
    EXPECT_EQ(run({"switchover", "--dry-run"}).code, 0);
    stall({"pg2", "pg3"});
    expect_refusal({"switchover", "--yes"});
}

TEST_F(StalledReplicas, AreFoundInTheDcsIfNoMemberResponds) {
    start();
    stall({"pg2", "pg3"});
    sim.advance(std::chrono::seconds(11));
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim.fault(member, Fault::refuse());
    }
    expect_refusal({"switchover", "--scheduled", "2099-01-01T00:00Z", "--dry-run"});
}

TEST_F(StalledReplicas, NeedOneCandidateThatPatroniMayChoose) {
    start();
    stall({"pg2"});
    const auto printed = run({"switchover", "--dry-run", "-fpretty"});
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_THAT(printed.out, HasSubstr("! \"pg2\" has not caught up"));
    sim.sync_mode(SimulatedSync::sync);  // pg2 becomes the synchronous standby.
    // The status or the wait for its WAL finds that, depending on the time that each of them has.
    const auto refused = run({"switchover", "--dry-run", "--timeout", "8", "-fpretty"});
    EXPECT_EQ(refused.code, 1);
    EXPECT_THAT(refused.out + refused.err,
                ::testing::AnyOf(HasSubstr("has not received 160 kB"),
                                 HasSubstr("could lose data: it is 160 kB behind")));
}

TEST_F(StalledReplicas, AreCheckedAgainAfterTheConfirmation) {
    start();
    ::patctl::Terminal terminal;
    std::string text;
    terminal.out = terminal.err = [&](std::string_view part) { text += part; };
    terminal.environment.etc = "/nonexistent";
    terminal.environment.variable = [](const std::string&) { return std::optional<std::string>(); };
    terminal.ask = [&](std::string_view) {
        stall({"pg2", "pg3"});
        return std::optional<std::string>("y");
    };
    EXPECT_EQ(::patctl::run(Words{"switchover", "--timeout", "8", source[0], source[1]}, terminal,
                            ::patronictl::further_commands()),
              1);
    EXPECT_THAT(text, HasSubstr("candidate_behind"));
    EXPECT_EQ(sim.leader(), "pg1");
}

TEST_F(StalledReplicas, ArePromotedWhenTheyHaveCaughtUp) {
    start();
    stall({"pg2"});
    const std::size_t before = sim.traffic("pg2").requests;
    auto command = std::async(std::launch::async, [this] {
        return run({"switchover", "--candidate", "pg2", "--yes", "-fpretty"});
    });
    sim.wait_until([&] { return sim.traffic("pg2").requests >= before + 3; });
    sim.stall_replication("pg2", false);
    const Printed printed = command.get();
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_THAT(printed.out, AllOf(Not(HasSubstr("unknown")), Not(HasSubstr("lost"))));
    EXPECT_EQ(sim.leader(), "pg2");
}

TEST_F(StalledReplicas, CauseAReportedLossWithAForcedFailover) {
    start();
    stall({"pg2", "pg3"});
    for (const Words& from : {source, Words{"http://" + sim.api("pg3").text()}}) {
        source = from;
        const std::string candidate = sim.leader() == "pg1" ? "pg2" : "pg1";
        const auto printed = run({"failover", "--candidate", candidate, "--anyway", "--yes"});
        EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
        EXPECT_THAT(printed.err, HasSubstr("at least 160 kB of WAL are lost"));
        sim.stall_replication("pg2", false);
        sim.stall_replication("pg3", false);
        sim.advance(std::chrono::seconds(60));
        stall({"pg1"});
    }
}

TEST_F(StalledReplicas, AreAFieldOfTheDocument) {
    start();
    const auto data_lost = [this](Words words) {
        words.insert(words.end(), {"--yes", "-fjson"});
        const Value printed = codec::parse_json(run(words).out).value();
        return codec::to_json(*printed.find("data_lost"));
    };
    EXPECT_EQ(data_lost({"switchover", "--candidate", "pg2", "--dry-run"}), "null");
    EXPECT_EQ(data_lost({"switchover", "--candidate", "pg2"}), "false");
    sim.advance(std::chrono::seconds(60));
    stall({"pg1", "pg3"});
    EXPECT_EQ(data_lost({"failover", "--candidate", "pg3", "--anyway"}), "true");
}

/// The primary is idle during the check, and writes while it shuts down.
TEST_F(StalledReplicas, FailASwitchoverThatLosesLaterCommits) {
    start();
    sim.stop_time();
    sim.stall_replication("pg2");
    sim.stall_replication("pg3");
    auto command = std::async(std::launch::async, [this] {
        return run({"switchover", "--candidate", "pg2", "--yes", "-fpretty"});
    });
    Store store{Seeds::etcd3(sim.etcd().text()).value()};
    while (!store.snapshot("/service/demo/").contains("/service/demo/failover") &&
           command.wait_for(std::chrono::milliseconds(10)) == std::future_status::timeout) {
    }
    sim.write(160U << 10U);
    sim.run_real_time(20);
    const Printed printed = command.get();
    EXPECT_EQ(printed.code, 1) << printed.out << printed.err;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("done (data_lost)"), HasSubstr("at least 160 kB")));
}

using ApprovedPlans = SimulatedChanges;

std::string condition_of(const Printed& dry_run) {
    const std::string first = dry_run.out.starts_with("{\n")
                                  ? dry_run.out
                                  : dry_run.out.substr(0, dry_run.out.find('\n'));
    return "--if-plan=" + codec::text_field(codec::parse_json(first).value(), "fingerprint");
}

TEST_F(ApprovedPlans, AreRefusedWithAnotherLeader) {
    start();
    std::vector<Words> commands = {{"switchover", "--candidate", "pg3"},
                                   {"failover", "--candidate", "pg3"},
                                   {"restart", "--member", "pg2"},
                                   {"restart", "--rolling"},
                                   {"restart", "--any"},
                                   {"reinit", "--member", "pg3"},
                                   {"pause"}};
    for (Words& words : commands) {
        words.insert(words.end(), {"-fjson", "--dry-run"});
        words.push_back(condition_of(run(words)));
        sim.write(1000);
        EXPECT_EQ(run(words).code, 0) << words.front();
        std::ranges::replace(words, std::string("--dry-run"), std::string("--yes"));
    }
    sim.promote("pg2");
    for (const Words& words : commands) {
        const auto printed = run(words);
        EXPECT_EQ(printed.code, 1) << words.front();
        EXPECT_THAT(printed.out, HasSubstr("no longer matches the plan"));
    }
    EXPECT_EQ(sim.leader(), "pg2");
}

TEST_F(ApprovedPlans, AreRefusedIfTheirSettingHasChanged) {
    start();
    const std::string condition =
        condition_of(run({"edit-config", "-sttl=40", "--dry-run", "-fjson"}));
    EXPECT_EQ(run({"edit-config", "-sttl=50", "--yes"}).code, 0);
    EXPECT_THAT(run({"edit-config", "-sttl=40", "--yes", condition}).out,
                HasSubstr("no longer matches the plan"));
}

TEST_F(ApprovedPlans, AreRefusedWithAnotherOption) {
    start();
    const std::string condition = condition_of(run({"restart", "--dry-run", "-fjson"}));
    EXPECT_THAT(run({"restart", "--anyway", "--yes", condition}).out,
                HasSubstr("differs from the approved one"));
}

TEST_F(ApprovedPlans, ApproveNoStepIfTheDryRunHadNone) {
    start();
    for (Words words : {Words{"drain", "pg2"}, Words{"restart", "--rolling", "--pending"},
                        Words{"restart", "--pending"}, Words{"resume"}}) {
        words.insert(words.end(), {"--dry-run", "-fjson"});
        const Printed printed = run(words);
        EXPECT_EQ(printed.code, 0) << words.front();
        EXPECT_EQ(condition_of(printed), "--if-plan=none") << words.front();
    }
}

TEST_F(ApprovedPlans, CoverAllStepsOfACommand) {
    start();
    const std::string rolling = condition_of(run({"restart", "--rolling", "--dry-run", "-fjson"}));
    EXPECT_EQ(run({"restart", "--rolling", "--yes", rolling}).code, 0);
    const std::string leader = sim.leader().value();
    const std::string drain = condition_of(run({"drain", leader, "--dry-run", "-fjson"}));
    EXPECT_EQ(run({"drain", leader, "--yes", "--if-plan=none"}).code, 1);
    EXPECT_EQ(run({"drain", leader, "--yes", drain}).code, 0);
    EXPECT_NE(sim.leader(), leader);
}

}  // namespace
}  // namespace patroni::testing
