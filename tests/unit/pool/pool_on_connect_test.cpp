// tests/servers/one_host/test_pool.py runs the hook with both real drivers.
#include "unit/pool/pool_fixture.hpp"

#include <stop_token>

namespace patroni::testing::pool {
namespace {

using PoolOnConnectTest = PoolTest;

template <class Lease>
concept LendsItsConnection = requires(Lease&& lease) { *std::forward<Lease>(lease); };
static_assert(LendsItsConnection<Pool<FakeDriver>::Lease&>);
static_assert(!LendsItsConnection<Pool<FakeDriver>::Lease>);

TEST_F(PoolOnConnectTest, IsCommittedOnceForEachNewConnection) {
    std::atomic<int> calls = 0;
    Pool pool(*monitor_, FakeDriver{&database_}, {}, [&](auto&) { ++calls; });
    fill(pool, 2);
    fill(pool, 2);
    EXPECT_EQ(calls, 2);
    EXPECT_EQ(database_.commits.size(), 2U);
}

TEST_F(PoolOnConnectTest, ItsExceptionCostsNeitherASlotNorThePrimary) {
    std::function<void()> fail;
    Pool pool(*monitor_, QueryDriver{{&database_}}, {.max_connections = 2},
              [&](Transaction&) { fail(); });
    fail = [] {};
    const auto earlier = pool.acquire();
    for (const char* sqlstate : {"42704", "57P01", "08006", "53300", ""}) {
        fail = [sqlstate] { throw SqlError(sqlstate); };
        EXPECT_THROW(pool.transaction([](Transaction&) { ADD_FAILURE(); }), SqlError) << sqlstate;
    }
    fail = [] { throw std::logic_error("of the program"); };
    EXPECT_THROW(pool.acquire(), std::logic_error);
    fail = [] { throw 7; };  // NOLINT(hicpp-exception-baseclass, bugprone-std-exception-baseclass)
    EXPECT_THROW(pool.acquire(), int);

    EXPECT_EQ(database_.open, 1);
    EXPECT_EQ(pool.statistics().in_use, 1U);
    EXPECT_EQ(pool.statistics().closed.unclean, 7U);
    EXPECT_TRUE(monitor_->topology()->find("pg1")->writable);
    fail = [] {};
    pool.acquire();
    EXPECT_EQ(pool.statistics().closed.stale, 0U);
}

TEST_F(PoolOnConnectTest, ALostConnectionIsReplaced) {
    std::atomic<int> calls = 0;
    Pool pool(*monitor_, QueryDriver{{&database_}}, {}, [&](Transaction& transaction) {
        if (++calls == 1) {
            transaction.lose("57P01");
        }
    });
    pool.acquire();
    EXPECT_EQ(calls, 2);
    EXPECT_EQ(database_.open, 1);
}

TEST_F(PoolOnConnectTest, NeverRunsOnAServerOfAnotherCluster) {
    std::atomic<int> calls = 0;
    const auto identify = [&](auto&) { return database_.opened == 1 ? "8002" : k_own_identifier; };
    Pool pool(*monitor_, QueryDriver{{&database_}, {}, identify}, {}, [&](auto&) { ++calls; });
    pool.acquire();
    EXPECT_EQ(database_.opened, 2);
    EXPECT_EQ(calls, 1);
}

TEST_F(PoolOnConnectTest, AHungStatementEndsWithTheTimeout) {
    Pool pool(*monitor_, FakeDriver{&database_}, {.timeout = std::chrono::seconds(5)},
              [](Transaction& transaction) { transaction.hang(); });
    const Error error = error_of([&] { pool.acquire(); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_THAT(error.message, HasSubstr("on_connect did not end in time"));
    EXPECT_EQ(database_.open, 0);
    EXPECT_TRUE(monitor_->topology()->find("pg1")->writable);
}

TEST_F(PoolOnConnectTest, AHungStatementEndsWithThePool) {
    std::stop_source stop;
    {
        Pool pool(*monitor_, FakeDriver{&database_}, {.timeout = std::chrono::hours(1)},
                  [&](Transaction& transaction) {
                      stop.request_stop();
                      transaction.hang();
                  });
        EXPECT_EQ(error_of([&] { pool.acquire({.stop = stop.get_token()}); }).kind,
                  ErrorKind::cancelled);
    }
    EXPECT_EQ(database_.open, 0);
}

}  // namespace
}  // namespace patroni::testing::pool
