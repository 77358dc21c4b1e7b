// Output and exit codes of whole command lines on simulated clusters.
#include "codec/json.hpp"
#include "support/scripted_server.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>
#include <patroni/types/value.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::StartsWith;
using Words = std::vector<std::string>;

/// A cluster of 0.90 with registrator's keys, and one of 4.1 in etcd v3.
class Commands : public ::testing::Test {
protected:
    Commands() {
        sim_.add_cluster({.scope = "batman", .patroni_version = "0.90"});
        sim_.register_in_etcd("dingo-postgresql95");
        sim_.add_cluster({.scope = "robin", .members = {"db1", "db2", "db3"}});
    }

    Words registrator(const std::string& command) const {
        return {command, "--registrator",
                "etcd://" + sim_.etcd().text() + "/dingo-postgresql95-8008"};
    }
    Words etcd3(const std::string& command) const {
        return {command, "--etcd3", sim_.etcd().text(), "robin"};
    }
    static Words with(Words words, const Words& more) {
        words.insert(words.end(), more.begin(), more.end());
        return words;
    }

    Simulator sim_;
};

TEST_F(Commands, EverySourceFindsItsMembers) {
    const auto etcd = sim_.etcd().text();
    const struct {
        Words source;
        std::vector<std::string> names;
    } table[] = {
        {{"--registrator", "etcd://" + etcd + "/dingo-postgresql95-8008"},
         {"container-pg1", "container-pg2", "container-pg3"}},
        {{"--etcd", etcd}, {"pg1", "pg2", "pg3"}},
        {{"--etcd", etcd, "batman"}, {"pg1", "pg2", "pg3"}},
        {{"--etcd3", etcd}, {"db1", "db2", "db3"}},
        {{"--etcd3", etcd, "robin"}, {"db1", "db2", "db3"}},
        {{"--api", "http://" + sim_.api("db2").text()}, {"db1", "db2", "db3"}},
        {{"--members", sim_.api("db1").text() + "," + sim_.api("db2").text()},
         {sim_.api("db1").text(), sim_.api("db2").text()}},
    };
    for (const auto& row : table) {
        const auto printed = patctl(with({"discover", "-fjson"}, row.source));
        EXPECT_EQ(printed.code, 0) << printed.err;
        const auto document = codec::parse_json(printed.out).value();
        std::vector<std::string> names;
        for (const auto& member : *document.find("members")->if_array()) {
            names.push_back(*member.find("name")->if_string());
        }
        EXPECT_THAT(names, ::testing::UnorderedElementsAreArray(row.names))
            << ::testing::PrintToString(row.source);
        const auto status = patctl(with({"status", "-fpretty"}, row.source));
        EXPECT_EQ(status.code, 0) << status.err << status.out;
        EXPECT_THAT(status.out,
                    ::testing::ContainsRegex("primary (container-pg1|pg1|db1) is running"));
    }
}

TEST_F(Commands, Patroni090FailsOver) {
    auto printed = patctl(with(registrator("status"), {"-fpretty"}));
    EXPECT_EQ(printed.code, 0);
    EXPECT_THAT(
        printed.out,
        StartsWith("OK  batman  primary container-pg1 is running; 2 of 2 replicas healthy"));
    sim_.kill("pg1");
    printed = patctl(with(registrator("status"), {"-fpretty"}));
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.out, AllOf(StartsWith("NO LEADER  batman"), HasSubstr("pg1")));
    sim_.expire();
    sim_.promote("pg2");
    printed = patctl(with(registrator("status"), {"-fpretty"}));
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.out,
                StartsWith("DEGRADED  batman  primary container-pg2 is running; 1 of 2"));
}

TEST_F(Commands, CheckReturnsTheVerdict) {
    const auto check = [&] { return patctl(with(etcd3("status"), {"--check"})).code; };
    EXPECT_EQ(check(), 0);
    sim_.silence("db3");
    EXPECT_EQ(patctl(with(etcd3("status"), {"--check", "--timeout", "500ms"})).code, 1);
    sim_.silence("db3", false);
    sim_.kill("db1");
    sim_.expire();
    EXPECT_EQ(check(), 2);
    for (const auto* member : {"db2", "db3"}) {
        sim_.kill(member);
    }
    EXPECT_EQ(check(), 3);
    EXPECT_EQ(patctl({"status", "--api", closed_port().text(), "--check"}).code, 3);
}

