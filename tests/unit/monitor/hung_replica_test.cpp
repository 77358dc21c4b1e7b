// A PoolGuard for reads, while the server of its connection hangs, leaves or falls behind.
#include "support/failure_of.hpp"
#include "unit/entry_points/listed.hpp"

#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class GuardedReads : public ::testing::Test {
protected:
    using Target = Selector::Target;

    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "batman").value(); }

    /// Opens one connection.
    void connect(Seeds seeds, const Selector& selector) {
        monitor_.emplace(std::move(seeds));
        guard_.emplace(*monitor_, selector, PoolGuardOptions{.generation_per_connection = true});
        guard_->on_clear([this](const PoolClear& clear) {
            const std::lock_guard lock(mutex_);
            clears_.push_back(clear);
            has_cleared_.notify_all();
        });
        const Selection selected = monitor_->select(selector, 60s);
        server_ = selected.postgres;
        generation_ = guard_->generation(server_);
        for (const char* name : {"pg1", "pg2", "pg3"}) {
            if (sim_.postgres(name) == server_) {
                name_ = name;
            }
        }
        only_it_ = selector;
        only_it_.names = {selected.member.name};
    }

    PoolClear next_clear() {
        std::unique_lock lock(mutex_);
        if (!has_cleared_.wait_for(lock, 120s, [this] { return seen_ < clears_.size(); })) {
            ADD_FAILURE() << "no connection was cleared";
            return {};
        }
        return clears_[seen_++];
    }

    void expect_clear(bool cut_in_use) {
        const PoolClear clear = next_clear();
        EXPECT_EQ(clear.cut_in_use, cut_in_use) << clear.reason;
        EXPECT_EQ(clear.endpoint, server_);
        EXPECT_GE(clear.generation, generation_);
        EXPECT_FALSE(guard_->is_current(server_, generation_));
    }

    void hang_and_expect_cut() {
        sim_.hang_postgres(name_);
        expect_clear(true);
        EXPECT_EQ(guard_->generation(server_), 0U);
        EXPECT_EQ(failure_of([&] { monitor_->select(only_it_, 10ms); }).kind, ErrorKind::timeout);
    }

    /// The simulated time stands still, so no member key expires on its own.
    Simulator sim_;
    std::mutex mutex_;
    std::condition_variable has_cleared_;
    std::vector<PoolClear> clears_;
    std::size_t seen_ = 0;
    std::optional<Monitor> monitor_;
    std::optional<PoolGuard> guard_;
    Selector only_it_;
    std::string name_;
    HostPort server_;
    std::uint64_t generation_ = 0;
};

TEST_F(GuardedReads, AHungReplicaIsNotSelectedUntilItResponds) {
    sim_.add_cluster({});
    connect(dcs(), {.target = Target::replica});
    const auto requests = sim_.traffic(name_).requests;
    hang_and_expect_cut();
    // The Monitor connects to an unreachable member every three seconds.
    EXPECT_EQ(failure_of([&] { monitor_->select(only_it_, 4s); }).kind, ErrorKind::timeout);
    EXPECT_NE(monitor_->select({.target = Target::replica}, 60s).postgres, server_);
    EXPECT_EQ(sim_.traffic(name_).requests, requests) << "it would block a thread of Patroni";

    sim_.hang_postgres(name_, false);
    EXPECT_EQ(monitor_->select(only_it_, 60s).postgres, server_);
    EXPECT_TRUE(guard_->is_current(server_, guard_->generation(server_)));
    EXPECT_FALSE(guard_->is_current(server_, generation_));
}

TEST_F(GuardedReads, MemberUrlsFindAHungSynchronousStandby) {
    sim_.add_cluster({});
    sim_.sync_mode(SimulatedSync::sync);
    sim_.advance(30s);
    connect(listed(sim_, {"pg1", "pg2", "pg3"}), {.target = Target::sync});
    hang_and_expect_cut();
}

TEST_F(GuardedReads, RegistratorFindsAHungReplica) {
    sim_.add_cluster({.patroni_version = "0.90"});
    sim_.register_in_etcd("pg");
    connect(Seeds::registrator("etcd://" + sim_.etcd().text() + "/pg-8008").value(),
            {.target = Target::replica});
    hang_and_expect_cut();
}

TEST_F(GuardedReads, ReadsOnAHungPrimaryAreCut) {
    sim_.add_cluster({});
    connect(dcs(), {.target = Target::replica, .names = {"pg1"}});
    hang_and_expect_cut();
    sim_.hang_postgres(name_, false);
    EXPECT_EQ(monitor_->select({}, 60s).postgres, server_);
}

TEST_F(GuardedReads, ReadsOnAHungStandbyLeaderAreCut) {
    sim_.add_cluster({.standby_of = HostPort{"127.0.0.1", 1}});
    connect(dcs(), {.target = Target::standby_leader});
    hang_and_expect_cut();
}

/// The program can then join its threads.
TEST_F(GuardedReads, AClosedMonitorStillCuts) {
    sim_.add_cluster({});
    connect(dcs(), {.target = Target::any});
    monitor_->close();
    sim_.hang_postgres(name_);
    expect_clear(true);
}

TEST_F(GuardedReads, AReplicaWithoutPatroniIsCutOnlyWhenItHangs) {
    sim_.add_cluster({});
    connect(dcs(), {.target = Target::replica});
    sim_.hang(name_);
    sim_.advance(60s);
    expect_clear(false);
    {
        std::unique_lock lock(mutex_);
        EXPECT_FALSE(has_cleared_.wait_for(lock, 7s, [this] { return seen_ < clears_.size(); }));
    }
    hang_and_expect_cut();
}

TEST_F(GuardedReads, AReplicaThatFallsBehindIsNotCut) {
    sim_.add_cluster({});
    connect(dcs(), {.target = Target::replica, .max_lag_bytes = 1'000'000});
    EXPECT_TRUE(guard_->is_current(server_, generation_));
    sim_.lag(name_, 5'000'000);
    sim_.advance(20s);
    expect_clear(false);
}

TEST_F(GuardedReads, AConnectionLeavesAPromotedServerWithoutACut) {
    sim_.add_cluster({});
    connect(dcs(), {.target = Target::replica, .max_lag_bytes = 1'000'000});
    sim_.promote(name_);
    monitor_->select({.names = {name_}}, 60s);
    sim_.advance(20s);
    expect_clear(false);
}

}  // namespace
}  // namespace patroni::testing
