#pragma once

#include "base/descriptor.hpp"

#include <patroni/pool.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <array>
#include <deque>
#include <future>
#include <mutex>
#include <sys/socket.h>
#include <thread>

namespace patroni::testing::pool {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr const char* k_own_identifier = "7001";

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
    std::atomic<int> begun = 0;
    std::atomic<int> opened = 0;
    std::atomic<int> open = 0;
    /// Runs at the start of each attempt to connect.
    std::function<void()> on_connect = [] {};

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
        bool is_in_transaction = false;
    };
    struct Transaction {
        explicit Transaction(Connection& connection_in) : connection(connection_in) {
            ++connection.database.begun;
            connection.is_in_transaction = true;
        }
        Transaction(Transaction&&) = delete;
        ~Transaction() { connection.is_in_transaction = false; }

        /// The server ends the session with this error.
        void lose(const char* sqlstate) const {
            connection.server.close();
            throw SqlError(sqlstate);
        }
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
        bool may_have_committed() const { return has_own_commit; }

        Connection& connection;
        bool has_own_commit = false;
    };

    Connection connect(const HostPort& endpoint) const {
        database->on_connect();
        database->throw_next(database->connect_errors);
        return {*database, endpoint};
    }
    static int socket(const Connection& connection) { return connection.client.number(); }
    static Transaction begin(Connection& connection) { return Transaction(connection); }
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        if (dynamic_cast<const SqlError*>(&exception) == nullptr) {
            return std::nullopt;
        }
        return exception.what();
    }

    Database* database;
};

struct QueryDriver : FakeDriver {
    static PoolSessionState state(const Connection& connection) {
        if (connection.server.number() < 0) {
            return PoolSessionState::closed;
        }
        return connection.is_in_transaction ? PoolSessionState::busy : PoolSessionState::idle;
    }
    std::string query_value(Connection& connection, const char* statement) const {
        if (std::string_view(statement).ends_with("pg_control_system()")) {
            return identify(connection);
        }
        return respond(statement);
    }

    std::function<std::string(std::string_view)> respond = {};
    std::function<std::string(Connection&)> identify = [](Connection&) { return k_own_identifier; };
};

using Transaction = FakeDriver::Transaction;

class PoolTest : public ::testing::Test {
protected:
    PoolTest() {
        sim_.add_cluster({.system_identifier = k_own_identifier});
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

    /// Has no limit, so that the speed of the machine does not matter.
    static void wait_until(const std::function<bool()>& condition) {
        while (!condition()) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        }
    }
    /// Leaves this many idle connections in the pool.
    template <class Driver>
    static void fill(Pool<Driver>& pool, int count) {
        std::vector<typename Pool<Driver>::Lease> leases;
        for (int i = 0; i < count; ++i) {
            leases.push_back(pool.acquire());
        }
    }

    Simulator sim_;
    std::optional<Monitor> monitor_;
    Database database_;
};

}  // namespace patroni::testing::pool
