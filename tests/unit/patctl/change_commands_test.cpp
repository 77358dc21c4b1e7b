// Commands that change a cluster, on simulated clusters with a running HA loop.
#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "support/own_file.hpp"
#include "support/scripted_server.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>
#include <patroni/types/value.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using Words = std::vector<std::string>;

class ChangeCommands : public ::testing::Test {
protected:
    ChangeCommands() { sim_.add_cluster({.scope = "demo"}); }

    /// The options for the DCS, and for one member without it.
    std::vector<Words> sources() const {
        return {{"etcd3://" + sim_.etcd().text(), "demo"}, {"http://" + sim_.api("pg3").text()}};
    }
    static Words with(Words words, const Words& more) {
        words.insert(words.end(), more.begin(), more.end());
        return words;
    }
    static Value document(const Printed& printed) {
        auto parsed = codec::parse_json(printed.out);
        return parsed ? *std::move(parsed) : Value();
    }
    static std::string outcome(const Printed& printed) {
        const Value answer = document(printed);
        const Value* told = answer.find("outcome");
        const Value* kind = told != nullptr ? told->find("kind") : nullptr;
        return kind != nullptr ? *kind->if_string() : "none";
    }

    Simulator sim_{{.time = SimulatedTime::real, .time_scale = 20}};
};

TEST_F(ChangeCommands, ADryRunShowsWhatWouldBeSent) {
    for (const Words& source : sources()) {
        const auto printed =
            patctl(with({"switchover", "--candidate", "pg2", "--dry-run", "-fpretty"}, source));
        EXPECT_EQ(printed.code, 0) << printed.err;
        EXPECT_THAT(printed.out, AllOf(HasSubstr("switch over from \"pg1\" to \"pg2\""),
                                       HasSubstr("POST /switchover"), HasSubstr("--dry-run")));
    }
    EXPECT_EQ(sim_.leader("demo"), "pg1");
}

TEST_F(ChangeCommands, ADryRunWithADoubtExitsWithOne) {
    sim_.fault("pg2", Fault::silent());
    const auto failover =
        patctl(with({"failover", "--candidate", "pg2", "--dry-run", "-fpretty"}, sources()[0]));
    EXPECT_EQ(failover.code, 1);
    EXPECT_THAT(failover.out, HasSubstr("\"pg2\" does not respond to this host"));
    const auto restart = patctl(with({"restart", "--dry-run", "-fpretty"}, sources()[0]));
    EXPECT_EQ(restart.code, 1);
    EXPECT_THAT(restart.out, HasSubstr("! \"pg2\" is not responding"));
}

TEST_F(ChangeCommands, AHungPatroniAcceptsConnections) {
    sim_.fault("pg2", Fault::silent());
    const auto status = patctl(with({"status", "-fpretty", "--timeout", "1"}, sources()[0]));
    EXPECT_THAT(status.out, HasSubstr("! pg2  Patroni accepts connections, but does not respond"));
}

TEST_F(ChangeCommands, ResumeNamesTheMemberThatWillBePromoted) {
    EXPECT_EQ(patctl(with({"pause", "--yes"}, sources()[0])).code, 0);
    sim_.lag("pg2", 1024);
    sim_.kill("pg1");
    const auto resume = patctl(with({"resume", "--dry-run", "-fpretty"}, sources()[0]));
    EXPECT_THAT(resume.out, HasSubstr("probably \"pg3\""));
}

TEST(ChangeCommandsOfASplit, AFailoverIsDoubted) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    sim.hang("pg1");
    sim.silence("pg1");
    sim.wait_until([&] { return !sim.leader("demo"); });
    sim.put(SimulatedStore::etcd3, "/service/demo/leader", "pg2");
    sim.silence("pg1", false);
    sim.advance(std::chrono::seconds(5));
    sim.put(SimulatedStore::etcd3, "/service/demo/members/pg1",
            R"({"state":"running","role":"primary","conn_url":"postgres://)" +
                sim.postgres("pg1").text() + R"(/postgres","api_url":"http://)" +
                sim.api("pg1").text() + R"(/patroni"})");
    const auto printed = patctl({"failover", "etcd3://" + sim.etcd().text(), "demo", "--candidate",
                                 "pg3", "--dry-run", "-fpretty"});
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.out,
                HasSubstr("! split brain: several members are running as primary: pg1, pg2"));
}

