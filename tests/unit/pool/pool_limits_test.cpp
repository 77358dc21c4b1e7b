// The order of waiting calls, their limits, and the limits of connections.
#include "unit/pool/pool_fixture.hpp"

#include <latch>
#include <stop_token>

namespace patroni::testing::pool {
namespace {

using namespace std::chrono_literals;

TEST_F(PoolTest, ServesWaitingCallsInOrder) {
    auto pool = make_pool({.max_connections = 1, .timeout = 1h});
    std::optional lease(pool.acquire());
    std::vector<std::size_t> served;
    std::vector<std::future<void>> calls;
    for (std::size_t i = 1; i <= 4; ++i) {
        calls.push_back(std::async(std::launch::async, [&, i] {
            pool.transaction([&](Transaction&) { served.push_back(i); });
        }));
        wait_until([&] { return pool.statistics().waiting == i; });
    }
    lease.reset();
    pool.transaction([&](Transaction&) { served.push_back(5); });
    EXPECT_THAT(served, ElementsAre(1, 2, 3, 4, 5));
    EXPECT_GT(pool.statistics().time_waited, 0ns);
}

TEST_F(PoolTest, AStopRequestEndsEachKindOfWait) {
    auto full = make_pool({.max_connections = 1});
    auto without_member = make_pool({.selector = {.names = {"pg9"}}});
    std::optional lease(full.acquire());
    for (auto* pool : {&full, &without_member}) {
        std::stop_source stop;
        auto waiting = std::async(std::launch::async, [&] {
            return error_of([&] { pool->acquire({.stop = stop.get_token()}); });
        });
        wait_until([&] { return pool->statistics().waiting == 1; });
        stop.request_stop();
        EXPECT_EQ(waiting.get().kind, ErrorKind::cancelled);
    }
    lease.reset();
    EXPECT_NO_THROW(full.acquire());
}

TEST_F(PoolTest, CloseEndsACallDuringASlowConnect) {
    std::latch may_connect(1);
    database_.on_connect = [&] {
        ++database_.thrown;
        may_connect.wait();
    };
    {
        auto pool = make_pool();
        auto waiting =
            std::async(std::launch::async, [&] { return error_of([&] { pool.acquire(); }); });
        wait_until([&] { return database_.thrown == 1; });
        pool.close();
        EXPECT_EQ(waiting.get().kind, ErrorKind::cancelled);
        may_connect.count_down();
    }
    EXPECT_EQ(database_.opened, 1);
    EXPECT_EQ(database_.open, 0);
}

TEST_F(PoolTest, KeepsTheConnectionOfACallThatHasGivenUp) {
    std::stop_source stop;
    std::latch may_connect(1);
    database_.on_connect = [&] {
        stop.request_stop();
        may_connect.wait();
    };
    auto pool = make_pool({.max_connections = 1});
    EXPECT_EQ(error_of([&] { pool.acquire({.stop = stop.get_token()}); }).kind,
              ErrorKind::cancelled);
    EXPECT_EQ(error_of([&] { pool.acquire({.timeout = 10ms}); }).kind, ErrorKind::timeout);
    may_connect.count_down();
    pool.acquire();
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolTest, DoesNotWaitForAConnectionToAFormerPrimary) {
    std::latch may_connect(1);
    std::atomic<int> attempts = 0;
    database_.on_connect = [&] {
        if (++attempts == 1) {
            sim_.promote("pg2");
            may_connect.wait();
        }
    };
    auto pool = make_pool({.max_connections = 1});
    const HostPort endpoint = pool.acquire().endpoint();
    EXPECT_EQ(endpoint, address_of("pg2"));
    may_connect.count_down();
}

TEST_F(PoolTest, AStopRequestEndsAStatementAndLeavesOtherConnectionsOpen) {
    auto pool = make_pool();
    fill(pool, 3);
    std::stop_source stop;
    const auto work = [&](Transaction& transaction) {
        stop.request_stop();
        transaction.hang();
    };
    const Error error = error_of([&] { pool.transaction(work, {.stop = stop.get_token()}); });
    EXPECT_EQ(error.kind, ErrorKind::cancelled);
    EXPECT_EQ(error.delivery, Delivery::not_sent);
    fill(pool, 3);
    EXPECT_EQ(database_.opened, 4);
    EXPECT_EQ(pool.statistics().closed.interrupted, 1U);
}

TEST_F(PoolTest, DoesNotCommitAfterAStopRequest) {
    auto pool = make_pool();
    std::stop_source stop;
    const auto work = [&](Transaction&) { stop.request_stop(); };
    const Error error = error_of([&] { pool.transaction(work, {.stop = stop.get_token()}); });
    EXPECT_EQ(error.kind, ErrorKind::cancelled);
    EXPECT_EQ(error.delivery, Delivery::not_sent);
    EXPECT_THAT(database_.commits, ElementsAre());
}

TEST_F(PoolTest, TheTimeoutOfACallEndsItsStatement) {
    auto pool = make_pool();
    fill(pool, 1);
    const auto work = [](Transaction& transaction) { transaction.hang(); };
    const Error error = error_of([&] { pool.transaction(work, {.timeout = 50ms}); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_EQ(error.delivery, Delivery::not_sent);
}

TEST_F(PoolTest, ATimeoutShowsTheStatistics) {
    auto pool = make_pool({.max_connections = 1});
    const auto lease = pool.acquire();
    const Error error = error_of([&] { pool.acquire({.timeout = 10ms}); });
    EXPECT_EQ(pool.statistics().in_use, 1U);
    EXPECT_THAT(error.message, HasSubstr(to_line(pool.statistics())));
}

TEST_F(PoolTest, ClosesIdleConnectionsWithoutACall) {
    auto idle = make_pool({.max_idle_time = 20ms});
    auto old = make_pool({.max_age = 20ms});
    fill(idle, 2);
    fill(old, 2);
    wait_until([&] { return database_.open == 0; });
    EXPECT_EQ(idle.statistics().closed.max_idle_time, 2U);
    EXPECT_EQ(old.statistics().closed.max_age, 2U);
}

TEST_F(PoolTest, ClosesAnOldConnectionOnlyWhenItIsReturned) {
    auto pool = make_pool({.max_age = 1ms});
    pool.transaction([](Transaction&) { std::this_thread::sleep_for(10ms); });
    EXPECT_EQ(database_.commits.size(), 1U);
    EXPECT_EQ(database_.open, 0);
}

}  // namespace
}  // namespace patroni::testing::pool
