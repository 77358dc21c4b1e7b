// How often the console sends its requests.
#include "console/watch/poll_pace.hpp"

#include "support/stopwatch.hpp"
#include "unit/console/cluster_script.hpp"
#include "unit/console/console_fleet.hpp"

#include <chrono>

namespace console {
namespace {

using namespace std::chrono_literals;

TEST_F(ConsoleFleet, KeepsItsPaceAfterChangesOfTheDcsDuringAPoll) {
    sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
    sim_.sync_mode(patroni::SimulatedSync::sync);
    sim_.advance(30s);
    watch();
    const WatchedCluster& cluster = *fleet_.find("eu1", "one")->cluster;
    sim_.stall_replication("a2");  // So each poll waits a second for its progress.
    sim_.write(1000);
    sim_.maintenance();
    ASSERT_TRUE(run_until([&] { return cluster.leadership().down_since().has_value(); }));

    const auto requests = [&] { return sim_.traffic("a1").requests; };
    for (const bool is_paused : {false, true, false, true}) {
        const auto before = requests();
        sim_.maintenance(is_paused);
        ASSERT_TRUE(run_until(
            [&] { return requests() > before && cluster.published().paused == is_paused; }));
    }

    const auto before = requests();
    const auto begin = std::chrono::steady_clock::now();
    ASSERT_TRUE(run_until([&] { return requests() >= before + 8; }));
    // The first two can still be due to a change. The others are at least a second apart.
    EXPECT_GE(std::chrono::steady_clock::now() - begin, 5s);
}

TEST(PollPace, OfABusyClusterIsNoSlowerWithFiveMembers) {
    ClusterScript script = healthy_cluster();
    script.member("pg4", "replica");
    script.member("pg5", "replica");
    script.commit(script.now() + std::chrono::seconds(5));
    script.advance();
    EXPECT_LE(poll_interval(script.cluster, true, {.clusters = 1}, script.now()),
              std::chrono::seconds(2));
}

TEST_F(ConsoleFleet, ChecksASilentWatchAsOftenAsAMonitor) {
    sim_.add_cluster({.scope = "one", .members = {"a1"}});
    watch();
    ASSERT_TRUE(run_until([&] { return fleet_.stores().front()->is_checked(); }));
    const patroni::testing::Stopwatch clock;
    const auto before = sim_.etcd_traffic().requests;
    ASSERT_TRUE(run_until([&] { return sim_.etcd_traffic().requests >= before + 2; }));
    EXPECT_LT(clock.elapsed(), 10s);
}

}  // namespace
}  // namespace console
