// What standbys publish, and when.
#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/transitions.hpp"

#include <gtest/gtest.h>

namespace patroni::simulation {
namespace {

using namespace std::chrono_literals;

TEST(SimulatedPositions, only_patroni_0_90_publishes_the_replayed_position_as_xlog_location) {
    for (const std::string version : {"0.90", "3.3", "4.1"}) {
        ClusterState cluster = make_cluster({.patroni_version = version}, {});
        MemberState& replica = *cluster.find("pg2");
        lag(cluster, replica, 0, 1000, {});
        EXPECT_EQ(*replica.published.find("xlog_location"),
                  Value(version == "0.90" ? replica.replayed : replica.location))
            << version;
    }
}

TEST(SimulatedPositions, with_exact_timing_a_standby_publishes_its_stream_in_its_next_loop) {
    Clock clock({}, [](SimulatedMoment) {});
    ClusterState cluster = make_cluster({}, {});
    cluster.automatic = cluster.has_exact_timing = true;
    settle_all(cluster);
    HaLoop loop(cluster, clock, {.write = [] {}, .read = [] { return false; }});
    MemberState& replica = *cluster.find("pg2");

    loop.restart(replica, 1min, [](bool, const std::string&) {});
    clock.advance(5s);
    EXPECT_TRUE(cluster.streaming(replica));
    EXPECT_EQ(replica.published.find("replication_state"), nullptr);

    clock.advance(cluster.loop_wait);
    EXPECT_NE(replica.published.find("replication_state"), nullptr);
}

}  // namespace
}  // namespace patroni::simulation
