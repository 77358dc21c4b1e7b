#include "base/descriptor.hpp"

#include <patroni/pool.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <array>
#include <deque>
#include <future>
#include <mutex>
#include <sys/socket.h>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

struct SqlError : std::runtime_error {
    explicit SqlError(const std::string& sqlstate) : std::runtime_error(sqlstate) {}
};

/// What the connections of a FakeDriver have done, and their next errors.
struct Database {
    std::mutex mutex;
    std::deque<std::string> connect_errors;
    std::deque<std::string> commit_errors;
    std::vector<HostPort> commits;
    std::atomic<int> thrown = 0;
    std::atomic<int> opened = 0;
    std::atomic<int> open = 0;

    void throw_next(std::deque<std::string>& errors) {
        const std::lock_guard lock(mutex);
        if (!errors.empty()) {
            const std::string sqlstate = errors.front();
            errors.pop_front();
            ++thrown;
            thrown.notify_all();
            throw SqlError(sqlstate);
        }
    }
};

struct FakeDriver {
    /// It cannot be moved, like that of libpqxx 6.
    struct Connection {
        Connection(Database& database_in, HostPort endpoint_in)
            : database(database_in), endpoint(std::move(endpoint_in)) {
            std::array<int, 2> ends{};
            EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
            client = Descriptor(ends[0]);
            server = Descriptor(ends[1]);
            ++database.opened;
            ++database.open;
        }
        Connection(Connection&&) = delete;
        ~Connection() { --database.open; }

        Database& database;
        HostPort endpoint;
        Descriptor client;
        Descriptor server;
    };
    struct Transaction {
        /// A statement to which the server never responds.
        void hang() const {
            char byte = 0;
            EXPECT_EQ(::recv(connection.client.number(), &byte, 1, 0), 0);
            throw SqlError("");
        }
        void commit() const {
            connection.database.throw_next(connection.database.commit_errors);
            const std::lock_guard lock(connection.database.mutex);
            connection.database.commits.push_back(connection.endpoint);
        }
        Connection& connection;
    };

    Connection connect(const HostPort& endpoint) const {
        database->throw_next(database->connect_errors);
        return {*database, endpoint};
    }
    static int socket(const Connection& connection) { return connection.client.number(); }
    static Transaction begin(Connection& connection) { return {connection}; }
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        if (dynamic_cast<const SqlError*>(&exception) == nullptr) {
            return std::nullopt;
        }
        return exception.what();
    }

    Database* database;
};

using Transaction = FakeDriver::Transaction;

class PoolTest : public ::testing::Test {
protected:
    PoolTest() {
        sim_.add_cluster({});
        monitor_.emplace(Seeds::etcd3(sim_.etcd().text(), "batman").value());
    }

    Pool<FakeDriver> make_pool(PoolOptions options = {}) {
        return {*monitor_, FakeDriver{&database_}, std::move(options)};
    }
    HostPort address_of(const std::string& member) {
        return *monitor_->topology()->find(member)->postgres;
    }
    static Error error_of(const std::function<void()>& call) {
        try {
            call();
        } catch (const Failure& failure) {
            return failure.error();
        }
        ADD_FAILURE() << "it has not failed";
        return {};
    }

    Simulator sim_;
    std::optional<Monitor> monitor_;
    Database database_;
};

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
    database_.commit_errors = {"40001"};
    EXPECT_THROW(pool.transaction([](Transaction&) {}), SqlError);
    EXPECT_EQ(database_.opened, 1);
}

TEST_F(PoolTest, LimitsTheAttemptsOfATransaction) {
    auto pool = make_pool();
    int attempts = 0;
    const auto fail_with = [&](const char* sqlstate) {
        pool.transaction([&](Transaction&) {
            ++attempts;
            throw SqlError(sqlstate);
        });
    };
    EXPECT_EQ(error_of([&] { fail_with(""); }).delivery, Delivery::not_sent);
    EXPECT_EQ(attempts, 3);
    EXPECT_THROW(fail_with("25006"), SqlError) << "the transaction itself may be read-only";
    EXPECT_EQ(attempts, 6);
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
    EXPECT_NE(pool.acquire().endpoint(), first);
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
}  // namespace patroni::testing
