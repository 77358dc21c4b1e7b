// A lease expires only for a client that would have seen its renewal. The Monitor of these tests
// usually reaches no REST API, so it has only the watch.
#include "base/random_engine.hpp"
#include "base/wall_now.hpp"
#include "codec/json.hpp"
#include "support/scripted_server.hpp"
#include "unit/dcs/virtual_api_server.hpp"

#include <patroni/monitor.hpp>

#include <gmock/gmock.h>

#include <set>

namespace patroni::testing::kubernetes_lease {
namespace {

using namespace std::chrono_literals;
using Kind = TopologyEvent::Kind;
using Duration = VirtualWorld::Duration;
using ::testing::AllOf;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::Ge;
using ::testing::IsEmpty;
using ::testing::Le;
using ::testing::SizeIs;

auto soon_after(Duration time, Duration delay = 10ms) {
    return AllOf(Ge(time), Le(time + delay));
}

/// Leaders renew their leases at 0 s, 10 s, 20 s and so on. The `ttl` is 30 s.
class KubernetesLease : public ::testing::Test {
protected:
    void add_cluster(const std::string& scope) {
        server.put("endpoints", scope, scope + "-config",
                   Value::object({{"initialize", "7"}, {"config", R"({"ttl":30})"}}));
        run_leader(scope);
        add_pod(scope, scope + "-0", "primary");
        add_pod(scope, scope + "-1", "replica");
    }

    void add_pod(const std::string& scope, const std::string& name, const char* role) {
        const Value status = Value::object({{"state", "running"},
                                            {"role", role},
                                            {"conn_url", "postgres://" + name + ":5432/postgres"},
                                            {"api_url", "http://" + name + ":8008/patroni"}});
        server.put("pods", scope, name, Value::object({{"status", codec::to_json(status)}}));
        world.port({name, 8008}).firewall = [](int) { return VirtualPort::Packets::drop; };
    }

    void run_leader(const std::string& scope) {
        if (!killed.contains(scope)) {
            renew(scope, scope + "-0");
            world.after(10s, [this, scope] { run_leader(scope); });
        }
    }

    void renew(const std::string& scope, const std::string& leader) {
        server.put("endpoints", scope, scope,
                   Value::object({{"leader", leader},
                                  {"ttl", "30"},
                                  {"optime", "1"},
                                  {"renewTime", to_iso(wall_now())}}));
    }

    /// Watches `demo`, or as many clusters as there are. Returns at 15 s.
    void start(int other_clusters = 0) {
        add_cluster("demo");
        for (int number = 0; number < other_clusters; ++number) {
            add_cluster("c" + std::to_string(number));
        }
        monitor.emplace(world.add_client().runtime, server.seeds(other_clusters > 0 ? "" : "demo"));
        operation = monitor->start_events([this](const TopologyEvent& event) {
            times[event.kind].push_back(world.now());
            if (event.now->scope == "demo") {
                demo = *event.now;
            }
        });
        world.run_until(15s);
        EXPECT_EQ(demo.writable, "demo-0");
        server.targets.clear();
    }

    void expect_undisturbed_writes() {
        EXPECT_THAT(times[Kind::lock_lost], IsEmpty());
        EXPECT_THAT(times[Kind::not_writable], IsEmpty());
        EXPECT_THAT(times[Kind::cut], IsEmpty());
    }

    /// Without the API server and a REST API, it would not see a failover (R16).
    void expect_held_writes_from(Duration time) {
        EXPECT_THAT(times[Kind::lock_lost], IsEmpty());
        EXPECT_THAT(times[Kind::not_writable], ElementsAre(soon_after(time)));
        EXPECT_THAT(times[Kind::cut], ElementsAre(soon_after(time)));
    }

