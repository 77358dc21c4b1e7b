#pragma once

/// @file
/// The driver of a Pool for libpqxx 6.4, 7 and 8. Link your program with libpqxx and libpq.

#include <patroni/detail/libpq.hpp>
#include <patroni/pool.hpp>

#include <exception>
#include <functional>
#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wcpp"  // libpqxx 6 includes <ciso646>.
#include <pqxx/pqxx>
#pragma GCC diagnostic pop

namespace [[gnu::visibility("default")]] patroni {
namespace libpq_detail {

/// libpq's error for a connection, as an exception of libpqxx.
struct PqxxConnectError : pqxx::broken_connection {
    PqxxConnectError(const std::string& message, std::string state)
        : pqxx::broken_connection(message), login_sqlstate(std::move(state)) {}

    std::string login_sqlstate;
};

/// `pqxx::connection`, or in libpqxx 6 its base class.
using PqxxBase = std::remove_reference_t<decltype(std::declval<pqxx::work&>().conn())>;

// libpqxx does not report whether a session is in a transaction, so the driver needs its PGconn.
// The function for that is private, but an explicit instantiation may name it.
PGconn* handle_of(const PqxxBase& connection);
template <auto raw_connection>
struct PqxxHandle {
    friend PGconn* handle_of(const PqxxBase& connection) {
        return static_cast<PGconn*>((connection.*raw_connection)());
    }
};
template struct PqxxHandle<&pqxx::connection::raw_connection>;

/// libpqxx shows no statement to the driver, so this event procedure of libpq looks at the results.
/// Its instance data is not null after a COMMIT, even if the next transaction has begun.
inline int note_commit(PGEventId event, void* info, void* /*unused*/) {
    if (event == PGEVT_RESULTCREATE) {
        const auto* created = static_cast<PGEventResultCreate*>(info);
        if (std::string_view(PQcmdStatus(created->result)) == "COMMIT") {
            PQsetInstanceData(created->conn, &note_commit, created->conn);
        }
    }
    return 1;
}

/// Forgets the earlier commits of this connection.
inline void watch_commits(PGconn* connection) {
    if (PQsetInstanceData(connection, &note_commit, nullptr) == 0 &&
        PQregisterEventProc(connection, &note_commit, "libpatroni", nullptr) == 0) {
        throw std::bad_alloc();
    }
}

inline bool has_committed(const PGconn* connection) {
    return PQinstanceData(connection, &note_commit) != nullptr;
}

#if PQXX_VERSION_MAJOR >= 7
using PqxxConnection = pqxx::connection;

inline PqxxConnection connect_pqxx(const std::string& text) {
    PqxxConnection connection(text);
    log_notices(handle_of(connection));
    return connection;
}
#else
/// libpqxx 6 would reconnect on its own, even to a former primary.
struct PqxxConnection : pqxx::connection {
    explicit PqxxConnection(const std::string& text) : pqxx::connection(text) {
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
        inhibit_reactivation(true);
#pragma GCC diagnostic pop
        log_notices(handle_of(*this));
    }
};

inline PqxxConnection connect_pqxx(const std::string& text) {
    return PqxxConnection(text);  // It cannot be moved.
}
#endif

/// Requires that the server has ended the transaction, so that a COMMIT has no effect.
inline bool is_aborted(pqxx::work& work) {
    try {
        work.commit();
    } catch (const pqxx::usage_error&) {
        return true;
    } catch (const pqxx::failure&) {
        return false;
    }
    return false;
}

}  // namespace libpq_detail

/// The PoolDriver for libpqxx:
///
///     patroni::Pool pool{monitor, patroni::Libpqxx{"dbname=app user=app"}};
///     pool.transaction([](pqxx::work& work) { work.exec("insert into orders values (7)"); });
///
/// Its exceptions are those of libpqxx. A rejected login is a `pqxx::broken_connection`. Notices
/// go to the log of the Monitor, and to the handlers that you have given to the connection.
///
/// The driver sees a `COMMIT` statement of your function only in its response. If that response is
/// lost, the pool repeats the function.
struct Libpqxx {
    using Connection = libpq_detail::PqxxConnection;  ///< A `pqxx::connection`.

    /// It converts to `pqxx::work&`.
    struct Transaction {
        /// Sends BEGIN.
        explicit Transaction(Connection& connection) : work(connection) {
            libpq_detail::watch_commits(libpq_detail::handle_of(connection));
        }

