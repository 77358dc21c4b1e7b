#pragma once

/// @file
/// The driver of a Pool for libpq. Link your program with libpq.

#include <patroni/detail/libpq.hpp>
#include <patroni/drivers/libpq_parameters.hpp>
#include <patroni/pool.hpp>

#include <exception>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The PoolDriver for libpq:
///
///     patroni::Pool pool{monitor, patroni::Libpq{"dbname=app user=app"}};
///     pool.transaction([](patroni::Libpq::Transaction& transaction) {
///         transaction.execute("insert into orders values ($1, $2)", {7, "figs"});
///     });
///
/// Its exception is LibpqError. It refuses to commit after an ignored SQL error, or during an
/// unfinished COPY. PostgreSQL logs a rejected login twice, because libpq shows the SQLSTATE only
/// for a second attempt.
///
/// Notices go to the log of the Monitor, and to a notice processor that you have set. Your own
/// notice receiver replaces both. libpq prints those during a login to standard error.
struct Libpq {
    using Connection = libpq_detail::Connection;  ///< A `std::unique_ptr` to a `PGconn`.
    using Rows = libpq_detail::Rows;              ///< A `std::unique_ptr` to a `PGresult`.

    /// A transaction that is rolled back unless `commit` succeeds.
    class Transaction {
    public:
        /// Sends BEGIN.
        explicit Transaction(PGconn* connection) : connection_(connection) {
            libpq_detail::checked(connection_, PQexec(connection_, "BEGIN"));
        }
        ~Transaction() {
            // ROLLBACK would wait for an unfinished statement. The pool closes that connection.
            const PGTransactionStatusType status = PQtransactionStatus(connection_);
            if (status == PQTRANS_INTRANS || status == PQTRANS_INERROR) {
                PQclear(PQexec(connection_, "ROLLBACK"));
            }
        }
        Transaction(const Transaction&) = delete;
        Transaction& operator=(const Transaction&) = delete;

        /// Runs one or more statements, and returns the result of the last one.
        Rows execute(const std::string& statement) {
            before(statement);
            return libpq_detail::checked(connection_, PQexec(connection_, statement.c_str()));
        }
        /// Runs one statement with values for `$1`, `$2` and so on; see LibpqParameter. Throws
        /// LibpqError (22021) for a string with a zero byte, which no text of PostgreSQL can hold.
        Rows execute(const std::string& statement, const LibpqParameters& parameters) {
            before(statement);
            std::vector<const char*> texts;
            for (const LibpqParameter& parameter : parameters.values()) {
                const std::optional<std::string>& text = parameter.text();
                if (text && text->find('\0') != std::string::npos) {  // libpq would cut it there.
                    throw LibpqError("parameter $" + std::to_string(texts.size() + 1) +
                                         " contains a zero byte. Send binary data as bytea in hex",
                                     "22021");
                }
                texts.push_back(text ? text->c_str() : nullptr);
            }
            const int count = static_cast<int>(texts.size());
            return libpq_detail::checked(
                connection_, PQexecParams(connection_, statement.c_str(), count, nullptr,
                                          texts.data(), nullptr, nullptr, 0));
        }
        /// The pool calls this. Do not call it yourself.
        void commit() {
            if (has_sent_commit_) {
                libpq_detail::throw_already_ended();
            }
            libpq_detail::check_before_commit(connection_);
            execute("COMMIT");
        }
        /// See PoolTransactionWithOwnCommit.
        bool may_have_committed() const noexcept {
            return has_sent_commit_ || PQtransactionStatus(connection_) == PQTRANS_IDLE;
        }
        /// For other functions of libpq. The pool repeats a transaction only after a LibpqError.
        PGconn* connection() const noexcept { return connection_; }
        /// "host:port"
        std::string server() const { return libpq_detail::server_of(connection_); }

    private:
        void before(const std::string& statement) {
            libpq_detail::check_not_ended(connection_);
            has_sent_commit_ = has_sent_commit_ || detail::has_commit(statement);
        }

        PGconn* connection_;
        bool has_sent_commit_ = false;
    };

    /// Throws Failure (config) if libpq cannot read `options`.
    Connection connect(const HostPort& server) const {
        const std::string text = libpq_detail::connection_text(server, options);
        Connection connection = libpq_detail::owned(PQconnectdb(text.c_str()));
        if (PQstatus(connection.get()) != CONNECTION_OK) {
            const std::string message = PQerrorMessage(connection.get());
            throw LibpqError(message, libpq_detail::login_sqlstate(text, message));
        }
        if (libpq_detail::log_notices(connection.get())) {
            libpq_detail::print_no_notices(connection.get());
        }
        return connection;
    }
    /// See PoolDriverWithPort.
    std::uint16_t port() const { return libpq_detail::port_of(options); }
    /// See PoolDriver.
    static int socket(const Connection& connection) { return PQsocket(connection.get()); }
    /// See PoolDriver.
    static Transaction begin(Connection& connection) { return Transaction(connection.get()); }
    /// See PoolDriverWithState.
    static PoolSessionState state(const Connection& connection) {
        return libpq_detail::state(connection.get());
    }
    /// See PoolDriverWithCancel.
    static std::function<void()> canceller(const Connection& connection) {
        return detail::libpq_canceller(connection.get());
    }
    /// See PoolDriverWithQuery.
    static std::string query_value(Connection& connection, const char* statement) {
        return libpq_detail::query_value(connection.get(), statement);
    }
    /// See PoolDriver.
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        const auto* error = dynamic_cast<const LibpqError*>(&exception);
        return error != nullptr ? std::optional(error->sqlstate) : std::nullopt;
    }

    /// libpq's keywords or a URI. A host and its port are ignored, but a port alone is used. The
    /// driver adds `connect_timeout=2 keepalives_idle=5 keepalives_count=5
    /// keepalives_interval=1`, each unless it is set here, in a service file or in the environment.
    std::string options;
};

}  // namespace patroni