TEST_F(ChangeCommands, AFailoverIsSentToTheCandidate) {
    sim_.fault("pg1", Fault::silent());
    const auto printed =
        patctl(with({"failover", "--candidate", "pg2", "--yes", "--accept-data-loss", "-fpretty"},
                    sources()[0]));
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_THAT(
        printed.out,
        AllOf(HasSubstr("pg2  POST /failover"),
              HasSubstr(
                  "pg1 does not report its state, and its PostgreSQL may still accept writes")));
    EXPECT_EQ(sim_.leader("demo"), "pg2");
}

TEST_F(ChangeCommands, TheReportHasTheWarningsOfTheResult) {
    sim_.fault("pg1", Fault::silent());
    const auto printed = patctl(with(
        {"failover", "--candidate", "pg2", "--yes", "--accept-data-loss", "-fjson"}, sources()[0]));
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    const Value report = document(printed);
    ASSERT_EQ(report.find("notices")->if_array()->size(), 1U) << printed.out;
    const std::string notice = *report.find("notices")->if_array()->front().if_string();
    EXPECT_THAT(notice, HasSubstr("pg1 does not report its state"));
    EXPECT_EQ(printed.err, "patctl: warning: " + notice + "\n");
}

TEST_F(ChangeCommands, ASwitchoverWatchesTheDcsInsteadOfPollingIt) {
    const auto printed = patctl(with({"switchover", "--yes", "-fjson", "-vv"}, sources()[0]));
    EXPECT_EQ(outcome(printed), "done") << printed.out << printed.err;
    // The check of the effect comes later, and reads until a replica follows.
    const std::string until_done = printed.err.substr(0, printed.err.find("holds the leader lock"));
    const auto sent = [&](const std::string& call) {
        std::size_t count = 0;
        for (const std::string_view line : split(until_done, '\n')) {
            count += line.ends_with(" " + call + ": request sent") ? 1 : 0;
        }
        return count;
    };
    EXPECT_EQ(sent("POST /v3/kv/range"), 3U) << "the plan, its check, and the start of the watch";
    EXPECT_EQ(sent("POST /v3/watch"), 1U);
    EXPECT_THAT(printed.err, HasSubstr("holds the leader lock")) << "progress";
}

TEST_F(ChangeCommands, ASwitchoverIsDoneWhenTheClusterShowsIt) {
    const Words candidates = {"pg2", "pg1"};
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        const auto printed = patctl(
            with({"switchover", "--candidate", candidates[i], "--yes", "-fjson"}, sources()[i]));
        EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
        EXPECT_EQ(outcome(printed), "done");
        EXPECT_TRUE(codec::flag_field(document(printed), "verified"));
        EXPECT_EQ(sim_.leader("demo"), candidates[i]);
    }
}

TEST_F(ChangeCommands, ARefusalExitsWithOne) {
    for (const Words& source : sources()) {
        const auto printed =
            patctl(with({"switchover", "--leader", "pg2", "--yes", "-fjson"}, source));
        EXPECT_EQ(printed.code, 1);
        EXPECT_EQ(outcome(printed), "rejected");
        const auto already = patctl(with({"resume", "--yes"}, source));
        EXPECT_EQ(already.code, 0) << "it is as it was wanted";
        EXPECT_THAT(already.out, HasSubstr("nothing_to_do"));
    }
    const auto none = patctl({"pause", "--yes", "etcd3://" + sim_.etcd().text(), "demmo"});
    EXPECT_EQ(none.code, 1);
    EXPECT_THAT(none.out, HasSubstr("there is no cluster \"demmo\""));
    const auto keys = patctl(with({"remove", "--yes"}, sources()[1]));
    EXPECT_EQ(keys.code, 1);
    EXPECT_THAT(keys.out, HasSubstr("the source is not a DCS"));
}