TEST_F(Commands, AQuietCheckPrintsNothingWhileEveryClusterIsHealthy) {
    const Surroundings terminal{.out_is_terminal = true, .err_is_terminal = true};
    const std::string members =
        sim_.api("db1").text() + "," + sim_.api("db2").text() + "," + sim_.api("db3").text();
    const std::vector<Words> lines{
        with(etcd3("status"), {"--check", "--quiet"}),
        with(etcd3("status"), {"--check", "-q", "-fjson"}),
        {"status", "--all", "--etcd3", sim_.etcd().text(), "--check", "-q"},
        {"status", "--members", members + ",localhost:" + std::to_string(sim_.api("db1").port),
         "--check", "-q"}};
    for (const Words& line : lines) {
        for (const auto& around : {Surroundings{}, terminal}) {
            const auto printed = patctl(line, around);
            EXPECT_EQ(printed.code, 0) << ::testing::PrintToString(line) << printed.err;
            EXPECT_EQ(printed.out + printed.err, "") << ::testing::PrintToString(line);
        }
    }
    EXPECT_THAT(patctl({"status", "--check", "--members", lines.back()[2]}).err, Not(IsEmpty()))
        << "warnings are held back, too";
    sim_.kill("db1");
    sim_.expire();
    for (const Words& line : lines) {
        Words loud = line;
        std::erase_if(loud, [](const auto& word) { return word == "-q" || word == "--quiet"; });
        const auto printed = patctl(line);
        EXPECT_NE(printed.code, 0) << ::testing::PrintToString(line);
        EXPECT_EQ(printed.code, patctl(loud).code) << ::testing::PrintToString(line);
        EXPECT_THAT(printed.out, HasSubstr("robin")) << ::testing::PrintToString(line);
    }
    const auto failed = patctl({"status", "--api", closed_port().text(), "--check", "--quiet"});
    EXPECT_EQ(failed.code, 3);
    EXPECT_NE(failed.out + failed.err, "");
}

TEST_F(Commands, QuietNeedsCheckWithoutWatch) {
    const auto alone = patctl(with(etcd3("status"), {"--quiet"}));
    EXPECT_EQ(alone.code, 2);
    EXPECT_THAT(alone.err, HasSubstr("--quiet needs --check"));
    const auto repeated = patctl(with(etcd3("status"), {"--quiet", "--check", "--watch"}));
    EXPECT_EQ(repeated.code, 3) << "with --check, 2 means that there is no leader";
    EXPECT_THAT(repeated.err, HasSubstr("--quiet does not work with --watch"));
}

TEST_F(Commands, AUrlIsASource) {
    const auto by_store = patctl({"discover", "etcd3://" + sim_.etcd().text(), "robin"});
    EXPECT_EQ(by_store.code, 0) << by_store.err;
    EXPECT_THAT(by_store.out, AllOf(HasSubstr("db1"), HasSubstr("db3")));
    const auto by_member = patctl({"status", "http://" + sim_.api("db2").text(), "--check"});
    EXPECT_EQ(by_member.code, 0) << by_member.err;
    const auto usual = patctl(
        {"discover"}, {.variables = {{"PATCTL_SOURCE", "http://" + sim_.api("db2").text()}}});
    EXPECT_EQ(usual.out, patctl({"discover", "--api", sim_.api("db2").text()}).out);
    const auto wrong = patctl({"status", "mysql://h"});
    EXPECT_EQ(wrong.code, 2);
    EXPECT_THAT(wrong.err, HasSubstr("unknown scheme mysql"));
}

/// A primary with an expired member key is not listed, but its PostgreSQL may still accept writes.
TEST_F(Commands, EveryAddressOfApiIsQueried) {
    const auto dead = closed_port().text();
    for (const std::string& seeds :
         {sim_.api("db2").text() + "," + dead, dead + "," + sim_.api("db2").text()}) {
        const auto printed = patctl({"status", "--check", "--api", seeds, "-fpretty"});
        EXPECT_EQ(printed.code, 1) << printed.out;
        EXPECT_THAT(printed.out, AllOf(StartsWith("DEGRADED"), HasSubstr("! " + dead),
                                       HasSubstr("; 2 of 2 replicas healthy;")))
            << "an address that no member lists is not counted";
    }
}

TEST_F(Commands, ExitCodesReportHowManyResponded) {
    EXPECT_EQ(patctl(etcd3("status")).code, 0);
    sim_.kill("db2");
    EXPECT_EQ(patctl(etcd3("status")).code, 3) << "some";
    sim_.kill("db1");
    sim_.kill("db3");
    EXPECT_EQ(patctl(etcd3("status")).code, 5) << "none";
    EXPECT_EQ(patctl(etcd3("discover")).code, 0) << "the list itself was read";
}

TEST_F(Commands, AnUnreadableSourceIsExitCodeFive) {
    const auto closed = closed_port().text();
    const struct {
        Words source;
        const char* kind;
    } table[] = {
        {{"--etcd3", closed}, "connect_refused"},
        {{"--etcd", closed}, "connect_refused"},
        {{"--registrator", "etcd://" + closed + "/d-8008"}, "connect_refused"},
        {{"--api", closed}, "connect_refused"},
        {{"--etcd3", sim_.etcd().text(), "nosuch"}, "not_found"},
        {{"--registrator", "etcd://" + sim_.etcd().text() + "/nosuch-8008"}, "not_found"},
        {{"--api", sim_.etcd().text()}, "http_status"},
    };
    for (const auto& row : table) {
        for (const auto* command : {"discover", "status"}) {
            const auto printed = patctl(with({command}, row.source));
            EXPECT_EQ(printed.code, 5) << printed.err;
            EXPECT_EQ(printed.out, "");
            EXPECT_THAT(printed.err, StartsWith("patctl: " + std::string(row.kind) + ": http://"));
            EXPECT_EQ(std::count(printed.err.begin(), printed.err.end(), '\n'), 1);
        }
    }
}

