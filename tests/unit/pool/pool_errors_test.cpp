// What a pool concludes from an error, with a driver that has only the required functions.
#include "support/idle_clock.hpp"
#include "unit/pool/pool_fixture.hpp"

namespace patroni::testing::pool {
namespace {

TEST_F(PoolTest, RollsBackTheTransactionOfAReturnedLease) {
    auto pool = make_pool();
    pool.acquire()->is_in_transaction = true;
    EXPECT_FALSE(pool.acquire()->is_in_transaction);
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolTest, PassesOnEveryErrorOfAnOpenConnection) {
    auto pool = make_pool();
    fill(pool, 4);
    for (const char* sqlstate : {"", "08P01", "08001", "08006", "57P01", "57P03", "25006"}) {
        int attempts = 0;
        const auto fail = [&](Transaction&) {
            ++attempts;
            throw SqlError(sqlstate);
        };
        EXPECT_THROW(pool.transaction(fail), SqlError) << sqlstate;
        EXPECT_EQ(attempts, 1) << sqlstate;
    }
    fill(pool, 4);
    EXPECT_EQ(database_.opened, 5) << "only the read-only session is replaced";
}

TEST_F(PoolTest, RepeatsATransactionAfterAnyErrorThatHasClosedItsConnection) {
    auto pool = make_pool();
    for (const char* sqlstate : {"", "57P01", "40001"}) {
        int attempts = 0;
        pool.transaction([&](Transaction& transaction) {
            if (++attempts == 1) {
                transaction.lose(sqlstate);
            }
        });
        EXPECT_EQ(attempts, 2) << sqlstate;
    }
}

TEST_F(PoolTest, BelievesTheErrorOfALeaseOnlyIfItsConnectionIsClosed) {
    auto pool = make_pool();
    fill(pool, 4);
    pool.acquire().report_error("08P01");
    fill(pool, 4);
    EXPECT_EQ(database_.opened, 5);
    {
        auto lease = pool.acquire();
        lease->server.close();
        lease.report_error("");
    }
    fill(pool, 4);
    EXPECT_EQ(database_.opened, 9);
}

TEST_F(PoolTest, SendsNoRollbackOnAStaleConnection) {
    auto pool = make_pool();
    std::optional lease(pool.acquire());
    {
        auto other = pool.acquire();
        other->server.close();
        other.report_error("");
    }
    const int begun = database_.begun;
    lease.reset();
    EXPECT_EQ(database_.begun, begun);
    EXPECT_EQ(database_.open, 0);
}

TEST_F(PoolTest, KeepsThePrimaryAfterARejectedLogin) {
    const IdleClock clock;
    monitor_->select();
    std::atomic<int> withdrawn = 0;
    auto events = monitor_->start_events([&](const TopologyEvent& event) {
        withdrawn += event.kind == TopologyEvent::Kind::not_writable ? 1 : 0;
    });
    database_.connect_errors = {"", "08P01", "08004"};
    make_pool().acquire();
    monitor_.reset();
    EXPECT_EQ(withdrawn, 0);
}

TEST_F(PoolTest, ReportsAServerThatRefusesConnections) {
    monitor_->select();
    sim_.kill("pg1");
    auto pool = make_pool({.timeout = std::chrono::hours(1)});
    database_.connect_errors.assign(1000, "");
    auto waiting =
        std::async(std::launch::async, [&] { return error_of([&] { pool.acquire(); }); });
    wait_until([&] { return !monitor_->topology()->writable; });
    pool.close();
    EXPECT_EQ(waiting.get().kind, ErrorKind::cancelled);
}

TEST_F(PoolTest, ClosesAReturnedConnectionWhoseReplicaNoLongerMatches) {
    auto pool = make_pool(
        {.selector = {
             .target = Selector::Target::replica, .max_lag_bytes = 1000, .names = {"pg2"}}});
    std::optional lease(pool.acquire());
    sim_.lag("pg2", 1U << 20);
    wait_until([&] { return monitor_->topology()->find("pg2")->lag > 1000U; });
    lease.reset();
    EXPECT_EQ(database_.open, 0);
}

}  // namespace
}  // namespace patroni::testing::pool