TEST_F(ChangeCommands, ConfirmationIsRequired) {
    const auto nobody = patctl(with({"reload"}, sources()[0]));
    EXPECT_EQ(nobody.code, 2);
    EXPECT_THAT(nobody.err, HasSubstr("use --yes"));
    const auto no = patctl(with({"reload"}, sources()[0]), {.typed_answer = "n"});
    EXPECT_EQ(no.code, 1);
    EXPECT_THAT(no.err, HasSubstr("nothing was changed"));
    EXPECT_EQ(patctl(with({"reload"}, sources()[0]), {.typed_answer = "y"}).code, 0);
    // A destructive change needs the name of the cluster.
    const auto words = with({"reinit"}, with(sources()[0], {"pg2"}));
    EXPECT_EQ(patctl(words, {.typed_answer = "y"}).code, 1);
    EXPECT_EQ(patctl(with(words, {"--no-wait"}), {.typed_answer = "demo"}).code, 0);
}

TEST_F(ChangeCommands, PauseAndResumeAreSeenByAllMembers) {
    for (const Words& source : sources()) {
        EXPECT_EQ(outcome(patctl(with({"pause", "--yes", "-fjson"}, source))), "done");
        EXPECT_EQ(outcome(patctl(with({"resume", "--yes", "-fjson"}, source))), "done");
    }
}

TEST_F(ChangeCommands, TheConfigurationIsCheckedBeforeItIsWritten) {
    for (const Words& source : sources()) {
        const auto wrong = patctl(with({"edit-config", "ttl=abc", "--yes", "-fjson"}, source));
        EXPECT_EQ(wrong.code, 1);
        EXPECT_EQ(outcome(wrong), "rejected");
        EXPECT_THAT(wrong.out, HasSubstr("expected a number"));
        const auto done = patctl(
            with({"config", "set", "-p", "work_mem=8MB", "ttl=40", "--yes", "-fjson"}, source));
        EXPECT_EQ(outcome(done), "done") << done.out << done.err;
        const auto shown = patctl(with({"config", "show"}, source));
        EXPECT_THAT(shown.out, AllOf(HasSubstr("work_mem: 8MB"), HasSubstr("ttl: 40")));
        const auto again = patctl(with({"edit-config", "ttl=40", "--yes", "-fjson"}, source));
        EXPECT_EQ(outcome(again), "done") << "it is so already";
        EXPECT_EQ(outcome(patctl(with({"edit-config", "-s", "postgresql.parameters.work_mem=null",
                                       "ttl=30", "--yes", "-fjson"},
                                      source))),
                  "done");
    }
}

TEST_F(ChangeCommands, WaitReportsAMemberThatDoesNotStart) {
    sim_.fail_starts("pg2");
    sim_.crash_postgres("pg2");
    sim_.advance(std::chrono::seconds(20));
    // While Patroni tries to start it, its REST API can be slow. The DCS has its state.
    for (const bool is_slow : {false, true}) {
        if (is_slow) {
            sim_.fault("pg2", Fault::silent());
        }
        const auto printed =
            patctl(with({"wait", "--for", "config-applied", "--timeout", "2"}, sources()[0]));
        EXPECT_EQ(printed.code, 1) << printed.out;
        EXPECT_THAT(printed.err, HasSubstr("pg2 is \"start"));
    }
}

// Patroni writes a boolean as True, which is no program.
TEST_F(ChangeCommands, ATextParameterStaysAText) {
    const Words source = sources()[0];
    patctl(with({"edit-config", "-p", "archive_command=true", "--yes"}, source));
    EXPECT_THAT(patctl(with({"config", "show"}, source)).out, HasSubstr("archive_command: 'true'"));
}

TEST_F(ChangeCommands, ParametersAreCheckedForTheVersionsOfTheMembers) {
    for (const Words& source : sources()) {
        const auto wrong =
            patctl(with({"edit-config", "-p", "log_connections=all", "--yes", "-fjson"}, source));
        EXPECT_EQ(outcome(wrong), "rejected");
        EXPECT_THAT(wrong.out, HasSubstr("PostgreSQL 15.20"));
        const auto useless =
            patctl(with({"edit-config", "-p", "io_method=sync", "--dry-run", "-fpretty"}, source));
        EXPECT_EQ(useless.code, 0);
        EXPECT_THAT(useless.out, HasSubstr("! postgresql.parameters.io_method: has no effect on "
                                           "PostgreSQL 15.20, which does not have it"));
    }
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim_.fault(member, Fault::refuse());
    }
    EXPECT_EQ(
        patctl(with({"edit-config", "-p", "log_connections=all", "--dry-run"}, sources()[0])).code,
        0);
}

