#include "unit/roster/directory_fixture.hpp"

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

using ContainerCommands = TwoClustersUnderOneKey;

TEST_F(ContainerCommands, RefuseANameThatFitsTwoMembers) {
    unlist("a3");
    list("a3", "a2");
    const std::vector<std::vector<std::string>> commands{
        {"reinit", "a", "a2", "--dry-run", "--anyway"},
        {"restart", "a", "a2", "--rolling", "--dry-run"},
        {"switchover", "a", "--candidate=a2", "--dry-run"},
        {"drain", "a2", "a", "--dry-run"},
        {"wait", "a", "--for=member=a2:running"},
        {"dsn", "a", "--member=a2"},
        {"api", "GET", "/patroni", "--member=a2"}};
    for (const auto& command : commands) {
        const Printed printed = run(command);
        EXPECT_NE(printed.code, 0) << command[0];
        EXPECT_THAT(printed.out + printed.err,
                    AllOf(HasSubstr("fits 2 members"), HasSubstr(sim_.api("a2").text()),
                          HasSubstr(sim_.api("a3").text())))
            << command[0];
    }
    EXPECT_EQ(run({"restart", "a", "--rolling", "--dry-run"}).code, 0) << "it was given no name";
}

TEST_F(ContainerCommands, AcceptEachUniqueNameAndTheAddress) {
    for (const std::string& name :
         {std::string("a2"), std::string("patroni@a2"), sim_.api("a2").text()}) {
        const Printed printed = run({"reinit", "a", name, "--dry-run", "-fjson"});
        EXPECT_EQ(printed.code, 0) << printed.err;
        EXPECT_THAT(printed.out, HasSubstr(sim_.api("a2").text()));
    }
    EXPECT_THAT(run({"reinit", "a", "patroni", "--dry-run", "-fjson"}).out,
                HasSubstr("fits 3 members"));
}

TEST_F(ContainerCommands, StayInTheNamedCluster) {
    EXPECT_THAT(run({"discover", "b"}).out,
                AllOf(HasSubstr("patroni@b1"), Not(HasSubstr("patroni@a1"))));
    EXPECT_THAT(run({"api", "GET", "/cluster"}).err, HasSubstr("several clusters"));
    EXPECT_THAT(run({"api", "GET", "/cluster", "b"}).out, HasSubstr("b1"));
    EXPECT_THAT(run({"doctor", "b"}).out,
                AllOf(HasSubstr("patroni@b1"), Not(HasSubstr("patroni@a1"))));
}

TEST_F(ContainerCommands, NeedTheIdentifierOfARepeatedScope) {
    add_twin();
    EXPECT_EQ(run({"status", "b"}).err, "");
    EXPECT_THAT(run({"dsn", "a"}).err, HasSubstr("?system_identifier="));
    EXPECT_THAT(run({"pause", "a", "--dry-run"}).err, HasSubstr("?system_identifier="));
    url_ += "?system_identifier=9";
    EXPECT_THAT(run({"dsn"}).out, HasSubstr(std::to_string(twin_.postgres("a1").port)));
    EXPECT_EQ(run({"status", "--check"}).code, 0);
    EXPECT_THAT(run({"pause", "a", "--dry-run", "-fjson"}).out, HasSubstr(twin_.api("a1").text()));
    url_ += "x";
    EXPECT_THAT(run({"status"}).err, HasSubstr("?system_identifier=NUMBER can follow"));
}

TEST_F(ContainerCommands, DoNotTakeTheTwinOfAStoppedClusterSilently) {
    add_twin();
    ASSERT_EQ(run({"status"}).code, 0);
    for (const char* member : {"a1", "a2", "a3"}) {
        sim_.kill(member);
    }
    unlist("a1");
    const auto names_forget = HasSubstr("--forget a");
    const Printed refused = run({"reinit", "a", "a2", "--dry-run", "-fjson"});
    EXPECT_EQ(refused.code, 1);
    EXPECT_THAT(refused.out, names_forget);
    EXPECT_EQ(run({"reinit", "a", "a2", "--dry-run", "--anyway"}).code, 0);
    const Printed dsn = run({"dsn", "a"});
    EXPECT_EQ(dsn.code, 0);
    EXPECT_THAT(dsn.err, names_forget);
}

