// `patctl check fleet` with responses of `patctl serve`.
#include "check_patroni/check_program.hpp"
#include "support/scripted_server.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using ::testing::StartsWith;

std::string cluster(const std::string& scope, const std::string& problems = "") {
    return R"({"scope":")" + scope + R"(","verdict":"ok","problems":[)" + problems + "]}";
}

std::string open_problem(const std::string& kind, const std::string& severity) {
    return R"({"kind":")" + kind + R"(","severity":")" + severity + R"(","open":true})";
}

/// Returns the plugin's output without performance data.
std::string check(const std::string& clusters, const std::vector<std::string>& words = {}) {
    ScriptedServer serve([&](const SeenRequest&) {
        return http_answer(
            200, R"({"problem_words":["restless"],"stores":[],"clusters":[)" + clusters + "]}");
    });
    std::string printed;
    ::patctl::Terminal terminal;
    terminal.out = [&](std::string_view text) { printed += text; };
    std::vector<std::string> arguments = {"check", "fleet", "--server", "http://" + serve.text()};
    arguments.insert(arguments.end(), words.begin(), words.end());
    ::check_patroni::fleet_command().run(arguments, terminal);
    return printed.substr(0, printed.find(" |"));
}

TEST(FleetCheck, NamesWhatItWarnsOf) {
    const std::string restless = cluster("demo", open_problem("restless", "warning"));
    EXPECT_EQ(check(restless), "FLEET WARNING - 1 of 1: demo restless");
    EXPECT_EQ(check(restless + "," +
                    cluster("db", open_problem("lagging", "warning") + "," +
                                      open_problem("no_leader", "critical"))),
              "FLEET CRITICAL - 1 of 2: db no_leader");
}

TEST(FleetCheck, CountsProblemsWithinTheirAlertDelay) {
    const std::string newer =
        cluster("demo", R"({"kind":"restless","severity":"critical","open":false})");
    EXPECT_EQ(check(newer),
              "FLEET OK - no problem has outlasted its alert delay (1 newer or silenced)");
    EXPECT_EQ(check(cluster("demo")), "FLEET OK - no open problems in 1 cluster");
}

TEST(FleetCheck, AnUncheckedClusterIsNotOk) {
    const std::string unchecked = R"({"scope":"db","urgency":"not_asked","problems":[]},)";
    EXPECT_THAT(check(unchecked + cluster("demo")),
                StartsWith("FLEET UNKNOWN - the console has not checked 1 of 2 clusters"));
    EXPECT_EQ(check(unchecked + cluster("demo", open_problem("restless", "warning"))),
              "FLEET WARNING - 1 of 2: demo restless");
    EXPECT_THAT(check(R"({"scope":"db","urgency":"not_asked","problems":[)" +
                      open_problem("read_only", "warning") + "]}"),
                StartsWith("FLEET UNKNOWN"));
}

TEST(FleetCheck, ANameMeansThatCluster) {
    const std::string test = cluster("payments-test", open_problem("no_leader", "critical"));
    const std::string both = cluster("payments") + "," + test;
    EXPECT_THAT(check(both, {"payments"}), StartsWith("FLEET OK"));
    EXPECT_THAT(check(both, {"Payments"}), StartsWith("FLEET OK"));
    EXPECT_THAT(check(test, {"payments"}), StartsWith("FLEET UNKNOWN"));
    EXPECT_THAT(check(both, {"payments store:eu1"}), StartsWith("FLEET CRITICAL"));
    EXPECT_THAT(check(test, {"10.0.0.1"}), StartsWith("FLEET CRITICAL")) << "an address";
    EXPECT_THAT(check(cluster("snow", open_problem("no_leader", "critical")), {"now"}),
                StartsWith("FLEET CRITICAL"))
        << "a word of the search";
}

}  // namespace
}  // namespace patroni::testing