TEST_F(ChangeCommands, ExplainsTheOriginOfASetting) {
    for (const Words& source : sources()) {
        const auto printed = patctl(
            with({"edit-config", "--explain", "ttl", "--explain", "work_mem", "-ftsv"}, source));
        EXPECT_EQ(printed.code, 0) << printed.err;
        EXPECT_THAT(printed.out, AllOf(HasSubstr("ttl\t\tcounts\t30\tcluster\t\n"),
                                       HasSubstr("work_mem\t\tconfigured\t"),
                                       HasSubstr("work_mem\tpg3\tnot_known")));
        EXPECT_THAT(printed.err, HasSubstr("set PGUSER"));
        EXPECT_EQ(patctl(with({"edit-config", "--explain", "ttl", "ttl=20"}, source)).code, 2);
        const auto mistyped = patctl(with({"edit-config", "--explain", "wrk_mem"}, source));
        EXPECT_EQ(mistyped.code, 2);
        EXPECT_THAT(mistyped.err, HasSubstr("did you mean work_mem?"));
    }
}

TEST_F(ChangeCommands, InvalidYamlIsEditedAgain) {
    const auto nobody = patctl(with({"edit-config", "--yes"}, sources()[0]));
    EXPECT_EQ(nobody.code, 2);
    EXPECT_THAT(nobody.err, HasSubstr("no setting to change"));
    int edits = 0;
    const auto printed =
        patctl(with({"edit-config", "--yes"}, sources()[0]),
               {.out_is_terminal = true, .typed_answer = "y", .edit = [&](const std::string&) {
                    return ++edits == 1 ? "ttl: [" : "ttl: 40\nloop_wait: 5\n";
                }});
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_EQ(edits, 2);
}

TEST_F(ChangeCommands, AFrozenLeaderDoesNotDelayOtherMembers) {
    sim_.fault("pg1", Fault::silent());
    const auto printed = patctl(with({"pause", "--yes", "--no-wait", "-ftsv"}, sources()[0]));
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_THAT(printed.out, AllOf(HasSubstr("pg1\tnot_sent"), HasSubstr("pg2\tdone")));
}

TEST_F(ChangeCommands, ADrainOfAHungLeaderIsRefused) {
    sim_.fault("pg1", Fault::silent());
    const auto printed = patctl(with({"drain", "pg1", "--yes"}, sources()[1]));
    EXPECT_EQ(printed.code, 1) << printed.out << printed.err;
    EXPECT_THAT(printed.err, HasSubstr("no leader responds"));
}

/// pg2 has received all WAL, and a long query there blocks the replay.
TEST_F(ChangeCommands, AMemberWithReplayLagIsNotChosen) {
    sim_.lag("pg2", 0, 64U << 20U);
    const Words source = sources().front();
    for (const Words& command : {Words{"explain", "-fjson"},
                                 Words{"switchover", "--candidate", "pg2", "--dry-run", "-fjson"},
                                 Words{"failover", "--candidate", "pg2", "--dry-run", "-fjson"}}) {
        const auto printed = patctl(with(command, source));
        const Value shown = document(printed);
        ASSERT_NE(shown.find("candidates"), nullptr) << printed.out << printed.err;
        EXPECT_EQ(*shown.find("candidates")->if_array()->front().find("member"), "pg3");
        EXPECT_THAT(codec::to_json(*shown.find("warnings")), HasSubstr("pg2 must replay 64 MB"));
    }
    const auto drained = patctl(with({"drain", "pg1", "--dry-run", "-fpretty"}, source));
    EXPECT_THAT(drained.out, HasSubstr("from pg1 to pg3"));
    const auto rolling = patctl(with({"restart", "--rolling", "--dry-run", "-fpretty"}, source));
    EXPECT_THAT(rolling.out, HasSubstr("to \"pg3\"")) << rolling.err;
}

/// Patroni answers 409 as long as its DCS refuses the write.
TEST_F(ChangeCommands, APauseEndsIfTheDcsRefusesIt) {
    sim_.conflict(100);
    const auto printed = patctl(with({"pause", "--yes", "-fpretty"}, sources().front()));
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.out, HasSubstr("Check whether the DCS accepts writes"));
}

