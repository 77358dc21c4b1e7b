// The load on servers: one connection at a time to each node, and none that is idle or abandoned.
#include "unit/change_steps/single_steps.hpp"
#include "unit/faults/fault_lab.hpp"

#include <patroni/member_group.hpp>
#include <patroni/monitor.hpp>
#include <patroni/store.hpp>

#include <gtest/gtest.h>

#include <thread>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using Kind = Seeds::Kind;

constexpr Kind k_polite_kinds[] = {Kind::members, Kind::api, Kind::etcd2, Kind::etcd3,
                                   Kind::registrator};

TEST(Politeness, OneConnectionAtATimeAndEachWithOneRequest) {
    for (const Kind kind : k_polite_kinds) {
        SCOPED_TRACE(to_string(kind));
        FaultLab lab;
        Client client(lab.seeds(kind));
        constexpr std::size_t k_rounds = 5;
        for (std::size_t round = 0; round < k_rounds; ++round) {
            client.status(milliseconds(5000));
            for (const auto* name : {"pg1", "pg2", "pg3"}) {
                // The server closes the connection at the end of its response.
                EXPECT_EQ(lab.sim.traffic(FaultLab::member(kind, name)).open, 0U) << name;
            }
        }
        std::size_t requests = 0;
        for (const auto* name : {"pg1", "pg2", "pg3"}) {
            const SimulatedTraffic traffic = lab.sim.traffic(FaultLab::member(kind, name));
            EXPECT_EQ(traffic.open_at_most, 1U) << name;
            EXPECT_EQ(traffic.connections, traffic.requests) << name;
            EXPECT_EQ(traffic.unused, 0U) << name;
            requests += traffic.requests;
        }
        // GET /patroni on each member. Without a DCS, one of them gets GET /cluster and GET /config
        // once, and a seed gets GET /patroni before that.
        const bool asks_cluster =
            kind == Kind::members || kind == Kind::api || kind == Kind::registrator;
        EXPECT_EQ(requests,
                  k_rounds * 3U + (asks_cluster ? 2U : 0U) + (kind == Kind::api ? 1U : 0U));
    }
}

TEST(Politeness, AStoreHasOneConnectionThatIsUsedAgain) {
    for (const Kind kind : {Kind::etcd2, Kind::etcd3, Kind::registrator}) {
        SCOPED_TRACE(to_string(kind));
        FaultLab lab;
        {
            Client client(lab.seeds(kind));
            for (int round = 0; round < 5; ++round) {
                client.status(milliseconds(5000));
            }
            const SimulatedTraffic traffic = lab.sim.etcd_traffic();
            EXPECT_EQ(traffic.connections, 1U);
            EXPECT_EQ(traffic.open_at_most, 1U);
            EXPECT_GE(traffic.requests, 5U);
            EXPECT_EQ(traffic.unused, 0U);
        }
        EXPECT_TRUE(lab.all_connections_ended());  // The connection ends with its client.
    }
}