    VirtualWorld world;
    VirtualApiServer server{world};
    std::set<std::string> killed;
    std::map<Kind, std::vector<Duration>> times;
    Topology demo;
    std::optional<Monitor> monitor;
    Operation operation;
};

TEST_F(KubernetesLease, AHealthyClusterCostsAtMostTwelveListsAMinute) {
    start();
    world.run_for(10min);
    EXPECT_LE(server.count("/endpoints"), 60);
    EXPECT_LE(server.count("/pods?"), 60);
    EXPECT_EQ(server.count("watch=true"), 0);
    EXPECT_EQ(server.count("fieldSelector"), 0);
    EXPECT_THAT(times[Kind::store_lost], IsEmpty());
    expect_undisturbed_writes();
}

TEST_F(KubernetesLease, TheLeaseOfAKilledPatroniExpiresOnTimeWithoutAFurtherRead) {
    start();
    killed.insert("demo");
    world.run_until(38s);
    server.responds_to_lists = false;
    world.run_until(41s);
    EXPECT_THAT(times[Kind::lock_lost], ElementsAre(soon_after(40s)));
    EXPECT_THAT(times[Kind::cut], ElementsAre(soon_after(40s)));
    EXPECT_THAT(times[Kind::store_lost], IsEmpty());
    EXPECT_FALSE(demo.writable);
}

TEST_F(KubernetesLease, ALeaderThatWasRemovedByHandKeepsItsSessions) {
    start();
    server.put("endpoints", "demo", "demo",
               Value::object({{"ttl", "30"}, {"optime", "1"}, {"renewTime", to_iso(wall_now())}}));
    world.run_for(100ms);
    renew("demo", "demo-0");
    world.run_for(1min);
    EXPECT_THAT(times[Kind::lock_lost], SizeIs(1));
    EXPECT_THAT(times[Kind::cut], IsEmpty());
}

TEST_F(KubernetesLease, ASilentWatchIsOpenedAgain) {
    start();
    server.stall_watches("endpoints");
    world.run_for(5min);
    expect_undisturbed_writes();
    EXPECT_EQ(server.count("watch=true"), 1);
    EXPECT_FALSE(demo.store_lost);
}

TEST_F(KubernetesLease, ARenewalThatArrivesLateDoesNotDelayTheExpiry) {
    start();
    server.stall_watches("endpoints");
    world.run_until(25s);
    killed.insert("demo");
    world.run_for(1min);
    EXPECT_THAT(times[Kind::lock_lost], ElementsAre(soon_after(50s)));
}

TEST_F(KubernetesLease, ASilentWatchDoesNotHideTheNextLeader) {
    start();
    killed.insert("demo");
    world.run_until(45s);
    server.stall_watches("endpoints");
    renew("demo", "demo-1");
    world.run_for(1min);
    EXPECT_THAT(times[Kind::lock_moved], ElementsAre(soon_after(45s, 13s)));
}

TEST_F(KubernetesLease, ASilentWatchOfThePodsIsOpenedAgain) {
    start();
    server.stall_watches("pods");
    add_pod("demo", "demo-2", "replica");
    world.run_until(35s);
    server.stall_watches("pods");
    server.remove("pods", "demo-1");
    world.run_for(1min);
    EXPECT_THAT(times[Kind::member_joined], ElementsAre(soon_after(15s, 13s)));
    EXPECT_THAT(times[Kind::member_left], ElementsAre(soon_after(35s, 13s)));
    expect_undisturbed_writes();
}

TEST_F(KubernetesLease, WatchesThatNeverDeliverAreReplacedByReads) {
    start();
    server.stall_watches("endpoints");
    server.stalls_new_watches = true;
    world.run_for(5min);
    expect_undisturbed_writes();
    EXPECT_LT(server.count("/api/"), 5 * 60);
}

TEST_F(KubernetesLease, ItDoesNotExpireForADisconnectedClient) {
    start();
    server.stop();
    world.run_for(2min);
    EXPECT_TRUE(demo.store_lost);
    server.start();
    world.run_for(1min);
    EXPECT_FALSE(demo.store_lost);
    expect_held_writes_from(35s);
    EXPECT_EQ(demo.writable, "demo-0");
}

TEST_F(KubernetesLease, AClientWhoseProbesHangHasLostItsDcs) {
    start();
    server.stall_watches("endpoints");
    server.responds_to_lists = false;
    world.run_for(2min);
    EXPECT_THAT(times[Kind::store_lost], ElementsAre(Le(Duration(30s))));
    EXPECT_TRUE(demo.store_lost);
    expect_held_writes_from(45s);
}

TEST_F(KubernetesLease, AnEarlierProbeDoesNotConfirmTheEndOfALease) {
    start();
    killed.insert("demo");
    world.run_until(36s);
    server.responds_to_lists = false;
    world.run_for(1min);
    EXPECT_THAT(times[Kind::store_lost], ElementsAre(soon_after(40s)));
    EXPECT_THAT(times[Kind::lock_lost], IsEmpty());
}

TEST_F(KubernetesLease, ADisconnectionEndsTheConfirmation) {
    start();
    killed.insert("demo");
    world.run_until(38s);
    server.stop();
    renew("demo", "demo-0");
    world.run_until(45s);
    server.start();
    world.run_until(60s);
    EXPECT_FALSE(demo.store_lost);
    expect_undisturbed_writes();
}

// Unlike etcd, Kubernetes does not give the lease a new `ttl`.
TEST_F(KubernetesLease, ALeaseThatEndedDuringAnOutageExpiresWhenTheWatchIsBack) {
    start();
    killed.insert("demo");
    server.stop();
    world.run_until(100s);
    EXPECT_THAT(times[Kind::lock_lost], IsEmpty());
    server.start();
    world.run_for(1min);
    ASSERT_THAT(times[Kind::store_back], ElementsAre(soon_after(100s, 4s)));
    EXPECT_THAT(times[Kind::lock_lost],
                ElementsAre(AllOf(Ge(Duration(100s)), Le(times[Kind::store_back].front()))));
}

TEST_F(KubernetesLease, ADisconnectedClientStopsWritesIfPatroniRefusesConnections) {
    start();
    server.stop();
    killed.insert("demo");
    world.port({"demo-0", 8008}).firewall = nullptr;
    VirtualPort& replica = world.port({"demo-1", 8008});
    replica.firewall = nullptr;
    replica.listen([](const std::shared_ptr<VirtualSocket>& socket) {
        socket->send(python_answer(200, R"({"state":"running","role":"replica"})"));
        socket->send_end();
    });
    world.run_until(40s);
    EXPECT_THAT(times[Kind::cut], SizeIs(1)) << "R13";
    EXPECT_FALSE(demo.writable);
}

TEST_F(KubernetesLease, OneOfTwoApiServersIsFrozen) {
    start();
    server.stall_watches("endpoints");
    server.stall_watches("pods");
    server.is_frozen = [] { return random_engine()() % 2 == 0; };
    int lost_seconds = 0;
    while (world.now() < 30min) {
        world.run_for(1s);
        lost_seconds += demo.store_lost ? 1 : 0;
    }
    EXPECT_THAT(times[Kind::lock_lost], IsEmpty());
    EXPECT_THAT(times[Kind::cut], SizeIs(Le(1U))) << "only 20 s of failed probes hold the writes";
    EXPECT_LT(lost_seconds, 3 * 60) << "a probe is repeated on a new connection";
}

TEST_F(KubernetesLease, AmongManyClustersOnlyTheEndingLeaseIsRead) {
    start(200);
    killed.insert("demo");
    world.run_for(1min);
    EXPECT_THAT(times[Kind::lock_lost], ElementsAre(soon_after(40s)));
    EXPECT_EQ(server.count("fieldSelector=metadata.name%3Ddemo"), 1);
    EXPECT_EQ(server.count("limit=500"), 0);
}

TEST_F(KubernetesLease, ManyEndingLeasesAreReadTogether) {
    start(300);
    for (int number = 0; number < 300; ++number) {
        killed.insert("c" + std::to_string(number));
    }
    world.run_for(1min);
    EXPECT_THAT(times[Kind::lock_lost], AllOf(SizeIs(300), Each(soon_after(40s))));
    EXPECT_EQ(server.count("limit=500"), 2) << "one list of two pages";
    EXPECT_EQ(demo.writable, "demo-0");
}

TEST_F(KubernetesLease, ASilentWatchOfManyClustersIsOpenedAgain) {
    start(50);
    server.stall_watches("endpoints");
    server.stall_watches("pods");
    server.remove("pods", "demo-1");  // It is not on the first page.
    world.run_for(2min);
    expect_undisturbed_writes();
    EXPECT_THAT(times[Kind::member_left], SizeIs(1));
    EXPECT_EQ(server.count("limit=500"), 0);
}

}  // namespace
}  // namespace patroni::testing::kubernetes_lease