        /// The pool calls this.
        void commit() {
            const PGconn* handle = libpq_detail::handle_of(work.conn());
            if (libpq_detail::has_committed(handle)) {
                libpq_detail::throw_already_ended();
            }
            try {
                // If the function has only rolled back, `work.commit()` reports that.
                if (PQtransactionStatus(handle) != PQTRANS_IDLE || may_have_committed()) {
                    libpq_detail::check_before_commit(handle);
                }
                work.commit();
            } catch (const LibpqError& error) {
                throw pqxx::sql_error(error.what(), "COMMIT", error.sqlstate.c_str());
            } catch (const pqxx::usage_error& error) {  // libpqxx 6 rolls back after an error.
                throw pqxx::sql_error(error.what(), "COMMIT", "25P02");
            }
        }
        /// See PoolTransactionWithOwnCommit. libpqxx shows the state of a transaction only by what
        /// it refuses.
        bool may_have_committed() {
            const PGconn* handle = libpq_detail::handle_of(work.conn());
            if (libpq_detail::has_committed(handle) ||
                (PQtransactionStatus(handle) == PQTRANS_IDLE && !libpq_detail::is_aborted(work))) {
                return true;
            }
            try {
                work.abort();                                  // It refuses after a commit.
                const pqxx::nontransaction next(work.conn());  // It refuses after a failed one.
            } catch (const pqxx::usage_error&) {
                return true;
            } catch (const pqxx::broken_connection&) {
                return false;
            }
            return false;
        }
        operator pqxx::work&() { return work; }
        /// "host:port"
        std::string server() const {
            return libpq_detail::server_of(libpq_detail::handle_of(work.conn()));
        }

        pqxx::work work;  ///< Do not commit it yourself.
    };

    /// Throws Failure (config) if libpq cannot read `options`.
    Connection connect(const HostPort& server) const {
        const std::string text = libpq_detail::connection_text(server, options);
        try {
            return libpq_detail::connect_pqxx(text);
        } catch (const pqxx::broken_connection& error) {
            throw libpq_detail::PqxxConnectError(error.what(),
                                                 libpq_detail::login_sqlstate(text, error.what()));
        }
    }
    /// See PoolDriverWithPort.
    std::uint16_t port() const { return libpq_detail::port_of(options); }
    /// See PoolDriver.
    static int socket(const Connection& connection) { return connection.sock(); }
    /// See PoolDriver.
    static Transaction begin(Connection& connection) { return Transaction(connection); }
    /// See PoolDriverWithState.
    static PoolSessionState state(const Connection& connection) {
        return libpq_detail::state(libpq_detail::handle_of(connection));
    }
    /// See PoolDriverWithCancel.
    static std::function<void()> canceller(const Connection& connection) {
        return detail::libpq_canceller(libpq_detail::handle_of(connection));
    }
    /// See PoolDriverWithQuery.
    static std::string query_value(Connection& connection, const char* statement) {
        try {
            return libpq_detail::query_value(libpq_detail::handle_of(connection), statement);
        } catch (const LibpqError& error) {
            throw pqxx::sql_error(error.what(), statement, error.sqlstate.c_str());
        }
    }
    /// See PoolDriver.
    static std::optional<std::string> sqlstate(const std::exception& exception) {
        if (const auto* error = dynamic_cast<const libpq_detail::PqxxConnectError*>(&exception)) {
            return error->login_sqlstate;
        }
        // Some versions leave out the SQLSTATE of these five.
        if (dynamic_cast<const pqxx::serialization_failure*>(&exception) != nullptr) {
            return "40001";
        }
        if (dynamic_cast<const pqxx::deadlock_detected*>(&exception) != nullptr) {
            return "40P01";
        }
        if (dynamic_cast<const pqxx::statement_completion_unknown*>(&exception) != nullptr) {
            return "40003";
        }
        if (dynamic_cast<const pqxx::transaction_rollback*>(&exception) != nullptr) {
            return "40000";
        }
        if (dynamic_cast<const pqxx::insufficient_privilege*>(&exception) != nullptr) {
            return "42501";
        }
        if (const auto* error = dynamic_cast<const pqxx::sql_error*>(&exception)) {
            return std::string(error->sqlstate());
        }
        if (dynamic_cast<const pqxx::failure*>(&exception) != nullptr) {
            return "";
        }
        return std::nullopt;
    }

    /// As `Libpq::options`.
    std::string options;
};

}  // namespace patroni
