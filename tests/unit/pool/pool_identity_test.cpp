#include "unit/pool/pool_fixture.hpp"

namespace patroni::testing::pool {
namespace {

class PoolIdentityTest : public PoolTest {
protected:
    /// Each new connection gets the next identifier, and then the last one.
    QueryDriver driver_with(std::vector<std::string> identifiers) {
        return {
            {&database_}, {}, [this, all = std::move(identifiers)](const FakeDriver::Connection&) {
                return all.at(std::min<std::size_t>(identified_++, all.size() - 1));
            }};
    }

    std::atomic<std::size_t> identified_ = 0;
};

TEST_F(PoolIdentityTest, ClosesANewConnectionToAnotherCluster) {
    for (const auto target : {Selector::Target::primary, Selector::Target::replica}) {
        identified_ = 0;
        Pool pool(*monitor_, driver_with({k_own_identifier, "8002", k_own_identifier}),
                  {.selector = {.target = target}});
        fill(pool, 2);
        EXPECT_EQ(identified_, 3U);
        EXPECT_GE(pool.statistics().closed.stale, 1U);
    }
}

TEST_F(PoolIdentityTest, GivesNoWorkToAServerThatNeverHadTheIdentifier) {
    Pool pool(*monitor_, driver_with({"8002", "8002", k_own_identifier}));
    pool.acquire();
    EXPECT_EQ(identified_, 3U);
}

TEST_F(PoolIdentityTest, AcceptsALocalServerBehindASimulatedCluster) {
    sim_.add_cluster({.scope = "robin", .members = {"r1"}});
    Monitor monitor(Seeds::etcd3(sim_.etcd().text(), "robin").value());
    Pool pool(monitor, driver_with({"8002"}));
    pool.acquire();
    EXPECT_EQ(identified_, 1U);
}

TEST_F(PoolIdentityTest, UsesAServerThatRefusesTheQuery) {
    Pool pool(*monitor_,
              QueryDriver{{&database_}, {}, [](auto&) -> std::string { throw SqlError("42883"); }});
    pool.acquire();
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolIdentityTest, EndsWhileAServerDoesNotRespondToTheQuery) {
    std::stop_source stop;
    const auto hang = [&](FakeDriver::Connection& connection) {
        stop.request_stop();
        Transaction(connection).hang();
        return std::string();
    };
    {
        Pool pool(*monitor_, QueryDriver{{&database_}, {}, hang},
                  {.timeout = std::chrono::hours(1)});
        EXPECT_EQ(error_of([&] { pool.acquire({.stop = stop.get_token()}); }).kind,
                  ErrorKind::cancelled);
    }
    EXPECT_EQ(database_.open, 0);
}

TEST_F(PoolIdentityTest, QueriesTheRestApiAfterAnIdleConnectionOfAPlainDriverWasDropped) {
    auto pool = make_pool();
    const int server = pool.acquire()->server.number();
    const std::size_t requests = sim_.traffic("pg1").requests;
    ::shutdown(server, SHUT_RDWR);
    pool.acquire();
    wait_until([&] { return sim_.traffic("pg1").requests > requests; });
    EXPECT_EQ(pool.statistics().closed.broken, 1U);
}

}  // namespace
}  // namespace patroni::testing::pool
