#include "console/fleet/memory.hpp"

#include "console/text/words.hpp"
#include "support/own_file.hpp"
#include "unit/console/console_fleet.hpp"

#include <filesystem>

namespace console {
namespace {

TEST_F(ConsoleFleet, TheOutagesPageClaimsOnlyTheWatchedTime) {
    sim_.add_cluster({.scope = "one", .members = {"a1"}});
    watch();
    const auto since = fleet_.find("eu1", "one").value().cluster->watched().since;
    EXPECT_THAT(get("/c/eu1/one/outages"),
                testing::HasSubstr("No outage was recorded. This list covers the time since " +
                                   time_text(since.value()) + " UTC."));
}

TEST_F(ConsoleFleet, KeepsTheProvenPartOfAnOutageIfItIsKilled) {
    sim_.add_cluster({.scope = "one", .members = {"a1"}});
    const std::string file = patroni::testing::own_file("outage.db");
    std::filesystem::remove(file);  // Of an earlier run.
    const auto open = [&] { return EventHistory::open(file, [](const auto&) {}).value(); };
    {
        FleetMonitor killed(runtime_, [](const auto&, const auto*) {});
        killed.set_history(open());
        killed.add("eu1", patroni::Seeds::etcd3(sim_.etcd().text()).value(), {}, "");
        killed.start();
        ASSERT_TRUE(run_until([&] { return killed.stores().front()->is_complete(); }));
        const WatchedCluster& cluster = *killed.find("eu1", "one")->cluster;
        sim_.fail_starts("a1");
        sim_.crash_postgres("a1");
        sim_.advance(std::chrono::seconds(10));
        ASSERT_TRUE(run_until([&] {
            return cluster.leadership().memory().writes.longest_refusal.length() >=
                   std::chrono::seconds(4);
        }));
    }
    const ClusterMemory stored = decode_cluster_memory(open()->read_states().at({"eu1", "one"}));
    EXPECT_GE(stored.leadership.writes.longest_refusal.length(), std::chrono::seconds(2));
}

}  // namespace
}  // namespace console
