// What a pool concludes from an error, with a driver that has only the required functions.
#include "unit/pool/pool_fixture.hpp"
#include "virtual_clock/real_time.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <linux/filter.h>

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
    for (const char* sqlstate :
         {"", "08P01", "08001", "08006", "57P01", "57P03", "40003", "25006"}) {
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

/// Its connections use TCP, and their servers read nothing.
struct TcpDriver : FakeDriver {
    struct Connection : FakeDriver::Connection {
        Connection(Database& database_in, const HostPort& endpoint_in)
            : FakeDriver::Connection(database_in, endpoint_in) {
            using boost::asio::ip::tcp;
            boost::asio::io_context context;
            tcp::acceptor acceptor(context, {boost::asio::ip::address_v4::loopback(), 0});
            tcp::socket connecting(context);
            connecting.connect(acceptor.local_endpoint());
            client = Descriptor(connecting.release());
            server = Descriptor(acceptor.accept().release());
        }

        void fill_buffers() const {
            const std::string data(1U << 20U, 'x');
            while (::send(client.number(), data.data(), data.size(), MSG_DONTWAIT) > 0) {
            }
        }
    };

    // NOLINTNEXTLINE(bugprone-derived-method-shadowing-base-method): drivers are not virtual.
    Connection connect(const HostPort& endpoint) const { return {*database, endpoint}; }
};

TEST_F(PoolTest, EndsAConnectionWithoutALinkButNotOneWhoseServerReadsNothing) {
    const RealTime real_time;  // The kernel ends the connection.
    Pool pool(*monitor_, TcpDriver{{&database_}});
    const auto waiting = pool.acquire();
    const auto cut = pool.acquire();
    sock_filter drop_all{.code = BPF_RET | BPF_K, .jt = 0, .jf = 0, .k = 0};
    const sock_fprog filter{.len = 1, .filter = &drop_all};
    const int receiver = cut->server.number();
    if (::setsockopt(receiver, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) != 0) {
        ASSERT_EQ(errno, EPERM);
        GTEST_SKIP() << "only root can filter a TCP socket with this kernel";
    }
    waiting->fill_buffers();
    cut->fill_buffers();

    char byte = 0;
    EXPECT_EQ(::recv(cut->client.number(), &byte, 1, 0), 0);
    EXPECT_EQ(pool.statistics().in_use, 2U);  // It waits until both were checked.
    EXPECT_EQ(::recv(waiting->client.number(), &byte, 1, MSG_DONTWAIT), -1);
    EXPECT_EQ(errno, EAGAIN);
}

}  // namespace
}  // namespace patroni::testing::pool
