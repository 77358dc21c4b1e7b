#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/postmortem.hpp>

#include <gmock/gmock.h>

#include <cstdlib>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class Postmortem : public TestWithFolder {
protected:
    /// Runs a script in a copy of the logs of a host that was powered off.
    void copy_and(const std::string& script) const {
        const std::string command =
            "cd '" + root_ + "' && cp -r '" PATRONI_TEST_DATA "'/failovers/05/db? . && " + script;
        // NOLINTNEXTLINE(bugprone-command-processor): the script is a constant of this test.
        ASSERT_EQ(std::system(command.c_str()), 0);
    }

    Printed run(std::vector<std::string> more = {"-fpretty"}) const {
        more.insert(more.begin(), {"postmortem", "--logs", root_});
        return patctl(more);
    }

    const std::string title_ =
        "2026-12-26 06:37:48 UTC  failover from db1 to db2, no writes for at most 29.2 s, WAL "
        "discarded\n";
};

TEST_F(Postmortem, PrintsTheCauseAndTheLineOfEachEvent) {
    copy_and("echo Server listening > db1/sshd.log");
    const Printed printed = run();
    EXPECT_EQ(printed.code, 0);
    EXPECT_THAT(
        printed.out,
        AllOf(StartsWith(title_ + "Missing: The log of PostgreSQL on db1"),
              HasSubstr("Cause: (probable) The host or container of db1"),
              ::testing::ContainsRegex("06:38:18  db2  accepts writes +postgresql.log:[0-9]+\n")));
    EXPECT_EQ(run_postmortem({.logs = {root_}}).incidents.at(0).cause, "host_lost");
}

TEST_F(Postmortem, ReadsRotatedFilesInAnyLayout) {
    copy_and(
        "for m in db?; do head -n 7 $m/patroni.log | gzip > patroni-$m.log.1.gz; tail -n +8 "
        "$m/patroni.log > patroni-$m.log;"
        "mv $m/postgresql.log $m-pg.log; rm -r $m; done");
    EXPECT_THAT(run().out, StartsWith(title_));
}

TEST_F(Postmortem, WithoutAnyNameThePathsKeepTheMembersApart) {
    copy_and(
        "for m in db?; do mkdir -p $m/log; mv $m/postgresql.log $m/log; rm $m/patroni.log; done");
    EXPECT_THAT(run().out, HasSubstr("Logs: db1, db2, db3"));
}

TEST_F(Postmortem, ADirectoryCanHaveTheNameOfAProgramAndANumber) {
    copy_and("rm db?/patroni.log; for n in 1 2 3; do mv db$n patroni$n; done");
    EXPECT_THAT(run().out, HasSubstr("Logs: patroni1, patroni2, patroni3"));
}

TEST_F(Postmortem, FilesInOneDirectoryAreMatchedByTheirNames) {
    copy_and(
        "for n in 1 2 3; do for f in patroni postgresql; do mv db$n/$f.log host$n-$f.log; done; "
        "done; cp host1-postgresql.log x");
    EXPECT_THAT(run().out, AllOf(StartsWith(title_), HasSubstr("x: its member is unknown")));
}

TEST_F(Postmortem, TheLogsOfTwoClustersAreRefused) {
    copy_and("mkdir pg2; sed s/db/pg/g db2/patroni.log > pg2/patroni.log");
    EXPECT_THAT(run().err, HasSubstr("db1 and pg2 are of different clusters"));
}

TEST_F(Postmortem, ABadFileInADirectoryIsLeftOut) {
    copy_and("gzip < db1/patroni.log | head -c 300 > db1/old.gz");
    const Printed printed = run();
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.out, AllOf(StartsWith(title_), HasSubstr("old.gz: it is damaged")));
    const Printed named = patctl({"postmortem", "--logs", root_ + "/db1/old.gz"});
    EXPECT_EQ(named.code, 2);
    EXPECT_THAT(named.err, HasSubstr("old.gz: it is damaged"));
}

TEST_F(Postmortem, AStreamWithoutPrefixesIsRefused) {
    copy_and("sort db?/patroni.log > all.log; rm -r db?");
    EXPECT_THAT(run().out, HasSubstr("all.log: it mixes the lines of several members"));
}

TEST_F(Postmortem, AnEndlessInputIsRefused) {
    const Printed printed = patctl({"postmortem", "--logs", "/dev/zero"});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(printed.err, HasSubstr("64 MB"));
}

TEST_F(Postmortem, WithoutTheLeadersLogsNoIncidentIsUnknown) {
    copy_and("rm -r db1 db2; sed -i '5,$d' db3/patroni.log; : > db3/postgresql.log");
    EXPECT_THAT(run().out, AllOf(StartsWith("It is unknown whether"),
                                 HasSubstr("Missing: There is no log of db1.")));
}

TEST_F(Postmortem, APeriodSelectsIncidents) {
    copy_and("true");
    EXPECT_THAT(run({"-fpretty", "--since", "2026-12-26T06:38Z", "--until", "2026-12-28"}).out,
                StartsWith(title_));
    EXPECT_THAT(run({"-fpretty", "--since", "2026-12-26T06:40Z"}).out, StartsWith("No incident"));
    EXPECT_EQ(run({"--until", "yesterday"}).code, 2);
}

TEST_F(Postmortem, ANameStaysTextInMarkdown) {
    copy_and("sed -i 's/db2/<b>|x/g' db?/*");
    EXPECT_THAT(run({"--markdown"}).out, AllOf(StartsWith("## 2026-12-26"),
                                               HasSubstr(R"(\<b\>\|x)"), Not(HasSubstr("<b>"))));
}

TEST_F(Postmortem, WithoutEventsNothingIsClaimed) {
    write("other.log", "2030-01-01 03:04:05 LOG:  Datenbanksystem ist bereit\n");
    const Printed printed = run();
    EXPECT_EQ(printed.code, 5);
    EXPECT_THAT(printed.out, StartsWith("No log had a message"));
}

}  // namespace
}  // namespace patroni::testing
