// Monitor and PoolGuard against simulated clusters.
#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "support/failure_of.hpp"
#include "support/version_name.hpp"
#include "unit/entry_points/listed.hpp"

#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <condition_variable>
#include <future>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using ::testing::AllOf;
using ::testing::HasSubstr;
using Kind = TopologyEvent::Kind;

/// Collects the events of a monitor.
class Events {
public:
    explicit Events(Monitor& monitor) {
        monitor.start_events([this](const TopologyEvent& event) {
            const std::lock_guard lock(mutex_);
            told_.push_back(event);
            changed_.notify_all();
        });
    }

    /// Waits for the next event of this kind.
    TopologyEvent wait(Kind kind, const std::string& member = {}) {
        std::unique_lock lock(mutex_);
        const auto end = std::chrono::steady_clock::now() + seconds(10);
        while (true) {
            for (; next_ < told_.size(); ++next_) {
                if (told_[next_].kind == kind &&
                    (member.empty() || told_[next_].member == member)) {
                    return told_[next_++];
                }
            }
            if (changed_.wait_until(lock, end) == std::cv_status::timeout) {
                ADD_FAILURE() << "no event " << to_string(kind) << " " << member << " among "
                              << names();
                return {};
            }
        }
    }

    std::string names() const {
        std::string names;
        for (const auto& event : told_) {
            names += std::string(to_string(event.kind)) + " " + event.member + ", ";
        }
        return names;
    }

private:
    std::mutex mutex_;
    std::condition_variable changed_;
    std::vector<TopologyEvent> told_;
    std::size_t next_ = 0;
};

Seeds store_of(const Simulator& sim, std::string_view scope = "batman") {
    return Seeds::etcd3(sim.etcd().text(), scope).value();
}

TEST(Monitor, SelectsWithADcs) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    const auto primary = monitor.select({}, seconds(5));
    EXPECT_EQ(primary.member.name, "pg1");
    EXPECT_EQ(primary.postgres, sim.postgres("pg1"));
    const auto replica = monitor.select({.target = Selector::Target::replica}, seconds(5));
    EXPECT_NE(replica.member.name, "pg1");
    EXPECT_EQ(monitor.topology()->writable, "pg1");
}

TEST(Monitor, SendsTheEventsOfASwitchover) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    Events events(monitor);
    const auto first = events.wait(Kind::current);
    ASSERT_TRUE(first.now);
    monitor.select({}, seconds(5));
    sim.promote("pg2");
    EXPECT_EQ(events.wait(Kind::lock_moved).member, "pg2");
    EXPECT_EQ(events.wait(Kind::cut).member, "pg1");
    const auto writable = events.wait(Kind::writable, "pg2");
    EXPECT_EQ(writable.now->find("pg1")->generation, 2U);
    EXPECT_EQ(monitor.select({}, seconds(1)).member.name, "pg2");
}

TEST(Monitor, WaitsForAFailover) {
    Simulator sim{{.time = SimulatedTime::real, .time_scale = 30}};
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    EXPECT_EQ(monitor.select({}, seconds(5)).member.name, "pg1");
    PoolGuard guard(monitor, {});
    const HostPort old = sim.postgres("pg1");
    sim.kill("pg1");
    guard.report_error(old, 0, "");
    const auto next = monitor.select({}, seconds(20));
    EXPECT_NE(next.member.name, "pg1");
}

class WithoutStore : public ::testing::TestWithParam<std::string> {};

TEST_P(WithoutStore, PollsTheMembers) {
    Simulator sim{{.time = SimulatedTime::real, .time_scale = 30}};
    sim.add_cluster({.patroni_version = GetParam()});
    Monitor monitor{listed(sim, {"pg1", "pg2", "pg3"})};
    Events events(monitor);
    const auto first = events.wait(Kind::current);
    const auto before = events.wait(Kind::writable);
    sim.kill("pg1");
    const auto after = events.wait(Kind::writable);
    EXPECT_NE(after.member, before.member);
}

INSTANTIATE_TEST_SUITE_P(Versions, WithoutStore, ::testing::Values("0.90", "1.6", "2.1", "4.1"),
                         [](const auto& tested) { return version_name(tested.param); });

TEST(Monitor, ContinuesWithoutTheDcs) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    Events events(monitor);
    monitor.select({}, seconds(5));
    sim.fault_etcd(Fault::refuse());
    // The watch may still be opening.
    for (int i = 0; i < 500 && !monitor.topology()->store_lost; ++i) {
        sim.cut_etcd_watches();
        std::this_thread::sleep_for(milliseconds(20));
    }
    events.wait(Kind::store_lost);
    EXPECT_EQ(monitor.select({}, seconds(1)).member.name, "pg1");
    sim.clear_etcd_fault();
    events.wait(Kind::store_back);
}

