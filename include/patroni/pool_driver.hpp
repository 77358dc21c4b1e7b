#pragma once

#include <patroni/url.hpp>

#include <concepts>
#include <exception>
#include <optional>
#include <string>

namespace [[gnu::visibility("default")]] patroni {

/// Adapts a PostgreSQL client library to a Pool. Its functions are called from several threads.
/// examples/08_always_write.cpp has a driver for libpq, and examples/09_pool.cpp one for libpqxx.
///
/// - `connect` opens a connection, or throws. The connection must never reconnect on its own.
/// - `socket` returns its file descriptor.
/// - `begin` starts a transaction. The result has `commit()`, which throws unless the server has
///   confirmed the commit. Its destructor rolls back otherwise.
/// - `sqlstate` returns the SQLSTATE of an exception, or "" if the connection has failed. It
///   returns nullopt for any other exception, such as one of your program. All exceptions of the
///   driver must derive from `std::exception`.
template <class Driver>
concept PoolDriver = requires(const Driver& driver, typename Driver::Connection& connection,
                              const HostPort& endpoint, const std::exception& exception) {
    { driver.connect(endpoint) } -> std::same_as<typename Driver::Connection>;
    { driver.socket(connection) } -> std::convertible_to<int>;
    driver.begin(connection).commit();
    { driver.sqlstate(exception) } -> std::convertible_to<std::optional<std::string>>;
};

}  // namespace patroni
