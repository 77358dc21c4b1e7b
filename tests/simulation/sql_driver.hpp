#pragma once

#include "base/descriptor.hpp"
#include "simulation/servers.hpp"
#include "simulation/virtual_threads.hpp"

#include <patroni/types/pool_driver.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::many_clients {

/// The true place of a commit, which no client knows.
struct CommitRecord {
    std::int64_t timeline = 0;
    std::uint64_t end = 0;
};

/// True if the member's data includes the commit.
bool has_commit(const ClusterState& cluster, const MemberState& member, const CommitRecord& commit);

/// A driver for a Pool, with sessions on the simulated members. Its calls block a thread of
/// VirtualThreads. It knows only the statements that the pool sends.
class SqlDriver {
public:
    /// The server's end of a connection.
    struct Session {
        Descriptor socket;
        std::string member;
        WallTime server_started_at;
    };

    struct Connection {
        /// The pool checks this socket, and shuts it down. No data passes it.
        Descriptor socket;
        std::shared_ptr<Session> session;
        bool is_closed = false;
    };

    class Transaction {
    public:
        Transaction(const SqlDriver& driver, Connection& connection)
            : driver_(driver), connection_(connection) {}

        /// `commit` sets `record`.
        void write(CommitRecord& record);
        void commit();

    private:
        const SqlDriver& driver_;
        Connection& connection_;
        CommitRecord* record_ = nullptr;
    };

    SqlDriver(VirtualThreads& threads, const Servers& servers, Duration latency)
        : threads_(threads), servers_(servers), round_trip_(2 * latency) {}

    Connection connect(const HostPort& endpoint) const;
    static int socket(const Connection& connection) { return connection.socket.number(); }
    Transaction begin(Connection& connection) const { return {*this, connection}; }
    static std::optional<std::string> sqlstate(const std::exception& exception);
    static PoolSessionState state(const Connection& connection) {
        return connection.is_closed ? PoolSessionState::closed : PoolSessionState::idle;
    }
    std::string query_value(Connection& connection, const char* statement) const;

    /// Takes the time of one statement, and returns its server. Throws if the session has ended.
    const MemberState& execute(Connection& connection) const;
    /// Closes the sessions of servers that have stopped. A dead host sends nothing.
    void on_servers_changed() const;

private:
    using Sessions = std::vector<std::weak_ptr<Session>>;

    const MemberState& primary_of(Connection& connection) const;

    VirtualThreads& threads_;
    const Servers& servers_;
    Duration round_trip_;
    /// Each Pool has a copy of the driver.
    std::shared_ptr<Sessions> sessions_ = std::make_shared<Sessions>();
};

}  // namespace patroni::many_clients