/// It refuses connections, or accepts them and does not respond.
TEST(Monitor, StartsWithoutTheDcs) {
    for (const Fault& fault : {Fault::refuse(), Fault::silent()}) {
        Simulator sim;
        sim.add_cluster({});
        sim.fault_etcd(fault);
        RosterState known;
        for (const char* name : {"pg2", "pg1"}) {
            known.members.emplace_back().api = Origin{false, sim.api(name)};
            known.members.back().postgres = sim.postgres(name);
        }
        Monitor monitor{store_of(sim), {.known = to_known(known)}};
        EXPECT_EQ(monitor.select({}, milliseconds(2500)).member.name, "pg1");
    }
}

TEST(Monitor, ReportsWhyNoMemberMatches) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    Events events(monitor);
    monitor.select({}, seconds(5));
    sim.kill("pg1");
    sim.expire();
    events.wait(Kind::lock_lost);
    const auto error = failure_of([&] { monitor.select({}, milliseconds(1500)); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_THAT(error.message, AllOf(HasSubstr("no writable primary in "),
                                     HasSubstr("pg1 held it last"), HasSubstr("\n  pg2  replica")));
}

TEST(Monitor, DoesNotWaitForAStandbyCluster) {
    Simulator sim;
    sim.add_cluster({.standby_of = HostPort{"127.0.0.1", 5432}});
    Monitor monitor{store_of(sim)};
    const auto error = failure_of([&] { monitor.select({}, seconds(20)); });
    EXPECT_EQ(error.kind, ErrorKind::unsupported);
    EXPECT_EQ(monitor.select({.target = Selector::Target::standby_leader}, seconds(5)).member.name,
              "pg1");
}

TEST(Monitor, WatchesEveryClusterOfAStore) {
    Simulator sim;
    sim.add_cluster({.scope = "batman", .members = {"a1", "a2"}});
    sim.add_cluster({.scope = "robin", .members = {"b1", "b2"}});
    Monitor monitor{store_of(sim, "")};
    EXPECT_EQ(monitor.select({.scope = "robin"}, seconds(5)).member.name, "b1");
    EXPECT_EQ(monitor.topology("batman")->scope, "batman");
    const auto error = failure_of([&] { monitor.select({}, seconds(5)); });
    EXPECT_EQ(error.kind, ErrorKind::config);
    EXPECT_THAT(error.message, HasSubstr("choose one by its scope"));
}

TEST(Monitor, ReportsThatTheDcsDoesNotRespond) {
    Simulator sim;
    sim.fault_etcd(Fault::refuse());
    Monitor monitor{store_of(sim)};
    const auto error = failure_of([&] { monitor.select({}, milliseconds(2000)); });
    EXPECT_EQ(error.kind, ErrorKind::connect_refused);
    EXPECT_EQ(error.endpoint, "http://" + sim.etcd().text());
}

TEST(Monitor, FirstEventHasTheReasonWithoutTheDcs) {
    Simulator sim;
    sim.fault_etcd(Fault::empty_reply());
    Monitor monitor{store_of(sim)};
    Events events(monitor);
    const TopologyEvent first = events.wait(Kind::current);
    EXPECT_TRUE(first.now->store_lost);
    EXPECT_THAT(first.why, HasSubstr(sim.etcd().text()));
}

TEST(Monitor, CanBeDestroyedByItsCallback) {
    Simulator sim;
    sim.add_cluster({});
    Runtime runtime;
    auto monitor = std::make_unique<Monitor>(runtime, store_of(sim));
    int told = 0;
    monitor->start_events([&](const TopologyEvent&) {
        ++told;
        monitor.reset();
    });
    runtime.run_for(seconds(5));
    EXPECT_EQ(told, 1);
}

TEST(Monitor, ProbesNoMemberOfAHealthyCluster) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    monitor.select({}, seconds(5));
    const auto before = sim.traffic("pg1").requests;
    std::this_thread::sleep_for(milliseconds(1200));
    EXPECT_EQ(sim.traffic("pg1").requests, before);
    EXPECT_LE(before, 2U);
    EXPECT_EQ(sim.traffic("pg2").requests, 0U);
}

TEST(PoolGuard, ClearsConnectionsToTheOldPrimary) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    PoolGuard guard(monitor, {});
    const HostPort old = monitor.select({}, seconds(5)).postgres;
    const auto generation = guard.generation(old);
    EXPECT_TRUE(guard.is_current(old, generation));
    EXPECT_EQ(guard.generation(sim.postgres("pg2")), 0U);
    std::promise<PoolClear> cleared;
    guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
    sim.promote("pg2");
    auto clear = cleared.get_future();
    ASSERT_EQ(clear.wait_for(seconds(5)), std::future_status::ready);
    const auto told = clear.get();
    EXPECT_EQ(told.endpoint, old);
    EXPECT_EQ(told.generation, generation);
    EXPECT_TRUE(told.cut_in_use);
    EXPECT_FALSE(guard.is_current(old, generation));
}