/// Its file names the cluster of one member, and the host may run others.
TEST_F(ChangeCommands, ADrainChecksEveryClusterOfTheDcs) {
    sim_.add_cluster({.scope = "other", .members = {"b1", "b2"}});
    const std::string file = own_file("patroni.yml");
    std::ofstream(file) << "scope: demo\nname: pg1\netcd3: {hosts: ['" << sim_.etcd().text()
                        << "']}\n";
    const auto host = patctl({"drain", "127.0.0.1", "-c", file, "--dry-run", "-fpretty"});
    EXPECT_THAT(host.out, HasSubstr("127.0.0.1 hosts the leader of 2 clusters")) << host.err;
    const auto by_variable = patctl({"drain", "b1", "--dry-run", "-fpretty"},
                                    {.variables = {{"PATRONICTL_CONFIG_FILE", file}}});
    EXPECT_EQ(by_variable.code, 0) << by_variable.err;
    EXPECT_THAT(by_variable.out, HasSubstr("other: from b1 to b2"));
    const auto one = patctl({"drain", "127.0.0.1", "-c", file, "demo", "--dry-run", "-fpretty"});
    EXPECT_THAT(one.out, HasSubstr("leaders of other clusters stay on this host: other"));
    std::filesystem::remove(file);
}

/// Nothing has to move, so a script must go on, even where no member can be reached.
TEST_F(ChangeCommands, ADrainOfAReplicaNeedsNoMemberThatResponds) {
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim_.fault(member, Fault::refuse());
    }
    const auto printed = patctl({"drain", "pg2", "--dry-run", "etcd3://" + sim_.etcd().text()});
    EXPECT_EQ(printed.code, 0) << printed.err;
    const auto leader = patctl({"drain", "pg1", "--dry-run", "etcd3://" + sim_.etcd().text()});
    EXPECT_EQ(leader.code, 1);
}

TEST_F(ChangeCommands, ADrainOfAReplicaIsRefusedWithAHungLeader) {
    sim_.fault("pg1", Fault::silent());
    const auto printed = patctl({"drain", "pg2", "--dry-run", "etcd3://" + sim_.etcd().text()});
    EXPECT_EQ(printed.code, 1) << printed.out << printed.err;
    EXPECT_THAT(printed.err, HasSubstr("no leader responds"));
}

TEST_F(ChangeCommands, AFailoverSuggestsAPossibleSwitchover) {
    const auto failover = [&] {
        return patctl(with({"failover", "--candidate", "pg2", "--anyway", "--dry-run", "-fpretty"},
                           sources().front()))
            .out;
    };
    EXPECT_THAT(failover(), HasSubstr("A switchover to \"pg2\" is the safer way"));
    sim_.tags("pg3", Value::object({{"nofailover", true}}));
    sim_.lag("pg2", 64U << 20U);
    EXPECT_THAT(failover(), AllOf(HasSubstr("fail over to"), Not(HasSubstr("safer way"))));
}

TEST_F(ChangeCommands, MembersOfARegistratorHaveTheirPatroniNames) {
    for (const std::string name : {"pg1", "pg2", "pg3"}) {
        sim_.put(SimulatedStore::etcd2, "/containers/host:of-" + name + ":8008",
                 sim_.api(name).text());
    }
    const auto printed = patctl({"switchover", "--candidate", "pg2", "--yes", "--registrator",
                                 "etcd://" + sim_.etcd().text() + "/containers"});
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_EQ(sim_.leader("demo"), "pg2");
}

TEST_F(ChangeCommands, ARollingRestartSwitchesOver) {
    for (const Words& source : sources()) {
        const std::string leader = sim_.leader("demo").value();
        const auto printed = patctl(with({"restart", "--rolling", "--yes", "-ftsv"}, source));
        EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
        EXPECT_NE(sim_.leader("demo"), leader);
    }
    const auto later =
        patctl(with({"restart", "--rolling", "--resume", "--dry-run", "-fpretty"}, sources()[0]));
    EXPECT_THAT(later.out, HasSubstr("there is no member to restart"));
}

