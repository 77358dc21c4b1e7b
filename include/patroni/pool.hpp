#pragma once

#include <patroni/detail/pool_core.hpp>
#include <patroni/monitor.hpp>
#include <patroni/types/commit_position.hpp>
#include <patroni/types/pool_driver.hpp>
#include <patroni/types/pool_options.hpp>
#include <patroni/types/pool_statistics.hpp>
#include <patroni/types/url.hpp>

#include <concepts>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

template <PoolDriver Driver>
class AsioPool;

/// A connection pool that follows the primary through switchovers and failovers:
///
///     patroni::Pool pool{monitor, patroni::Libpqxx{"dbname=app"}};
///     pool.transaction([](pqxx::work& work) { work.exec("insert into orders values (7)"); });
///
/// It opens connections when they are needed. It closes idle ones when they become stale, so the
/// thread of the Monitor can run their destructors. If the server has lost the leader lock, it also
/// shuts down the sockets that are in use, because their writes could be lost.
///
/// All functions are thread-safe. Do not call them from a callback of the Monitor. The Monitor, the
/// pool and its leases can be destroyed in any order, but not during a call of their own functions.
/// The destructor of the pool, or of its last lease, waits for running calls of the driver's
/// `connect`.
///
/// After `fork`, the pool belongs to the parent. In the child, `transaction` and `acquire` throw
/// Failure (config), and destructors leave the connections of the parent open.
template <PoolDriver Driver>
class Pool {
public:
    using Connection = typename Driver::Connection;  ///< The connection type of the driver.
    /// The result of the driver's `begin`.
    using Transaction = decltype(std::declval<const Driver&>().begin(std::declval<Connection&>()));
    /// Prepares each new connection before its first use, for example with SET or PREPARE. The pool
    /// commits its transaction. It runs on threads of the pool, even at the same time, and must not
    /// use the pool. It is interrupted after `PoolOptions::timeout`.
    ///
    /// If it throws, the pool closes the connection, and the waiting call throws that exception. If
    /// the connection was lost, the pool opens another one instead.
    using OnConnect = std::function<void(Transaction&)>;

    /// A connection that is in use. The destructor returns it to the pool. An open transaction is
    /// never committed: the pool closes the connection or rolls back. A running statement is
    /// cancelled. If an exception destroys the lease, the connection is closed.
    class Lease {
    public:
        Lease(Lease&& other) noexcept
            : core_(std::move(other.core_)), slot_(std::exchange(other.slot_, nullptr)) {}
        Lease& operator=(Lease&&) = delete;
        ~Lease() {
            if (slot_ != nullptr) {
                core_->release(*slot_, std::uncaught_exceptions() <= exceptions_);
            }
        }

        Connection& operator*() const& noexcept { return connection_of(*slot_); }
        /// Keep the lease in a variable. Otherwise the pool lends the connection to another caller.
        Connection& operator*() const&& = delete;
        Connection* operator->() const noexcept { return std::addressof(**this); }
        /// The PostgreSQL server of this connection, even behind a pooler.
        const HostPort& endpoint() const& noexcept { return slot_->endpoint; }
        /// A temporary returns a copy.
        HostPort endpoint() const&& { return slot_->endpoint; }
        /// Reports the SQLSTATE of a failed statement, or "" if it has none. The pool then closes
        /// the connections that the error affects.
        void report_error(std::string_view sqlstate) { core_->report_error(*slot_, sqlstate); }

    private:
        friend Pool;
        Lease(std::shared_ptr<PoolCore> core, const PoolCallOptions& options)
            : core_(std::move(core)), slot_(&core_->acquire(options)) {}

        std::shared_ptr<PoolCore> core_;
        const PoolCore::Slot* slot_;
        int exceptions_ = std::uncaught_exceptions();
    };