TEST_F(Commands, AnUnreadableSourceIsAProblemInTheDocument) {
    for (const auto* command : {"discover", "status"}) {
        const auto printed = patctl({command, "--api", closed_port().text(), "-fjson"});
        EXPECT_EQ(printed.code, 5);
        const auto document = codec::parse_json(printed.out);
        ASSERT_TRUE(document) << printed.out;
        const auto& problems = *document->find("problems")->if_array();
        ASSERT_EQ(problems.size(), 1U);
        EXPECT_EQ(*problems[0].find("kind"), Value("connect_refused"));
        EXPECT_THAT(printed.err, HasSubstr("connect_refused"));
    }
}

TEST_F(Commands, ReadableEntriesArePrinted) {
    sim_.put(SimulatedStore::etcd2, "/dingo-postgresql95-8008/h:cf-x:8008", "not an address");
    auto printed = patctl(registrator("discover"));
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.out, AllOf(HasSubstr("pg1\t"), HasSubstr("pg2\t"), HasSubstr("pg3\t")));
    EXPECT_THAT(printed.err, HasSubstr("/dingo-postgresql95-8008/h:cf-x:8008"));
    printed = patctl(registrator("status"));
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.out, HasSubstr("\tok\tcontainer-pg1\tprimary\t"));
}

TEST_F(Commands, PrettyIsForTerminalsAndTsvForPrograms) {
    EXPECT_THAT(patctl(etcd3("status")).out, StartsWith("scope\tsystem_identifier\t"));
    EXPECT_THAT(
        patctl(etcd3("status"), {.out_is_terminal = true, .variables = {{"NO_COLOR", "1"}}}).out,
        StartsWith("OK  robin"));
    EXPECT_THAT(patctl(etcd3("status"), {.out_is_terminal = true}).out, HasSubstr("\x1b[1;32mOK"));
    EXPECT_THAT(patctl(with(etcd3("status"), {"-ftsv"}), {.out_is_terminal = true}).out,
                StartsWith("scope\t"));
    EXPECT_THAT(patctl(with(etcd3("discover"), {"-fyaml"})).out,
                StartsWith("format: patroni.discover/1\n"));
}

TEST_F(Commands, AScopeSelectsAmongReportedClusters) {
    const auto all = sim_.api("pg1").text() + "," + sim_.api("db1").text();
    auto printed = patctl({"status", "--members", all});
    EXPECT_THAT(printed.out, AllOf(HasSubstr("batman\t"), HasSubstr("robin\t")));
    printed = patctl({"status", "--members", all, "robin"});
    EXPECT_THAT(printed.out, AllOf(Not(HasSubstr("batman\t")), HasSubstr("robin\t")));
    printed = patctl({"status", "--members", all, "nosuch"});
    EXPECT_EQ(printed.code, 5);
}

TEST_F(Commands, ATerminalShowsUnresponsiveMembers) {
    sim_.silence("db3");
    const auto words = with(etcd3("status"), {"--timeout", "700ms"});
    EXPECT_EQ(patctl(words, {.err_is_terminal = true}).err, "waiting for db3\r\x1b[K");
    EXPECT_THAT(patctl(words, {.err_is_terminal = true, .variables = {{"TERM", "dumb"}}}).err,
                HasSubstr("waiting for db3\n"));
    EXPECT_THAT(patctl(words).err, IsEmpty());
}

TEST_F(Commands, NameTheOptionsForALogin) {
    sim_.require_etcd_login("root", "secret");
    EXPECT_THAT(patctl(etcd3("discover")).err, HasSubstr("--user NAME --password-file FILE"));
}

TEST_F(Commands, AMemberOf090ListsNoOthers) {
    const auto printed = patctl({"status", "--api", sim_.api("pg1").text(), "-fpretty"});
    EXPECT_EQ(printed.code, 0);
    EXPECT_THAT(printed.out, AllOf(StartsWith("OK  batman  primary"), HasSubstr("no replica"),
                                   HasSubstr("0.90"), HasSubstr("or registrator as the source")));
}

TEST_F(Commands, TheHintSelectsTheSameSource) {
    sim_.kill("db2");
    const auto printed = patctl(with(etcd3("status"), {"-fpretty", "--namespace", "service"}));
    EXPECT_THAT(printed.out, HasSubstr("Next:  patctl doctor --etcd3 " + sim_.etcd().text() +
                                       " --namespace service robin"));
}

}  // namespace
}  // namespace patroni::testing