TEST_F(ChangeCommands, ARollingRestartStopsAtTheFirstFailure) {
    sim_.fail_starts("pg2");
    const auto printed =
        patctl(with({"restart", "--rolling", "--yes", "--timeout", "8", "-fpretty"}, sources()[0]));
    EXPECT_NE(printed.code, 0);
    EXPECT_THAT(printed.err, HasSubstr("--rolling --member pg2"));
    EXPECT_EQ(sim_.leader("demo"), "pg1");
}

TEST_F(ChangeCommands, ADrainedMemberIsNoLongerLeader) {
    for (const Words& source : {Words{"etcd3://" + sim_.etcd().text()}, sources()[1]}) {
        const std::string leader = sim_.leader("demo").value();
        const auto printed = patctl(with({"drain", leader, "--yes", "-fpretty"}, source));
        EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
        EXPECT_THAT(printed.out, AllOf(HasSubstr(leader + " no longer hosts a leader"),
                                       HasSubstr("--candidate " + leader)));
        EXPECT_NE(sim_.leader("demo"), leader);
    }
    const auto nobody = patctl(with({"drain", "pg9", "--yes"}, sources()[0]));
    EXPECT_EQ(nobody.code, 2);
}

TEST_F(ChangeCommands, ADrainOfAReplicaShowsTheRemainingMembers) {
    sim_.kill("pg3");
    const Words store{"etcd3://" + sim_.etcd().text()};
    const auto printed = patctl(with({"drain", "pg2", "--yes", "-fpretty"}, store));
    EXPECT_EQ(printed.code, 0) << printed.out << printed.err;
    EXPECT_THAT(printed.out,
                AllOf(HasSubstr("pg2 hosts no leader, and only replicas of 1 cluster"),
                      HasSubstr("! demo: pg3 is unhealthy"),
                      HasSubstr("! demo: while pg2 is down, pg1 has the only copy of the data")));
    // All commits would be blocked.
    sim_.sync_mode(SimulatedSync::sync);
    patctl(with({"edit-config", "synchronous_mode_strict=true", "--yes"}, with(store, {"demo"})));
    const auto refused = patctl(with({"drain", "pg2", "--yes"}, store));
    EXPECT_EQ(refused.code, 1) << refused.out << refused.err;
    EXPECT_THAT(refused.err, HasSubstr("synchronous_mode_strict then blocks all commits"));
}

TEST_F(ChangeCommands, ADrainInStrictModeNeedsAStandbyThatReceivesWal) {
    const Words store{"etcd3://" + sim_.etcd().text()};
    sim_.sync_mode(SimulatedSync::sync);
    patctl(with({"edit-config", "synchronous_mode_strict=true", "--yes"}, with(store, {"demo"})));
    const Words drain = with({"drain", "pg2", "--dry-run"}, store);
    EXPECT_EQ(patctl(drain).code, 0);
    sim_.stall_replication("pg3");
    sim_.write(1024);
    const auto refused = patctl(drain);
    EXPECT_EQ(refused.code, 1) << refused.out << refused.err;
    EXPECT_THAT(refused.err, HasSubstr("there is no standby that streams from the primary"));
}

TEST_F(ChangeCommands, ACandidateThatStopsNoStandbyIsPreferred) {
    // pg2 was restarted with a higher max_connections, pg3 was not.
    sim_.pending_restart("pg1");
    sim_.pending_restart("pg3");
    const auto printed = patctl(with({"drain", "pg1", "--dry-run", "-fpretty"}, sources()[1]));
    EXPECT_THAT(printed.out, HasSubstr("from pg1 to pg3")) << printed.err;
}

TEST_F(ChangeCommands, ExplainListsTheFailoverCandidates) {
    sim_.tags("pg3", Value::object({{"nofailover", true}}));
    for (const Words& source : sources()) {
        const auto printed = patctl(with({"explain", "-fpretty"}, source));
        EXPECT_EQ(printed.code, 0) << printed.err;
        EXPECT_THAT(printed.out, AllOf(HasSubstr("pg2  replica  eligible"),
                                       HasSubstr("not eligible: has the nofailover tag"),
                                       HasSubstr("--candidate pg2 --dry-run")));
    }
}