    /// Throws Failure (config) if `max_connections` or `max_attempts` is less than 1, or if
    /// `max_age` or `max_idle_time` is negative.
    Pool(Monitor& monitor, Driver driver, PoolOptions options = {}, OnConnect on_connect = {})
        : driver_(std::make_shared<const Driver>(std::move(driver))),
          core_(std::make_shared<PoolCore>(
              monitor, with_port_of(*driver_, std::move(options)),
              [shared = driver_](const HostPort& endpoint) { return connect(*shared, endpoint); },
              [shared = driver_](const std::exception& exception) {
                  return shared->sqlstate(exception);
              },
              session_functions(driver_, std::move(on_connect)))) {}
    /// Like `close`. Leases stay valid.
    ~Pool() { close(); }
    Pool(const Pool&) = delete;
    Pool& operator=(const Pool&) = delete;

    /// Calls `work(transaction)`, commits, and returns the result of `work`. It repeats all of that
    /// after a serialization failure or a deadlock, and if the connection or the primary is lost
    /// before the commit. So `work` must have no effect outside of the transaction.
    ///
    /// If the result of the commit is unknown, or `work` has committed by itself, it throws Failure
    /// with the delivery `may_have_been_sent`. It also does so instead of a repetition if `work`
    /// has run another transaction on a primary. After any other exception, this one was not
    /// committed:
    /// - Failure with the delivery `not_sent`, as for `acquire`, or after `max_attempts`;
    /// - the exception of the driver for an error of a statement, or that of `work`.
    template <std::invocable<Transaction&> Work>
    auto transaction(Work&& work, const PoolCallOptions& options = {}) {
        return run(work, options, nullptr, std::nullopt);
    }

    /// Like `transaction`, but returns the position of the commit for `PoolCallOptions::after`. If
    /// `work` has a result, it returns a pair of the result and the position. This costs two round
    /// trips, and needs PostgreSQL 10. Throws Failure (config) unless the pool selects the primary.
    template <std::invocable<Transaction&> Work>
        requires PoolDriverWithQuery<Driver>
    auto transaction_with_position(Work&& work, const PoolCallOptions& options = {}) {
        return run_with_position(work, options, std::nullopt);
    }

    /// Returns a connection for work outside a transaction. Nothing is repeated. Throws Failure
    /// with the delivery `not_sent`:
    /// - `timeout` if no connection was free, or none could be opened. `server_text` then has the
    ///   last message of the driver;
    /// - `cancelled` after `close` or a stop request;
    /// - the errors of `Monitor::select` and of `PoolCallOptions::after`.
    ///
    /// If the server rejects the login, it throws the exception of the driver. It also throws the
    /// exceptions of OnConnect.
    Lease acquire() { return Lease(core_, {}); }
    /// Like `acquire()`, with limits or a position.
    Lease acquire(const PoolCallOptions& options) { return Lease(core_, options); }

    /// The current numbers. All are 0 in a child process.
    PoolStatistics statistics() const { return core_->statistics(); }

    /// Ends all waiting and future calls with Failure (cancelled), and closes the idle connections.
    /// Running transactions continue. Their connections are closed afterwards.
    void close() { core_->close(); }

private:
    friend class AsioPool<Driver>;

    static Connection& connection_of(const PoolCore::Slot& slot) noexcept {
        return *static_cast<Connection*>(slot.connection.get());
    }

    static PoolOptions with_port_of(const Driver& driver, PoolOptions options) {
        if constexpr (PoolDriverWithPort<Driver>) {
            if (const std::uint16_t port = driver.port(); port != 0) {
                options.selector.backend_port = port;
            }
        }
        return options;
    }

    static PoolCore::Slot connect(const Driver& driver, const HostPort& endpoint) {
        // Not make_shared, because a connection need not be movable.
        const std::shared_ptr<Connection> connection(new Connection(driver.connect(endpoint)));
        PoolCore::Slot slot{connection, driver.socket(*connection), endpoint};
        if constexpr (PoolDriverWithCancel<Driver>) {
            slot.cancel = driver.canceller(*connection);
        } else if constexpr (requires(Connection& it) { PQgetCancel(it.get()); }) {
            slot.cancel = detail::libpq_canceller(connection->get());
        }
        return slot;
    }