TEST(PoolGuard, HasNoCurrentConnectionsBeforeAnAnnouncedSwitchover) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim), {.planned_hold = milliseconds(700), .hold_limit = seconds(2)}};
    Events events(monitor);
    PoolGuard guard(monitor, {});
    const HostPort primary = monitor.select({}, seconds(5)).postgres;
    const auto generation = guard.generation(primary);
    std::promise<PoolClear> cleared;
    guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
    const WallTime at = wall_now() + seconds(2);
    const RunOptions unawaited{.scope = "batman", .waits = false};
    ASSERT_TRUE(Maintenance(store_of(sim)).run(Switchover{.at = at}, unawaited).succeeded());
    events.wait(Kind::switchover_scheduled);
    const bool is_current = guard.is_current(primary, generation);
    EXPECT_TRUE(is_current || wall_now() >= at - milliseconds(700)) << "until the hold begins";
    const auto told = cleared.get_future().get();
    EXPECT_EQ(told.generation, generation);
    EXPECT_FALSE(told.cut_in_use) << "a transaction may end";
    EXPECT_FALSE(guard.is_current(primary, generation));
    EXPECT_EQ(guard.generation(primary), 0U);
    EXPECT_EQ(monitor.topology()->writable, "pg1");
    EXPECT_THAT(failure_of([&] { monitor.select({}, milliseconds(10)); }).message,
                HasSubstr("pg1 is about to stop: a switchover is announced for "));
    ASSERT_TRUE(Maintenance(store_of(sim)).run(CancelScheduledSwitchover{}, unawaited).succeeded());
    const auto next = monitor.select({}, seconds(10));
    EXPECT_TRUE(guard.is_current(primary, guard.generation(next.postgres)));
}

TEST(PoolGuard, ClearsConnectionsAfterErrors) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    PoolGuard guard(monitor, {});
    const HostPort primary = monitor.select({}, seconds(5)).postgres;
    const auto first = guard.generation(primary);
    guard.report_error(primary, first, "57014");
    guard.report_error(primary, first, "23505");
    EXPECT_TRUE(guard.is_current(primary, first));
    guard.report_error(primary, first, "57P01");
    EXPECT_FALSE(guard.is_current(primary, first));
    const auto second = guard.generation(primary);
    guard.report_error(primary, first, "57P01");  // Of an old connection.
    EXPECT_TRUE(guard.is_current(primary, second));
}

TEST(PoolGuard, KeepsOtherConnectionsWhenOneSessionIsTerminated) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    PoolGuard guard(monitor, {}, {.generation_per_connection = true});
    const HostPort primary = monitor.select({}, seconds(5)).postgres;
    std::promise<PoolClear> cleared;
    guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
    std::vector<std::uint64_t> pool;
    for (int i = 0; i < 5; ++i) {
        pool.push_back(guard.generation(primary));
    }
    guard.report_error(primary, pool[0], "57P01");
    guard.report_error(primary, pool[0], "");  // The same session.
    EXPECT_FALSE(guard.is_current(primary, pool[0]));
    EXPECT_TRUE(guard.is_current(primary, pool[1]));

    const auto later = guard.generation(primary);
    guard.report_error(primary, pool[1], "57P01");
    EXPECT_FALSE(guard.is_current(primary, pool[4])) << "a shutdown ends several sessions";
    EXPECT_TRUE(guard.is_current(primary, later)) << "the server has accepted this one since";
    EXPECT_EQ(cleared.get_future().get().generation, pool[4]);
}

TEST(PoolGuard, DetectsAShutdownWithASharedGeneration) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    PoolGuard guard(monitor, {}, {.generation_per_connection = true});
    const HostPort primary = monitor.select({}, seconds(5)).postgres;
    std::promise<PoolClear> cleared;
    guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
    const auto shared = guard.generation(primary);
    guard.report_error(primary, shared, "57P01");
    guard.report_error(primary, shared, "57P01");
    EXPECT_EQ(cleared.get_future().get().generation, shared);
}

TEST(PoolGuard, KeepsOtherConnectionsWhenPostgresEndsOneSession) {
    Simulator sim;
    sim.add_cluster({});
    Monitor monitor{store_of(sim)};
    PoolGuard guard(monitor, {}, {.generation_per_connection = true});
    const HostPort primary = monitor.select({}, seconds(5)).postgres;
    const auto other = guard.generation(primary);
    for (const char* sqlstate : {"25P03", "25P04", "57P04", "57P05"}) {
        const auto ended = guard.generation(primary);
        guard.report_error(primary, ended, sqlstate);
        EXPECT_FALSE(guard.is_current(primary, ended)) << sqlstate;
        EXPECT_TRUE(guard.is_current(primary, other)) << sqlstate;
    }
}

}  // namespace
}  // namespace patroni::testing
