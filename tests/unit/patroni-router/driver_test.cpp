#include "patroni-router/driver_actions.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>
#include <string>

namespace patroni::testing {
namespace {

using router::DriverSettings;
using router::PortState;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

const HostPort k_first{"10.0.0.1", 5432};

TEST(HaproxyCommands, SetAClosedPortIfThereIsNoMember) {
    EXPECT_THAT(router::haproxy_commands({"p/p"}, {k_first}),
                ElementsAre("set server p/p addr 10.0.0.1 port 5432"));
    EXPECT_THAT(router::haproxy_commands({"p/p"}, {}),
                ElementsAre("set server p/p addr 127.0.0.1 port 1"));
}

TEST(HaproxyCommands, DisableServersWithoutAMember) {
    EXPECT_THAT(router::haproxy_commands({"r/1", "r/2"}, {k_first}),
                ElementsAre("set server r/1 addr 10.0.0.1 port 5432", "set server r/1 state ready",
                            "set server r/2 state maint"));
}

TEST(HaproxyResponse, IsAnErrorUnlessItReportsAChange) {
    EXPECT_EQ(router::haproxy_error("\n"), "");
    EXPECT_EQ(
        router::haproxy_error(
            "IP changed from '127.0.0.1' to '10.0.0.1', port changed from '1' to '5432' by 'stats "
            "socket command'\n\nno need to change the addr, port\n"),
        "");
    EXPECT_EQ(router::haproxy_error("\nNo such server.\n"), "No such server.");
}

TEST(HaproxyResponse, ListsOldWorkers) {
    EXPECT_THAT(
        router::old_workers("#<PID> <type>\n1162 master 5\n# workers\n1271 worker 0\n"
                            "# old workers\n1233 worker 3\n1234\tworker 3\n# programs\n9 x\n"),
        ElementsAre("1233", "1234"));
}

TEST(HaproxyResponse, ListsSessionsOnAServer) {
    EXPECT_THAT(router::sessions_on(
                    "primary/p1",
                    "0x55a5: proto=tcpv4 src=127.0.0.1:1 fe=primary be=primary srv=p1 ts=00\n"
                    "0x55a6: proto=tcpv4 src=127.0.0.1:2 fe=primary be=primary srv=p10 ts=00\n"
                    "0x55a7: proto=sockpair src=unix:2 fe=GLOBAL be=<NONE> srv=<none> ts=00\n"),
                ElementsAre("0x55a5"));
}

TEST(Hook, GetsTheStateInItsEnvironment) {
    const std::string file = own_file("hook");
    const DriverSettings settings{.port = "demo/replica",
                                  .exec = {"sh", "-c", "env | grep ^PATRONI_ | sort > " + file},
                                  .haproxy = {},
                                  .servers = {},
                                  .master = {}};
    const PortState state{
        PortState::Kind::open, {{"pg1", k_first, k_first}, {"pg\n2", k_first, {"pg2", 6432}}}, ""};
    EXPECT_EQ(router::run_hook(settings, state, {"pg3"}), std::nullopt);
    std::stringstream text;
    text << std::ifstream(file).rdbuf();
    EXPECT_EQ(text.str(),
              "PATRONI_CUT=pg3\nPATRONI_HOST=10.0.0.1,pg2\nPATRONI_MEMBER=pg1,pg\\n2\nPATRONI_"
              "PGPORT=5432,6432\n"
              "PATRONI_PORT=demo/replica\nPATRONI_REASON=\nPATRONI_STATE=open\n");
}

TEST(Hook, GetsTheAddressOfAPod) {
    const std::string file = own_file("hook-of-pod");
    const DriverSettings settings{
        .port = "demo/replica",
        .exec = {"sh", "-c", "echo $PATRONI_HOST $PATRONI_HOSTADDR > " + file},
        .haproxy = {},
        .servers = {},
        .master = {}};
    const HostPort pod{"pg2.pods", 5432, "127.0.0.7"};
    const PortState state{
        PortState::Kind::open, {{"pg1", k_first, k_first}, {"pg2", pod, pod}}, ""};
    EXPECT_EQ(router::run_hook(settings, state, {}), std::nullopt);
    std::stringstream text;
    text << std::ifstream(file).rdbuf();
    EXPECT_EQ(text.str(), "10.0.0.1,pg2.pods ,127.0.0.7\n");
}

TEST(Hook, ReturnsWhyItFailed) {
    const auto run = [](std::vector<std::string> words) {
        return router::run_hook({.port = "a",
                                 .exec = std::move(words),
                                 .haproxy = {},
                                 .servers = {},
                                 .master = {}},
                                {}, {})
            .value_or("");
    };
    EXPECT_EQ(run({"sh", "-c", "exit 3"}), "sh exited with status 3");
    EXPECT_EQ(run({"sh", "-c", "kill -9 $$"}), "sh was terminated by signal 9");
    EXPECT_THAT(run({"/no/such/program"}), HasSubstr("No such file"));
}

}  // namespace
}  // namespace patroni::testing