    /// They share the driver, because a lease can keep the core alive.
    static PoolCore::SessionFunctions session_functions(const std::shared_ptr<const Driver>& driver,
                                                        OnConnect on_connect) {
        using Slot = PoolCore::Slot;
        PoolCore::SessionFunctions functions;
        functions.socket = [driver](const Slot& slot) {
            return driver->socket(connection_of(slot));
        };
        functions.begin_and_roll_back = [driver](const Slot& slot) {
            [[maybe_unused]] const Transaction started = driver->begin(connection_of(slot));
        };
        if constexpr (PoolDriverWithState<Driver>) {
            functions.state = [driver](const Slot& slot) {
                return driver->state(connection_of(slot));
            };
        } else if constexpr (requires(Connection& it) { PQtransactionStatus(it.get()); }) {
            functions.state = [](const Slot& slot) { return libpq_state(connection_of(slot)); };
        }
        if constexpr (PoolDriverWithQuery<Driver>) {
            functions.query_value = [driver](const Slot& slot, const char* statement) {
                return driver->query_value(connection_of(slot), statement);
            };
        }
        if (on_connect) {
            functions.on_connect = [driver, work = std::move(on_connect)](const Slot& slot) {
                Transaction started = driver->begin(connection_of(slot));
                work(started);
                started.commit();
            };
        }
        return functions;
    }

    /// For a smart pointer to a PGconn. The argument finds libpq's function without its header.
    static PoolSessionState libpq_state(auto& connection) {
        const auto status = PQtransactionStatus(connection.get());
        using Status = std::remove_const_t<decltype(status)>;
        if (status == Status::PQTRANS_UNKNOWN) {
            return PoolSessionState::closed;
        }
        return status == Status::PQTRANS_IDLE ? PoolSessionState::idle : PoolSessionState::busy;
    }

    template <class Work>
    auto run_with_position(Work& work, const PoolCallOptions& options,
                           std::optional<PoolCore::Time> wait_deadline) {
        CommitPosition position;
        if constexpr (std::is_void_v<std::invoke_result_t<Work&, Transaction&>>) {
            run(work, options, &position, wait_deadline);
            return position;
        } else {
            auto data = run(work, options, &position, wait_deadline);
            return std::pair<decltype(data), CommitPosition>(std::move(data), position);
        }
    }

    template <class Work>
    auto run(Work& work, const PoolCallOptions& options, CommitPosition* position,
             std::optional<PoolCore::Time> wait_deadline) {
        using Data = std::remove_cvref_t<std::invoke_result_t<Work&, Transaction&>>;
        if constexpr (std::is_void_v<Data>) {
            const auto attempt = [&](const PoolCore::Slot& slot, PoolCore::Stage& stage) {
                Transaction started = driver_->begin(connection_of(slot));
                try {
                    work(started);
                    core_->prepare_commit(slot, position);
                } catch (const std::exception&) {
                    if constexpr (PoolTransactionWithOwnCommit<Transaction>) {
                        if (started.may_have_committed()) {
                            stage = PoolCore::Stage::committed_by_work;
                        }
                    }
                    throw;
                }
                stage = PoolCore::Stage::committing;
                started.commit();
            };
            core_->run_transaction(std::cref(attempt), options, position, wait_deadline);
        } else {
            std::optional<Data> data;
            auto store = [&](Transaction& started) { data.emplace(work(started)); };
            run(store, options, position, wait_deadline);
            return *std::move(data);
        }
    }

    std::shared_ptr<const Driver> driver_;
    std::shared_ptr<PoolCore> core_;
};

}  // namespace patroni
