#include "unit/pool/pool_fixture.hpp"

namespace patroni::testing::pool {
namespace {

TEST_F(PoolTest, FollowsThePrimaryAfterItsMonitorWasDestroyed) {
    auto pool = make_pool();
    monitor_->select();
    const HostPort next = address_of("pg2");
    monitor_.reset();
    int attempts = 0;
    pool.transaction([&](Transaction& transaction) {
        if (++attempts == 1) {
            sim_.promote("pg2");
            transaction.hang();
        }
    });
    EXPECT_THAT(database_.commits, ElementsAre(next));
}

TEST_F(PoolTest, KeepsNoCallbackOfADestroyedMonitor) {
    const auto captured = std::make_shared<int>();
    monitor_.emplace(Seeds::etcd3(sim_.etcd().text(), "batman").value(),
                     MonitorOptions{.log = {LogLevel::trace, [captured](const LogEvent&) {}}});
    monitor_->start_events([captured](const TopologyEvent&) {});
    monitor_->start_select({.tags = {{"site", "none"}}}, std::chrono::hours(1),
                           [captured](const Result<Selection>&) {});
    auto pool = make_pool();
    monitor_.reset();
    EXPECT_EQ(captured.use_count(), 1);
    pool.transaction([](Transaction&) {});
}

TEST_F(PoolTest, ProtectsALeaseThatOutlivesItAndTheMonitor) {
    std::optional<Pool<FakeDriver>::Lease> lease;
    {
        auto pool = make_pool();
        fill(pool, 3);
        lease.emplace(pool.acquire());
    }
    monitor_.reset();
    EXPECT_EQ(database_.open, 1);
    sim_.promote("pg2");
    EXPECT_THROW(Transaction(**lease).hang(), SqlError);
    lease->report_error("");
    lease.reset();
    EXPECT_EQ(database_.open, 0);
}

TEST_F(PoolTest, EndsAMonitorOnTheLoopOfTheUser) {
    Runtime runtime;
    monitor_.emplace(runtime, Seeds::etcd3(sim_.etcd().text(), "batman").value());
    std::jthread loop;  // `run` returns when nothing watches any more.
    auto pool = make_pool();
    monitor_.reset();
    loop = std::jthread([&] { runtime.run(); });
    pool.transaction([](Transaction&) {});
    EXPECT_EQ(database_.commits.size(), 1U);
}

TEST_F(PoolTest, EndsAMonitorWhoseLoopNeverRunsAgain) {
    std::weak_ptr<const Topology> last;
    {
        Runtime runtime;
        monitor_.emplace(runtime, Seeds::etcd3(sim_.etcd().text(), "batman").value());
        const auto pool = make_pool();
        while (!monitor_->topology()) {
            runtime.run_for(std::chrono::milliseconds(1));
        }
        last = monitor_->topology();
        monitor_.reset();
    }
    EXPECT_TRUE(last.expired());
}

}  // namespace
}  // namespace patroni::testing::pool
