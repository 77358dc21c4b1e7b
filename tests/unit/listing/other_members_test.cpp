#include "codec/roster_types.hpp"
#include "support/scripted_server.hpp"
#include "support/test_with_folder.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/patroni_file.hpp>
#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <fstream>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class LocalDcsNodeIsDown : public ::testing::Test {
protected:
    LocalDcsNodeIsDown() { sim.add_cluster({}); }

    Known only(const std::string& name) const {
        return to_known(
            {.members = {{.name = name, .scope = "batman", .api = Origin{false, sim.api(name)}}}});
    }

    Simulator sim;
    const Seeds seeds = Seeds::etcd3(closed_port().text(), "batman").value();
};

TEST_F(LocalDcsNodeIsDown, AStatusFindsTheOtherMembers) {
    for (const char* own : {"pg1", "pg2"}) {
        const StatusReport report = Client(seeds, {.known = only(own)}).status(30s);
        EXPECT_TRUE(report.is_remembered);
        EXPECT_EQ(report.clusters.at(0).primary, "pg1");
        EXPECT_EQ(report.clusters.at(0).members.size(), 3U);
    }
}

TEST_F(LocalDcsNodeIsDown, AMonitorFindsThePrimary) {
    for (const char* own : {"pg1", "pg2"}) {
        EXPECT_EQ(Monitor(seeds, {.known = only(own)}).select({}, 15s).postgres,
                  sim.postgres("pg1"));
    }
}

using OwnMemberOfAFile = TestWithFolder;

TEST_F(OwnMemberOfAFile, IsKnownFromTheStart) {
    const std::string path = std::string(root_) + "/patroni.yml";
    std::ofstream(path)
        << "scope: demo\nname: pg2\netcd3: {host: localhost}\n"
           "restapi: {listen: '127.0.0.1:8009', connect_address: '127.0.0.1:8009'}\n";
    EXPECT_EQ(
        to_roster_state(PatroniFile::read(path).value().known).members.at(0).api->address.port,
        8009);
}

TEST_F(LocalDcsNodeIsDown, AMemberWithoutItsDcsGetsNoSecondRequest) {
    sim.partition("pg2");
    sim.advance(60s);
    Client(seeds, {.known = only("pg2")}).status(30s);
    EXPECT_EQ(sim.traffic("pg2").requests, 1U);
}

}  // namespace
}  // namespace patroni::testing