TEST(Politeness, ASilentMemberIsAwaitedOnOneConnection) {
    for (const Kind kind : k_polite_kinds) {
        SCOPED_TRACE(to_string(kind));
        FaultLab lab;
        const std::string silent = FaultLab::member(kind, "pg2");
        lab.sim.fault(silent, Fault::silent());
        {
            Client client(lab.seeds(kind));
            for (int round = 0; round < 2; ++round) {
                client.status(milliseconds(500));
            }
            const SimulatedTraffic traffic = lab.sim.traffic(silent);
            EXPECT_EQ(traffic.connections, 1U);
            EXPECT_EQ(traffic.requests, 1U);
            EXPECT_EQ(traffic.open, 1U);

            lab.sim.clear_fault(silent);
            const StatusReport report = client.status(milliseconds(30'000));
            EXPECT_EQ(report.clusters.at(0).verdict, Verdict::ok);
        }
        EXPECT_TRUE(lab.all_connections_ended());
    }
}

TEST(Politeness, AStoreThatIsSilentIsLeftAtTheDeadline) {
    FaultLab lab;
    lab.sim.fault_etcd(Fault::silent());
    Client client(lab.seeds(Kind::etcd3));
    EXPECT_TRUE(thrown_by([&] { client.discover(milliseconds(100)); }));
    EXPECT_TRUE(lab.all_connections_ended());
    EXPECT_EQ(lab.sim.etcd_traffic().open_at_most, 1U);
}

constexpr const char* k_members[] = {"pg1", "pg2", "pg3"};

std::vector<Origin> origins_of(FaultLab& lab) {
    std::vector<Origin> origins;
    for (const auto* name : k_members) {
        origins.push_back({false, lab.sim.api(FaultLab::member(Kind::members, name))});
    }
    return origins;
}

/// Returns the number of requests to all members. Fails if a member had two connections at a time
/// or an unused one.
std::size_t requests_to_members(FaultLab& lab, Kind kind) {
    std::size_t requests = 0;
    for (const auto* name : k_members) {
        const SimulatedTraffic traffic = lab.sim.traffic(FaultLab::member(kind, name));
        EXPECT_LE(traffic.open_at_most, 1U) << name;
        EXPECT_EQ(traffic.connections, traffic.requests) << name;
        EXPECT_EQ(traffic.unused, 0U) << name;
        requests += traffic.requests;
    }
    return requests;
}

TEST(Politeness, AQuestionToAnyMemberGoesToOne) {
    FaultLab lab;
    MemberGroup group(origins_of(lab));
    constexpr std::size_t k_rounds = 10;
    for (std::size_t round = 0; round < k_rounds; ++round) {
        group.first_good(GetCluster{},
                         {.timeout = milliseconds(10'000), .hedge_after = milliseconds(5000)});
    }
    EXPECT_EQ(requests_to_members(lab, Kind::members), k_rounds);
    EXPECT_TRUE(lab.all_connections_ended());
}

TEST(Politeness, WhoIsSilentIsLeftWhenAnotherAnswered) {
    FaultLab lab;
    for (const auto* name : {"pg1", "pg2"}) {
        lab.sim.fault(FaultLab::member(Kind::members, name), Fault::silent());
    }
    MemberGroup group(origins_of(lab));
    for (std::size_t round = 1; round <= 3; ++round) {
        group.first_good(GetCluster{}, {.hedge_after = milliseconds(20)});
        EXPECT_TRUE(lab.all_connections_ended());
        EXPECT_LE(requests_to_members(lab, Kind::members), 3 * round);
    }
}

TEST(Politeness, AMonitorThatSelectsThePrimaryAsksAsStatusDoes) {
    for (const Kind kind : k_polite_kinds) {
        SCOPED_TRACE(to_string(kind));
        FaultLab lab;
        constexpr std::size_t k_rounds = 5;
        for (std::size_t round = 0; round < k_rounds; ++round) {
            EXPECT_EQ(Monitor(lab.seeds(kind)).select().postgres,
                      lab.sim.postgres(FaultLab::member(kind, "pg1")));
            EXPECT_TRUE(lab.all_connections_ended());
        }
        for (const auto* name : k_members) {
            EXPECT_LE(lab.sim.traffic(FaultLab::member(kind, name)).open_at_most, 1U) << name;
            // GET /patroni on each member and on a seed; /cluster, /config and /history on one.
            EXPECT_LE(lab.sim.traffic(FaultLab::member(kind, name)).requests, 5 * k_rounds) << name;
        }
    }
}

TEST(Politeness, AMonitorWithoutPrimaryAsksTwiceASecond) {
    FaultLab lab;
    lab.sim.kill("batman/pg1");
    lab.sim.expire();
    const auto start = std::chrono::steady_clock::now();
    // The search reaches each member at a random time within three seconds.
    EXPECT_TRUE(
        thrown_by([&] { Monitor(lab.seeds(Kind::members)).select({}, milliseconds(6000)); }));
    const auto looks = static_cast<std::size_t>(
        (std::chrono::steady_clock::now() - start) / milliseconds(400) + 1);
    for (const auto* name : {"pg2", "pg3"}) {
        const SimulatedTraffic traffic = lab.sim.traffic(FaultLab::member(Kind::members, name));
        EXPECT_GE(traffic.requests, 2U) << name;
        // GET /patroni on each member, GET /cluster on one.
        EXPECT_LE(traffic.requests, 2 * looks) << name;
        EXPECT_EQ(traffic.open_at_most, 1U) << name;
        EXPECT_EQ(traffic.unused, 0U) << name;
    }
    EXPECT_TRUE(lab.all_connections_ended());
}

TEST(Politeness, AVerificationHearsOfChangesAndAsksNoMember) {
    FaultLab lab;
    const SingleSteps steps(lab.seeds(Kind::etcd3));
    const auto plan = steps.prepare("batman", Switchover{.candidate = "pg2"});
    ASSERT_FALSE(plan.refusal);
    change_rules::OperationResult sent;
    sent.outcome.kind = OutcomeKind::done;  // Nothing was sent, so the change never appears.
    const std::size_t before = lab.sim.etcd_traffic().requests;
    const std::size_t connections = lab.sim.etcd_traffic().connections;
    const std::size_t of_checks = requests_to_members(lab, Kind::etcd3);
    steps.verify(plan, sent, milliseconds(3500));
    // The watch reads once, then waits. The verification reads at its start, after the watch's
    // read, and at its end.
    EXPECT_LE(lab.sim.etcd_traffic().requests - before, 5U);
    EXPECT_EQ(lab.sim.etcd_traffic().connections - connections, 2U);
    EXPECT_EQ(requests_to_members(lab, Kind::etcd3), of_checks);
}

TEST(Politeness, AVerificationKnowsAtOnceWhatTheStoreTells) {
    FaultLab lab;
    const SingleSteps steps(lab.seeds(Kind::etcd3));
    const auto plan = steps.prepare("batman", CancelScheduledSwitchover{});
    lab.sim.put(SimulatedStore::etcd3, "/service/batman/failover",
                R"({"leader":"pg1","scheduled_at":"2099-01-01T00:00:00+00:00"})");
    change_rules::OperationResult sent;
    sent.outcome.kind = OutcomeKind::done;
    const auto begin = std::chrono::steady_clock::now();
    std::thread patroni([&] {
        std::this_thread::sleep_for(milliseconds(300));
        lab.sim.put(SimulatedStore::etcd3, "/service/batman/failover", "{}");
    });
    const Outcome seen = steps.verify(plan, sent, milliseconds(10'000));
    patroni.join();
    EXPECT_EQ(seen.kind, OutcomeKind::done) << to_line(seen);
    EXPECT_LT(std::chrono::steady_clock::now() - begin, milliseconds(3000));
}

TEST(Politeness, AWatchHasOneConnectionAndAsksNothingWhileItWaits) {
    for (const Kind kind : {Kind::etcd2, Kind::etcd3}) {
        SCOPED_TRACE(to_string(kind));
        FaultLab lab;
        Runtime runtime;
        std::optional<Store> store;
        store.emplace(runtime, lab.seeds(kind));
        std::size_t at_first = 0;
        const auto watch =
            store->start_watch(FaultLab::scope_of(kind), {}, [&](const StoreEvent& event) {
                if (event.kind == StoreEvent::Kind::current) {
                    at_first = lab.sim.etcd_traffic().requests;
                    runtime.stop();
                }
            });
        runtime.run();
        std::thread bell([&] {
            std::this_thread::sleep_for(milliseconds(500));
            runtime.post([&] { runtime.stop(); });
        });
        runtime.run();
        bell.join();
        // The blocking watch, and a query for the other nodes.
        EXPECT_LE(lab.sim.etcd_traffic().requests, at_first + 2);
        // The connection of the read closes, the watch's stays open.
        EXPECT_LE(lab.sim.etcd_traffic().open_at_most, 2U);
        EXPECT_EQ(lab.sim.etcd_traffic().unused, 0U);
        EXPECT_EQ(requests_to_members(lab, kind), 0U);
        store.reset();
        runtime.run();
        EXPECT_TRUE(lab.all_connections_ended());
    }
}

}  // namespace
}  // namespace patroni::testing
