#pragma once

/// @file
/// The part of Pool that does not depend on the driver. It is not for users, and can change in any
/// release.

#include <patroni/monitor.hpp>
#include <patroni/pool_options.hpp>
#include <patroni/url.hpp>

#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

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
