#pragma once

#include <patroni/monitor.hpp>
#include <patroni/pool_core.hpp>
#include <patroni/pool_driver.hpp>
#include <patroni/url.hpp>

#include <concepts>
#include <exception>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

/// A connection pool that follows the primary through switchovers and failovers:
///
///     patroni::Pool pool{monitor, Libpqxx{"dbname=app"}};
///     pool.transaction([](pqxx::work& work) { work.exec("insert into orders values (7)"); });
///
/// It opens connections when they are needed. It closes idle ones when they become stale, so the
/// thread of the Monitor can run their destructors. If the server has lost the leader lock, it also
/// shuts down the sockets that are in use, because their writes could be lost.
///
/// All functions are thread-safe. Do not call them from a callback of the Monitor. The Monitor must
/// outlive the pool, and the pool must outlive its leases and calls.
///
/// After `fork`, the pool belongs to the parent. In the child, `transaction` and `acquire` throw
/// Failure (config), and destructors leave the connections of the parent open.
template <PoolDriver Driver>
class Pool {
public:
    using Connection = typename Driver::Connection;  ///< The connection type of the driver.
    /// The result of the driver's `begin`.
    using Transaction = decltype(std::declval<const Driver&>().begin(std::declval<Connection&>()));

    /// A connection that is in use. The destructor returns it to the pool, so end its transaction
    /// first. If an exception destroys the lease, the connection is closed instead.
    class Lease {
    public:
        Lease(Lease&& other) noexcept
            : core_(other.core_), slot_(std::exchange(other.slot_, nullptr)) {}
        Lease& operator=(Lease&&) = delete;
        ~Lease() {
            if (slot_ != nullptr) {
                core_->release(*slot_, std::uncaught_exceptions() <= exceptions_);
            }
        }

        Connection& operator*() const noexcept { return connection_of(*slot_); }
        Connection* operator->() const noexcept { return std::addressof(**this); }
        /// The server of this connection.
        const HostPort& endpoint() const noexcept { return slot_->endpoint; }
        /// Reports the SQLSTATE of a failed statement, or "" if the connection has failed. The pool
        /// then closes the connections that the error affects.
        void report_error(std::string_view sqlstate) { core_->report_error(*slot_, sqlstate); }

    private:
        friend Pool;
        explicit Lease(PoolCore& core) : core_(&core), slot_(&core.acquire()) {}

        PoolCore* core_;
        const PoolCore::Slot* slot_;
        int exceptions_ = std::uncaught_exceptions();
    };

    /// Throws Failure (config) if `max_connections` or `max_attempts` is less than 1.
    Pool(Monitor& monitor, Driver driver, PoolOptions options = {})
        : driver_(std::move(driver)),
          core_(
              monitor, std::move(options),
              [this](const HostPort& endpoint) { return connect(endpoint); },
              [this](const std::exception& exception) { return driver_.sqlstate(exception); }) {}

    /// Calls `work(transaction)`, commits, and returns the result of `work`. If the connection or
    /// the primary is lost before the commit, it repeats all of it on another connection. So `work`
    /// must not commit, and must have no effect outside of the transaction.
    ///
    /// It never repeats a commit whose result is unknown. It then throws Failure with the delivery
    /// `may_have_been_sent`. After any other exception, nothing was committed:
    /// - Failure with the delivery `not_sent`, as for `acquire`, or after `max_attempts`;
    /// - the exception of the driver for an error of a statement, or that of `work`.
    template <std::invocable<Transaction&> Work>
    auto transaction(Work&& work) {
        using Data = std::remove_cvref_t<std::invoke_result_t<Work&, Transaction&>>;
        if constexpr (std::is_void_v<Data>) {
            core_.run_transaction([&](const PoolCore::Slot& slot, bool& is_committing) {
                Transaction started = driver_.begin(connection_of(slot));
                work(started);
                is_committing = true;
                started.commit();
            });
        } else {
            std::optional<Data> data;
            transaction([&](Transaction& started) { data.emplace(work(started)); });
            return *std::move(data);
        }
    }

    /// Returns a connection for work outside a transaction. Nothing is repeated. Throws Failure
    /// with the delivery `not_sent`:
    /// - `timeout` if no connection was free, or none could be opened. `server_text` then has the
    ///   last message of the driver;
    /// - `cancelled` after `close`;
    /// - the errors of `Monitor::select`.
    Lease acquire() { return Lease(core_); }

    /// Ends all waiting and future calls with Failure (cancelled), and closes the idle connections.
    /// Running transactions continue. Their connections are closed afterwards.
    void close() { core_.close(); }

private:
    static Connection& connection_of(const PoolCore::Slot& slot) noexcept {
        return *static_cast<Connection*>(slot.connection.get());
    }

    PoolCore::Slot connect(const HostPort& endpoint) const {
        // Not make_shared, because a connection need not be movable.
        const std::shared_ptr<Connection> connection(new Connection(driver_.connect(endpoint)));
        return {connection, driver_.socket(*connection), endpoint};
    }

    const Driver driver_;
    PoolCore core_;
};

}  // namespace patroni
