#pragma once

/// @file
/// The part of Pool that does not depend on the driver. Only PoolOptions is for users; PoolCore can
/// change in any release.

#include <patroni/monitor.hpp>
#include <patroni/topology.hpp>
#include <patroni/url.hpp>

#include <chrono>
#include <cstddef>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// The members and the limits of a Pool.
struct PoolOptions {
    /// This selects the members to connect to. The default is the primary.
    Selector selector = {};
    /// Callers wait while this many connections are in use.
    std::size_t max_connections = 10;
    /// This limits each wait for a member or a free connection. Zero selects the default. Set the
    /// limits for connecting and for statements in the driver.
    std::chrono::milliseconds timeout{30'000};
    /// `Pool::transaction` runs a transaction at most this many times, because the transaction
    /// itself may be what crashes the server.
    int max_attempts = 3;
};

class PoolCore {
public:
    /// A connection of the driver, which stays valid until `release`.
    struct Slot {
        std::shared_ptr<void> connection;
        int socket = -1;
        HostPort endpoint = {};
    };
    using Connect = std::function<Slot(const HostPort&)>;
    using ReadSqlstate = std::function<std::optional<std::string>(const std::exception&)>;
    /// It sets its second argument to true just before it commits.
    using Attempt = std::function<void(const Slot&, bool& is_committing)>;

    PoolCore(Monitor& monitor, PoolOptions options, Connect connect, ReadSqlstate sqlstate);
    ~PoolCore();
    PoolCore(const PoolCore&) = delete;
    PoolCore& operator=(const PoolCore&) = delete;

    const Slot& acquire();
    void report_error(const Slot& slot, std::string_view sqlstate);
    void release(const Slot& slot, bool is_reusable) noexcept;
    void run_transaction(const Attempt& attempt);
    void close();

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
