#pragma once

#include <patroni/types/url.hpp>

#include <array>
#include <concepts>
#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// Adapts a PostgreSQL client library to a Pool. Its functions are called from several threads.
/// patroni/drivers/ has Libpq and Libpqxx.
///
/// - `connect` opens a connection, or throws. It runs on a thread of the pool. The connection must
///   never reconnect on its own. Pass `HostPort::ip` to the client library, if it is not empty.
/// - `socket` returns its file descriptor.
/// - `begin` starts a transaction. The result has `commit()`, which throws unless the server has
///   confirmed the commit. Its destructor rolls back otherwise.
/// - `sqlstate` returns the SQLSTATE of an exception of the driver, or "" if it has none. It
///   returns nullopt for any other exception, such as one of your program. All exceptions of the
///   driver must derive from `std::exception`.
///
/// The other concepts in this file describe optional functions.
template <class Driver>
concept PoolDriver = requires(const Driver& driver, typename Driver::Connection& connection,
                              const HostPort& endpoint, const std::exception& exception) {
    { driver.connect(endpoint) } -> std::same_as<typename Driver::Connection>;
    { driver.socket(connection) } -> std::convertible_to<int>;
    driver.begin(connection).commit();
    { driver.sqlstate(exception) } -> std::convertible_to<std::optional<std::string>>;
};

/// The state of a connection, as its client library knows it.
enum class PoolSessionState {
    idle,    ///< It is open, and has no transaction and no running statement.
    busy,    ///< It is open, but not idle.
    closed,  ///< It has failed, or was closed.
};

/// `state` returns the state of a connection, and sends nothing. Without it, the pool begins and
/// rolls back a transaction whenever a lease returns, which costs two round trips.
template <class Driver>
concept PoolDriverWithState =
    PoolDriver<Driver> && requires(const Driver& driver, typename Driver::Connection& connection) {
        { driver.state(connection) } -> std::same_as<PoolSessionState>;
    };

/// `query_value` runs a statement, in the current transaction if there is one. It returns the only
/// value of the result as text, or "" for NULL. A CommitPosition needs it. It also lets the pool
/// distinguish a demoted primary from a read-only transaction.
template <class Driver>
concept PoolDriverWithQuery =
    PoolDriverWithState<Driver> &&
    requires(const Driver& driver, typename Driver::Connection& connection, const char* statement) {
        { driver.query_value(connection, statement) } -> std::same_as<std::string>;
    };

/// `canceller` is called once for each new connection, and sends nothing. It returns a function
/// that sends a cancel request for that connection, and waits until the server has received it.
/// The pool calls that function on threads of its own, even at the same time. It must own all that
/// it uses, because it can outlive the connection and the pool.
template <class Driver>
concept PoolDriverWithCancel =
    PoolDriverWithState<Driver> &&
    requires(const Driver& driver, typename Driver::Connection& connection) {
        { driver.canceller(connection) } -> std::convertible_to<std::function<void()>>;
    };

/// For a driver that ignores the port that `connect` gets. `port` returns the one that it uses on
/// each member, or 0 for none. The pool takes it as `Selector::backend_port`, and so notices if
/// the pooler on that port is hung.
template <class Driver>
concept PoolDriverWithPort = PoolDriver<Driver> && requires(const Driver& driver) {
    { driver.port() } -> std::same_as<std::uint16_t>;
};

/// For the result of `begin`. `may_have_committed` is true if the user's function has committed or
/// tried to, as far as the client library shows that. The pool then never repeats the function.
/// It calls this only when it gives up the transaction, so this may roll back.
template <class Transaction>
concept PoolTransactionWithOwnCommit = requires(Transaction& transaction) {
    { transaction.may_have_committed() } -> std::same_as<bool>;
};

namespace detail {

/// For a PGconn. The argument finds libpq's functions without their header.
std::function<void()> libpq_canceller(auto* connection) {
    auto* created = PQgetCancel(connection);
    if (created == nullptr) {
        throw std::bad_alloc();
    }
    const std::shared_ptr<void> owner(created, [](auto* request) { PQfreeCancel(request); });
    return [owner, created] {
        std::array<char, 256> error{};
        PQcancel(created, error.data(), static_cast<int>(error.size()));
    };
}

/// True if one of these SQL statements is COMMIT or END.
bool has_commit(std::string_view statements) noexcept;

/// PgBouncer has one SQLSTATE for nearly all errors. If `message` rejects a login, this returns the
/// SQLSTATE that PostgreSQL would send.
std::optional<std::string> sqlstate_of_pooler_login(std::string_view message);

/// Within `connect`, returns the key of that connection for `log_notice`. It is nullptr unless a
/// Pool has called `connect`.
void* notice_key_of_new_connection() noexcept;
/// Passes a notice to the log of the pool's Monitor. It ignores an unknown or outdated key.
/// `routine` is the function of PostgreSQL that has sent the notice.
void log_notice(const void* key, std::string_view severity, std::string_view sqlstate,
                std::string_view message, std::string_view routine) noexcept;

}  // namespace detail
}  // namespace patroni