TEST_F(ContainerCommands, ForgetARemovedClusterByItsName) {
    add_twin();
    ASSERT_EQ(run({"status"}).code, 0);
    EXPECT_THAT(run({"status", "--forget", "a"}).err, HasSubstr("nothing was forgotten"));
    twin_.kill("a1");
    twin_.kill("a2");
    EXPECT_THAT(run({"status", "-fpretty"}).out, HasSubstr("--forget a\n"));
    const Printed printed = run({"status", "--forget", "a", "--check"});
    EXPECT_EQ(printed.code, 0);
    EXPECT_THAT(printed.out, HasSubstr("patroni@a1"));
}

TEST_F(ContainerCommands, DrainNoHostWhileALeaderIsNotListed) {
    unlist("b1");
    const Printed printed = run({"drain", "a3", "--dry-run", "-fpretty"});
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.out + printed.err, HasSubstr("the leader of \"b\""));
    EXPECT_EQ(run({"drain", "a3", "--dry-run", "--anyway"}).code, 0);
}

TEST_F(ContainerCommands, AreIncompleteUntilAnUnplacedContainerIsForgotten) {
    sim_.kill("a3");
    sim_.expire();
    const Printed printed = run({"status", "--check", "-fjson"});
    EXPECT_EQ(printed.code, 3);
    EXPECT_THAT(printed.out, HasSubstr("unplaced_container"));
    EXPECT_EQ(run({"status", "--forget", sim_.api("a3").text()}).code, 0);
    EXPECT_EQ(run({"status", "--check"}).code, 0);
}

TEST_F(ContainerCommands, ReportASecondPrimaryInItsOwnCluster) {
    ASSERT_EQ(run({"status", "--check"}).code, 0);
    sim_.hang("a1");
    sim_.fault("a1", Fault::refuse());
    sim_.advance(40s);
    sim_.promote("a2");
    const Printed printed = run({"status", "--check", "-fpretty"});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(printed.out, HasSubstr("patroni@a1 may still accept writes"));
}

TEST_F(ContainerCommands, WorkWithExpiredKeys) {
    ASSERT_EQ(run({"status"}).code, 0);
    for (const char* member : {"a1", "a2", "a3", "b1", "b2"}) {
        unlist(member);
    }
    EXPECT_THAT(run({"status", "a", "-fpretty"}).out,
                AllOf(StartsWith("OK"), HasSubstr("no longer listed")));
    EXPECT_THAT(run({"dsn", "a"}).out, HasSubstr(std::to_string(sim_.postgres("a1").port)));
    EXPECT_EQ(run({"switchover", "a", "--candidate=patroni@a2", "--dry-run"}).code, 0);
}

TEST_F(ContainerCommands, PassAMemberThatOnlyThisAccountRemembers) {
    ASSERT_EQ(run({"status"}).code, 0);
    sim_.kill("a3");
    unlist("a3");
    sim_.advance(40s);
    EXPECT_THAT(run({"restart", "a", "--rolling", "--dry-run"}).err, HasSubstr("--forget a3"));
    EXPECT_EQ(run({"restart", "a", "--rolling", "--dry-run", "--anyway"}).code, 0);
}

TEST_F(ContainerCommands, ForgetAMemberBeforeItsKeyExpires) {
    ASSERT_EQ(run({"status"}).code, 0);
    sim_.kill("a3");
    EXPECT_EQ(run({"status", "a", "--forget", "a3", "--check"}).code, 0);
    sim_.start("a3");
    EXPECT_THAT(run({"status", "a"}).out, HasSubstr("patroni@a3"));
    sim_.kill("a3");
    EXPECT_EQ(run({"status", "a", "--check"}).code, 1) << "it had come back";
}

}  // namespace
}  // namespace patroni::testing