TEST_F(ChangeCommands, OptionsOfEarlierVersionsWorkAsTheyDid) {
    const Words source = sources().front();
    EXPECT_EQ(patctl(with({"dsn", "-m", "pg2"}, source)).out,
              patctl(with({"dsn", "--member", "pg2"}, source)).out);
    EXPECT_EQ(outcome(patctl(with({"pause", "--wait", "--yes", "-fjson"}, source))), "done");
    EXPECT_EQ(outcome(patctl(with({"resume", "--wait", "--yes", "-fjson"}, source))), "done");
    const auto quiet = patctl(with({"edit-config", "-q", "ttl=40", "--yes", "-fpretty"}, source));
    EXPECT_EQ(quiet.code, 0);
    EXPECT_THAT(quiet.out, Not(HasSubstr("ttl")));
    const auto one = patctl(with({"restart", "--any", "--dry-run", "-fjson"}, source));
    const auto report = patroni::codec::parse_json(one.out).value();
    EXPECT_EQ(report.find("requests")->if_array()->size(), 1) << one.out;
    EXPECT_EQ(patctl(with({"restart", "--any", "--rolling"}, source)).code, 2);
}

TEST_F(ChangeCommands, DsnAndWaitAreForScripts) {
    const auto postgres = [&](const char* name) {
        const auto address = sim_.postgres(name);
        return "host=" + address.host + " port=" + std::to_string(address.port) + "\n";
    };
    for (const Words& source : sources()) {
        EXPECT_EQ(patctl(with({"dsn"}, source)).out, postgres("pg1"));
        EXPECT_EQ(patctl(with({"dsn", "--member", "pg2"}, source)).out, postgres("pg2"));
        EXPECT_EQ(patctl(with({"dsn", "--member", "pg2", "--role", "leader"}, source)).code, 1);
        EXPECT_THAT(patctl(with({"dsn", "--role", "replica", "--uri"}, source)).out,
                    AllOf(HasSubstr("postgresql://"), HasSubstr("prefer-standby")));
        sim_.lag("pg2", 0, 50'000'000);
        sim_.advance(std::chrono::seconds(11));  // The next HA loop publishes it.
        for (int i = 0; i < 3; ++i) {
            EXPECT_EQ(patctl(with({"dsn", "--role", "replica"}, source)).out, postgres("pg3"))
                << "readers at pg2 see what is old";
        }
        sim_.lag("pg2", 0, 0);
        EXPECT_EQ(patctl(with({"wait", "--for", "member=pg2:streaming"}, source)).code, 0);
        const auto late =
            patctl(with({"wait", "--for", "member=pg2:stopped", "--timeout", "0.3"}, source));
        EXPECT_EQ(late.code, 1);
        EXPECT_THAT(late.err, AllOf(HasSubstr("now: OK"), HasSubstr("pg2 is \"running\"")));
    }
}

TEST_F(ChangeCommands, PatronictlCommandsAcceptEverySource) {
    for (const Words& source : sources()) {
        for (const char* command : {"list", "topology"}) {
            const auto printed = patctl(with({command}, source));
            EXPECT_EQ(printed.code, 0) << printed.err;
            EXPECT_THAT(printed.out,
                        AllOf(HasSubstr("pg1"), HasSubstr("Leader"), HasSubstr("pg3")));
        }
    }
    EXPECT_EQ(patctl({"version"}).code, 0) << "it asks nobody";
}

TEST_F(ChangeCommands, ALostResponseIsUnknown) {
    sim_.fault("pg3", Fault::silent().on("POST /restart"));
    const auto printed =
        patctl(with({"restart", "--yes", "--timeout", "1", "-fjson"}, with(sources()[0], {"pg3"})));
    EXPECT_EQ(printed.code, 4) << printed.out << printed.err;
    EXPECT_EQ(outcome(printed), "unknown");
    EXPECT_THAT(printed.err, IsEmpty());
}

TEST_F(ChangeCommands, AnUnreachableSourceExitsWithFive) {
    const auto printed =
        patctl({"pause", "--yes", "-fjson", "etcd3://" + closed_port().text(), "demo"});
    EXPECT_EQ(printed.code, 5);
    EXPECT_EQ(codec::text_field(codec::object_field(document(printed), "error"), "kind"),
              "connect_refused");
}

}  // namespace
}  // namespace patroni::testing
