#include "unit/pool/pool_fixture.hpp"

#include <latch>

namespace patroni::testing::pool {
namespace {

TEST_F(PoolTest, ReusesAConnectionAndFollowsThePrimary) {
    auto pool = make_pool();
    EXPECT_EQ(*pool.transaction([](Transaction&) { return std::make_unique<int>(7); }), 7);
    pool.transaction([](Transaction&) {});
    EXPECT_EQ(database_.opened, 1);
    sim_.promote("pg2");
    monitor_->select({.names = {"pg2"}});
    pool.transaction([](Transaction&) {});
    EXPECT_THAT(database_.commits,
                ElementsAre(address_of("pg1"), address_of("pg1"), address_of("pg2")));
    EXPECT_EQ(database_.open, 1);
}

TEST_F(PoolTest, EndsAStatementOnAFormerPrimaryAndRepeatsItsTransaction) {
    auto pool = make_pool();
    int attempts = 0;
    pool.transaction([&](Transaction& transaction) {
        if (++attempts == 1) {
            sim_.promote("pg2");
            transaction.hang();
        }
    });
    EXPECT_THAT(database_.commits, ElementsAre(address_of("pg2")));
}

TEST_F(PoolTest, KeepsItsClusterWhenAnotherOneAppears) {
    Monitor all(Seeds::etcd3(sim_.etcd().text()).value());
    Pool pool(all, FakeDriver{&database_});
    const HostPort primary = pool.acquire().endpoint();
    sim_.add_cluster({.scope = "robin", .members = {"r1"}});
    all.select({.scope = "robin"});
    EXPECT_EQ(pool.acquire().endpoint(), primary);
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolTest, NeverRepeatsACommitWithAnUnknownResult) {
    auto pool = make_pool();
    for (const char* sqlstate : {"", "08006", "57P01", "40003", "53100", "58030", "XX000"}) {
        database_.commit_errors = {sqlstate};
        int attempts = 0;
        const Error error = error_of([&] { pool.transaction([&](Transaction&) { ++attempts; }); });
        EXPECT_EQ(error.delivery, Delivery::may_have_been_sent) << sqlstate;
        EXPECT_EQ(attempts, 1) << sqlstate;
    }
}

TEST_F(PoolTest, PassesOnOtherErrorsAndKeepsTheConnection) {
    auto pool = make_pool();
    EXPECT_THROW(pool.transaction([](Transaction&) { throw SqlError("23505"); }), SqlError);
    EXPECT_THROW(pool.transaction([](Transaction&) { throw std::bad_cast(); }), std::bad_cast);
    database_.commit_errors = {"23503"};
    EXPECT_THROW(pool.transaction([](Transaction&) {}), SqlError);
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolTest, RepeatsAConflictAndPassesOnTheLastOne) {
    auto pool = make_pool();
    for (const char* sqlstate : {"40001", "40P01"}) {
        int attempts = 0;
        const auto fail = [&](Transaction&) {
            ++attempts;
            throw SqlError(sqlstate);
        };
        EXPECT_THROW(pool.transaction(fail), SqlError);
        EXPECT_EQ(attempts, 3);
    }
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolTest, NeverRepeatsAFunctionThatMayHaveCommitted) {
    auto pool = make_pool();
    const std::vector<std::function<void(Transaction&)>> endings{
        [](Transaction& transaction) { transaction.lose(""); },
        [](Transaction&) { throw SqlError("40001"); }, [](Transaction&) { throw std::bad_cast(); }};
    for (const auto& ending : endings) {
        int attempts = 0;
        const auto work = [&](Transaction& transaction) {
            ++attempts;
            transaction.has_own_commit = true;
            ending(transaction);
        };
        EXPECT_EQ(error_of([&] { pool.transaction(work); }).delivery, Delivery::may_have_been_sent);
        EXPECT_EQ(attempts, 1);
    }
}

TEST_F(PoolTest, DoesNotRepeatAFunctionThatHasCommittedAnotherTransaction) {
    auto pool = make_pool();
    auto other = make_pool();
    for (auto* inner : {&pool, &other}) {
        database_.commits.clear();
        const auto work = [&](Transaction& transaction) {
            inner->transaction([](Transaction&) {});
            transaction.lose("");
        };
        EXPECT_EQ(error_of([&] { pool.transaction(work); }).delivery, Delivery::may_have_been_sent);
        EXPECT_EQ(database_.commits.size(), 1U);
    }
}

TEST_F(PoolTest, RepeatsAFunctionThatHasOnlyReadInAnotherTransaction) {
    auto pool = make_pool();
    auto replicas = make_pool({.selector = {.target = Selector::Target::replica}});
    database_.commit_errors = {"40001"};
    int attempts = 0;
    pool.transaction([&](Transaction&) {
        if (++attempts == 2) {  // The rejected commit of the first attempt does not count either.
            replicas.transaction([](Transaction&) {});
            throw SqlError("40001");
        }
    });
    EXPECT_EQ(attempts, 3);
}

TEST_F(PoolTest, LimitsTheAttemptsOfATransaction) {
    auto pool = make_pool();
    int attempts = 0;
    const auto fail = [&](Transaction& transaction) {
        ++attempts;
        transaction.lose("");
    };
    EXPECT_EQ(error_of([&] { pool.transaction(fail); }).delivery, Delivery::not_sent);
    EXPECT_EQ(attempts, 3);
}

TEST_F(PoolTest, TakesAReleasedConnectionWhileTheServerRefusesNewOnes) {
    auto pool = make_pool();
    std::optional lease(pool.acquire());
    database_.connect_errors.assign(1000, "");
    auto waiting = std::async(std::launch::async, [&] { return pool.acquire().endpoint(); });
    database_.thrown.wait(0);
    lease.reset();
    EXPECT_EQ(waiting.get(), address_of("pg1"));
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolTest, LeavesAMemberThatNoLongerMatches) {
    auto pool = make_pool({.selector = {.target = Selector::Target::replica}});
    const HostPort first = pool.acquire().endpoint();
    const std::string promoted = first == address_of("pg2") ? "pg2" : "pg3";
    sim_.promote(promoted);
    monitor_->select({.names = {promoted}});
    wait_until([&] { return pool.acquire().endpoint() != first; });
}

TEST_F(PoolTest, SkipsAFullReplicaButHidesNoOtherError) {
    auto pool = make_pool({.selector = {.target = Selector::Target::replica}});
    const auto sqlstate_of_login = [&]() -> std::string {
        try {
            pool.acquire();
            return "";
        } catch (const SqlError& error) {
            return error.what();
        }
    };
    database_.connect_errors = {"53300", "28P01"};
    EXPECT_EQ(sqlstate_of_login(), "28P01");
    database_.connect_errors.assign(100, "53300");
    EXPECT_EQ(sqlstate_of_login(), "53300");
    database_.connect_errors = {"53300"};
    EXPECT_EQ(sqlstate_of_login(), "");
}

TEST_F(PoolTest, AFullPrimaryStaysWritable) {
    auto reads = make_pool({.selector = {.target = Selector::Target::any, .names = {"pg1"}}});
    auto writes = make_pool();
    database_.connect_errors.assign(3, "53300");
    EXPECT_THROW(reads.acquire(), SqlError);
    EXPECT_THROW(writes.acquire(), SqlError);
    EXPECT_EQ(monitor_->select({}, std::chrono::milliseconds(0)).member.name, "pg1");
}

TEST_F(PoolTest, ReplacesAnIdleConnectionThatTheServerHasClosed) {
    auto pool = make_pool();
    pool.acquire()->server.close();
    EXPECT_GE(pool.acquire()->server.number(), 0);
    EXPECT_EQ(database_.open, 1);
}

TEST_F(PoolTest, ClosesTheConnectionOfALeaseAfterAnErrorOrAnException) {
    auto pool = make_pool();
    pool.acquire().report_error("57P05");
    EXPECT_EQ(database_.open, 0);
    try {
        const auto lease = pool.acquire();
        throw std::bad_cast();
    } catch (const std::bad_cast&) {
        EXPECT_EQ(database_.open, 0);
    }
}

TEST_F(PoolTest, ConnectsAgainUnlessTheLoginIsWrong) {
    auto pool = make_pool({.max_connections = 1});
    database_.connect_errors = {"28P01"};
    EXPECT_THROW(pool.acquire(), SqlError);
    database_.connect_errors = {"", "57P03"};
    EXPECT_EQ(pool.acquire().endpoint(), address_of("pg1"));
}

TEST_F(PoolTest, NamesTheLastErrorIfItCannotConnect) {
    monitor_->select();
    auto pool = make_pool({.timeout = std::chrono::milliseconds(200)});
    database_.connect_errors.assign(100, "08006");
    const Error error = error_of([&] { pool.acquire(); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_EQ(error.delivery, Delivery::not_sent);
    EXPECT_EQ(error.server_text, "08006");
}

TEST_F(PoolTest, SharesALimitedNumberOfConnections) {
    auto pool = make_pool({.max_connections = 2});
    std::vector<std::future<void>> threads;
    for (int thread = 0; thread < 8; ++thread) {
        threads.push_back(std::async(std::launch::async, [&] {
            for (int i = 0; i < 50; ++i) {
                pool.transaction([](Transaction&) { std::this_thread::yield(); });
            }
        }));
    }
    threads.clear();
    EXPECT_EQ(database_.commits.size(), 400U);
    EXPECT_LE(database_.opened, 2);
}

TEST_F(PoolTest, NamesItsLimitIfNoConnectionIsFree) {
    monitor_->select();
    auto pool = make_pool({.max_connections = 1, .timeout = std::chrono::milliseconds(20)});
    const auto lease = pool.acquire();
    EXPECT_THAT(error_of([&] { pool.acquire(); }).message, HasSubstr("max_connections"));
    EXPECT_EQ(error_of([&] { make_pool({.max_connections = 0}); }).kind, ErrorKind::config);
}

TEST_F(PoolTest, AQueuedCallNamesTheOutageInsteadOfTheLimit) {
    monitor_->select();
    auto pool = make_pool({.max_connections = 1, .timeout = std::chrono::hours(1)});
    sim_.kill("pg1");
    sim_.expire();
    wait_until([&] { return !monitor_->topology()->writable; });
    auto first = std::async(std::launch::async, [&] { error_of([&] { pool.acquire(); }); });
    wait_until([&] { return pool.statistics().waiting == 1; });
    const Error error = error_of([&] { pool.acquire({.timeout = std::chrono::milliseconds(10)}); });
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_THAT(error.message, HasSubstr("no writable primary in batman"));
    pool.close();
    first.get();
}

TEST_F(PoolTest, AQueuedCallNamesAHungLoginInsteadOfTheLimit) {
    std::latch is_connecting(1);
    std::latch may_connect(1);
    database_.on_connect = [&] {
        is_connecting.count_down();
        may_connect.wait();
    };
    auto pool = make_pool({.max_connections = 1, .timeout = std::chrono::hours(1)});
    auto first = std::async(std::launch::async, [&] { pool.acquire(); });
    is_connecting.wait();
    const Error error = error_of([&] { pool.acquire({.timeout = std::chrono::milliseconds(10)}); });
    EXPECT_THAT(error.message, HasSubstr("no open connection"));
    may_connect.count_down();
    first.get();
}

TEST_F(PoolTest, ASlowLogLosesNoticesInsteadOfFillingTheMemory) {
    constexpr int k_sent = 30'000;
    std::latch is_sent(1);
    std::atomic<int> logged = 0;
    std::atomic<int> lost = 0;
    const auto write = [&](const LogEvent& event) {
        if (event.message.ends_with("low stock")) {
            is_sent.wait();
            ++logged;
        } else if (event.message.find("notices") != std::string::npos) {
            lost += std::stoi(event.message);
        }
    };
    Monitor monitor(Seeds::etcd3(sim_.etcd().text(), "batman").value(),
                    {.log = {LogLevel::warning, write}});
    const void* key = nullptr;
    database_.on_connect = [&] { key = detail::notice_key_of_new_connection(); };
    Pool pool(monitor, FakeDriver{&database_}, {.timeout = std::chrono::hours(1)});
    const auto lease = pool.acquire();
    for (int i = 0; i < k_sent; ++i) {
        detail::log_notice(key, "WARNING", "01000", "low stock", "exec_stmt_raise");
    }
    is_sent.count_down();
    wait_until([&] { return logged + lost == k_sent; });
    EXPECT_GT(logged, 0);
    EXPECT_GT(lost, k_sent / 2);
}

TEST_F(PoolTest, ACommitThatHasStoppedWaitingForItsStandbyIsUnknown) {
    const void* key = nullptr;
    database_.on_connect = [&] { key = detail::notice_key_of_new_connection(); };
    auto pool = make_pool({.max_connections = 1});
    const auto warn_in = [&](const char* routine) {
        pool.transaction(
            [&](Transaction&) { detail::log_notice(key, "WARNING", "01000", "", routine); });
    };
    EXPECT_EQ(error_of([&] { warn_in("SyncRepWaitForLSN"); }).delivery,
              Delivery::may_have_been_sent);
    EXPECT_NO_THROW(warn_in("exec_stmt_raise"));
}

TEST_F(PoolTest, CloseEndsEachKindOfWait) {
    auto full = make_pool({.max_connections = 1});
    auto without_member = make_pool({.selector = {.names = {"pg9"}}});
    std::optional lease(full.acquire());
    for (auto* pool : {&full, &without_member}) {
        auto waiting =
            std::async(std::launch::async, [&] { return error_of([&] { pool->acquire(); }); });
        pool->close();
        EXPECT_EQ(waiting.get().kind, ErrorKind::cancelled);
    }
    EXPECT_EQ(database_.open, 1);
    lease.reset();
    EXPECT_EQ(database_.open, 0);
}

}  // namespace
}  // namespace patroni::testing::pool
