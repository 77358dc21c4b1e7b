// A driver with the optional functions. tests/servers/one_host/test_pool.py has real responses.
#include "pool/pool_position.hpp"
#include "unit/pool/pool_fixture.hpp"

namespace patroni::testing::pool {
namespace {

TEST_F(PoolTest, SendsNothingOfItsOwnWithoutAPosition) {
    Pool pool(*monitor_, QueryDriver{{&database_}});
    pool.acquire();
    pool.acquire()->is_in_transaction = true;
    pool.transaction([](Transaction&) {});
    EXPECT_EQ(database_.begun, 1);
    EXPECT_EQ(pool.statistics().closed.unclean, 1U);
}

TEST_F(PoolTest, ChecksAnIdleConnectionAgainAfterAMillisecond) {
    Pool pool(*monitor_, QueryDriver{{&database_}});
    fill(pool, 1);
    const int server = pool.acquire()->server.number();
    ::shutdown(server, SHUT_RDWR);
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
    pool.acquire();
    EXPECT_EQ(pool.statistics().closed.broken, 1U);
}

TEST_F(PoolTest, ClosesAConnectionThatWasClearedWhileInUse) {
    Pool pool(*monitor_, QueryDriver{{&database_}});
    std::optional lease(pool.acquire());
    fill(pool, 2);
    {
        auto other = pool.acquire();
        other->server.close();
        other.report_error("");
    }
    wait_until([&] { return database_.open == 1; });
    lease.reset();
    EXPECT_EQ(database_.open, 0);
}

TEST_F(PoolTest, RepeatsAReadOnlyErrorOnlyIfTheServerIsInRecovery) {
    std::string is_in_recovery = "f";
    Pool pool(*monitor_, QueryDriver{{&database_}, [&](auto) { return is_in_recovery; }});
    int attempts = 0;
    const auto fail = [&](Transaction&) {
        ++attempts;
        throw SqlError("25006");
    };
    EXPECT_THROW(pool.transaction(fail), SqlError);
    EXPECT_EQ(attempts, 1);
    is_in_recovery = "t";
    EXPECT_THROW(pool.transaction(fail), SqlError);
    EXPECT_EQ(attempts, 4);
}

TEST_F(PoolTest, ConfirmsACommitWhosePositionCannotBeRead) {
    const auto respond = [](std::string_view statement) -> std::string {
        if (statement == k_query_after_commit) {
            throw SqlError("");
        }
        return "000000020000000000000003 0/3000100";
    };
    Pool pool(*monitor_, QueryDriver{{&database_}, respond});
    const auto [result, position] = pool.transaction_with_position([](Transaction&) { return 7; });
    EXPECT_EQ(result, 7);
    EXPECT_EQ(position,
              (CommitPosition{.timeline = 2, .lower = Lsn(0x3000100), .system_identifier = 7001}));
    EXPECT_EQ(database_.commits.size(), 1U);
}

TEST_F(PoolTest, ServesPlainReadsWhileAReadWithAPositionWaitsForThePrimary) {
    Pool replicas(*monitor_, QueryDriver{{&database_}},
                  {.selector = {.target = Selector::Target::replica},
                   .max_connections = 1,
                   .timeout = std::chrono::minutes(2)});
    fill(replicas, 1);
    sim_.kill("pg1");
    sim_.expire();
    wait_until([&] { return !monitor_->topology()->writable; });
    const std::jthread waiting([&](const std::stop_token& stop) {
        const auto read = [&] { replicas.acquire({.stop = stop, .after = {.timeline = 1}}); };
        EXPECT_EQ(error_of(read).kind, ErrorKind::cancelled);
    });
    wait_until([&] { return replicas.statistics().waiting == 1; });
    EXPECT_NO_THROW(replicas.acquire({.timeout = std::chrono::seconds(30)}));
}

TEST_F(PoolTest, ReadsFromAStandbyLeaderOnlyWhatItHasReplayed) {
    sim_.add_cluster({.scope = "robin",
                      .members = {"pg4"},
                      .standby_of = HostPort{"127.0.0.1", 1},
                      .system_identifier = k_own_identifier});
    Monitor monitor(Seeds::etcd3(sim_.etcd().text(), "robin").value());
    std::string replayed = "0/3000100";
    Pool pool(monitor, QueryDriver{{&database_}, [&](auto) { return replayed; }},
              {.selector = {.target = Selector::Target::replica}});
    const CommitPosition position{.timeline = 1, .upper = Lsn(0x3000200)};
    const auto read = [&](std::chrono::seconds timeout) {
        pool.acquire({.timeout = timeout, .after = position});
    };
    EXPECT_EQ(error_of([&] { read(std::chrono::seconds(1)); }).kind, ErrorKind::timeout);
    replayed = "0/3000200";
    EXPECT_NO_THROW(read(std::chrono::seconds(60)));
}

TEST_F(PoolTest, WaitsForALateHistoryWithinTheRequestBudget) {
    Monitor monitor{"http://" + sim_.api("pg1").text()};
    Pool pool(monitor, QueryDriver{{&database_}, [](auto) { return "000000020000000000000003"; }});
    fill(pool, 1);
    const auto requests = [&] {
        return sim_.traffic("pg1").requests + sim_.traffic("pg2").requests +
               sim_.traffic("pg3").requests;
    };
    const std::size_t before = requests();
    const auto start = std::chrono::steady_clock::now();
    const PoolCallOptions call{.timeout = std::chrono::seconds(5), .after = {.timeline = 1}};
    EXPECT_EQ(error_of([&] { pool.acquire(call); }).kind, ErrorKind::timeout);
    const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start;
    EXPECT_LE(static_cast<double>(requests() - before), 8 + 2 * elapsed.count());
}

class PoolAfterFailover : public PoolTest {
protected:
    /// Reads two writes of the old primary, from before and after the end of its timeline.
    void fail_over_and_read(Monitor& monitor) {
        Pool pool(monitor,
                  QueryDriver{{&database_}, [](auto) { return "000000020000000000000003"; }});
        wait_until([&] { return monitor.topology() && monitor.topology()->members.size() == 3; });
        sim_.kill("pg1");
        sim_.promote("pg2");
        wait_until([&] { return monitor.topology()->writable == "pg2"; });
        const auto read = [&](std::uint64_t lsn) {
            pool.acquire({.timeout = std::chrono::seconds(60),
                          .after = {.timeline = 1, .lower = Lsn(lsn), .upper = Lsn(lsn + 100)}});
        };
        EXPECT_NO_THROW(read(100));
        EXPECT_THROW(read(std::uint64_t{1} << 50U), DiscardedWrite);
    }
};

TEST_F(PoolAfterFailover, ReadsTheHistoryFromTheWatchedKeys) {
    fail_over_and_read(*monitor_);
}

TEST_F(PoolAfterFailover, ReadsTheHistoryWithoutTheOnlyMemberOfTheSource) {
    Monitor monitor{"http://" + sim_.api("pg1").text()};
    fail_over_and_read(monitor);
}

TEST_F(PoolTest, RefusesAPositionOfAnotherCluster) {
    const QueryDriver driver{{&database_}, [](auto) { return "000000020000000000000003"; }};
    for (const auto target : {Selector::Target::primary, Selector::Target::replica}) {
        Pool pool(*monitor_, driver, {.selector = {.target = target}});
        for (const std::int64_t timeline : {1, 2, 3}) {
            const CommitPosition foreign{.timeline = timeline, .system_identifier = 7002};
            const Error error = error_of([&] { pool.acquire({.after = foreign}); });
            EXPECT_EQ(error.kind, ErrorKind::conflict);
            EXPECT_THAT(error.message, HasSubstr("identifier is 7002, not 7001"));
            EXPECT_NO_THROW(pool.acquire({.after = {.timeline = 2, .system_identifier = 7001}}));
        }
        EXPECT_EQ(pool.statistics().in_use, 0U);
    }
}

TEST_F(PoolTest, RefusesAPositionThatItCannotHandle) {
    auto without_query = make_pool();
    EXPECT_EQ(error_of([&] { without_query.acquire({.after = {.timeline = 1}}); }).kind,
              ErrorKind::config);
    Pool replicas(*monitor_, QueryDriver{{&database_}},
                  {.selector = {.target = Selector::Target::replica}});
    EXPECT_EQ(error_of([&] { replicas.transaction_with_position([](Transaction&) {}); }).kind,
              ErrorKind::config);
}

}  // namespace
}  // namespace patroni::testing::pool
