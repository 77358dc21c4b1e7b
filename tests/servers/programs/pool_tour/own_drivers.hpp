#pragma once

// Drivers as users write them, with only the functions that PoolDriver requires.

#include <patroni/pool.hpp>

#include <libpq-fe.h>
#include <memory>
#include <optional>
#include <pqxx/pqxx>
#include <stdexcept>
#include <string>

namespace own {

struct SqlError : std::runtime_error {
    SqlError(const PGconn* connection, const char* state)
        : std::runtime_error(PQerrorMessage(connection)), sqlstate(state != nullptr ? state : "") {}
    std::string sqlstate;  // It is empty if the connection has failed.
};

class Transaction {
public:
    explicit Transaction(PGconn* connection) : connection_(connection) { execute("BEGIN"); }
    ~Transaction() {
        if (PQtransactionStatus(connection_) != PQTRANS_IDLE) {
            PQclear(PQexec(connection_, "ROLLBACK"));
        }
    }
    Transaction(const Transaction&) = delete;
    Transaction& operator=(const Transaction&) = delete;

    void execute(const std::string& statement) {
        const std::unique_ptr<PGresult, decltype(&PQclear)> result(
            PQexec(connection_, statement.c_str()), &PQclear);
        const ExecStatusType status = PQresultStatus(result.get());
        if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK) {
            const bool is_open = PQstatus(connection_) == CONNECTION_OK;
            throw SqlError(connection_,
                           is_open ? PQresultErrorField(result.get(), PG_DIAG_SQLSTATE) : nullptr);
        }
    }
    void commit() {
        // After an error, COMMIT would roll back and report success. Any other statement fails.
        execute(PQtransactionStatus(connection_) == PQTRANS_INERROR ? "SELECT" : "COMMIT");
    }
    std::string server() const {
        return std::string(PQhost(connection_)) + ":" + PQport(connection_);
    }

private:
    PGconn* connection_;
};

struct Libpq {
    using Connection = std::unique_ptr<PGconn, decltype(&PQfinish)>;

    Connection connect(const patroni::HostPort& server) const {
        // Without the TCP settings, a statement waits for up to two minutes after a network outage.
        const std::string text = "host=" + server.host + " port=" + std::to_string(server.port) +
                                 " connect_timeout=2 tcp_user_timeout=10000 keepalives_idle=5"
                                 " keepalives_interval=1 " +
                                 options;
        Connection connection(PQconnectdb(text.c_str()), &PQfinish);
        if (PQstatus(connection.get()) != CONNECTION_OK) {
            throw SqlError(connection.get(), nullptr);
        }
        return connection;
    }
    static int socket(const Connection& connection) { return PQsocket(connection.get()); }
    static Transaction begin(Connection& connection) { return Transaction(connection.get()); }
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        const auto* error = dynamic_cast<const SqlError*>(&exception);
        return error != nullptr ? std::optional(error->sqlstate) : std::nullopt;
    }

    std::string options;
};

#if PQXX_VERSION_MAJOR < 8
struct Libpqxx {
    // libpqxx 6 would reconnect on its own, even to a former primary.
    struct Connection : pqxx::connection {
        explicit Connection(const std::string& text) : pqxx::connection(text) {
#if PQXX_VERSION_MAJOR < 7
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
            inhibit_reactivation(true);
#endif
        }
    };
    struct Transaction {
        // If the program has caught an error, COMMIT would roll back and report success.
        void commit() {
            work.exec("SELECT");
            work.commit();
        }
        operator pqxx::work&() { return work; }

        pqxx::work work;
    };

    Connection connect(const patroni::HostPort& server) const {
        // Without the TCP settings, a statement waits for up to two minutes after a network outage.
        return Connection("host=" + server.host + " port=" + std::to_string(server.port) +
                          " connect_timeout=2 tcp_user_timeout=10000 keepalives_idle=5"
                          " keepalives_interval=1 " +
                          options);
    }
    static int socket(const Connection& connection) { return connection.sock(); }
    static Transaction begin(Connection& connection) { return {pqxx::work(connection)}; }
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        if (const auto* error = dynamic_cast<const pqxx::sql_error*>(&exception)) {
            return error->sqlstate();
        }
        // In libpqxx 6, these two have no SQLSTATE.
        if (dynamic_cast<const pqxx::statement_completion_unknown*>(&exception) != nullptr) {
            return "40003";
        }
        if (dynamic_cast<const pqxx::transaction_rollback*>(&exception) != nullptr) {
            return "40000";
        }
        if (dynamic_cast<const pqxx::broken_connection*>(&exception) != nullptr) {
            return "";
        }
        return std::nullopt;
    }

    std::string options;
};
#else
using Libpqxx = Libpq;
#endif

}  // namespace own
