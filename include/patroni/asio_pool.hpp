#pragma once

/// @file
/// A Pool for programs with Boost.Asio. patroni/asio.hpp includes this header, and describes the
/// completion of an operation.

#include <patroni/detail/asio.hpp>
#include <patroni/detail/asio_pool.hpp>
#include <patroni/detail/pool_workers.hpp>
#include <patroni/pool.hpp>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/async_result.hpp>

#include <chrono>
#include <concepts>
#include <memory>
#include <type_traits>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

class AsioMonitor;

/// The limits of one call of an AsioPool. The cancellation slot replaces `PoolCallOptions::stop`.
struct AsioPoolCallOptions {
    /// This limits the whole call: the wait in the queue, the statements and all attempts. Zero:
    /// only `PoolOptions::timeout` applies, which also includes the wait in the queue.
    std::chrono::milliseconds timeout{0};
    /// See `PoolCallOptions::after`.
    CommitPosition after = {};
};

/// A Pool with completion tokens:
///
///     patroni::AsioPool pool{io.get_executor(), monitor, patroni::Libpq{"dbname=app"}};
///     co_await pool.async_transaction(
///         [&](auto& transaction) { transaction.execute("insert into orders values ($1)", {id}); },
///         {.timeout = std::chrono::seconds(5)}, boost::asio::use_awaitable);
///
/// The work blocks, so it runs on a thread of the pool. The pool starts up to `max_connections`
/// such threads when it needs them. Further calls wait in order, without a thread. The handler is
/// called only after the work has ended and was destroyed, so the work may use the locals of its
/// coroutine. Anything that it shares with other handlers needs a lock.
///
/// While the queue is long, handlers are posted together, up to 10 ms after their commits.
///
/// ### Results and errors
/// The signature is `void(std::exception_ptr, T)`, or `void(std::exception_ptr)` for work without a
/// result. It is not `Result<T>`, because an Error cannot carry the exception of the driver or of
/// the work. So `co_await` and `future::get` throw what `Pool::transaction` throws.
///
/// Beside an exception, the handler gets an empty T. A type that has no default constructor arrives
/// as a `std::optional<T>`, except `Libpq::Rows`.
///
/// ### Cancellation and timeouts
/// The cancellation types `terminal` and `partial` end a call with Failure (cancelled), and its
/// timeout ends it with Failure (timeout). The effect depends on the state of the call:
/// - A call that is queued, or is waiting for a connection, ends immediately with the delivery
///   `not_sent`. Its work does not run.
/// - During the work, the statement is cancelled, and the socket is shut down. The call ends with
///   `not_sent` when the work returns.
/// - During the commit, the same happens, but the delivery is `may_have_been_sent`.
/// - A call whose commit was confirmed before succeeds.
///
/// Use `timeout` instead of a timer with the operator `||`, which discards the delivery.
///
/// ### Lifetime
/// All functions are thread-safe. The pool, its monitor and the contexts of the executors can be
/// destroyed in any order. The destructor of a context cancels the calls that use it, waits for
/// their work, and destroys its handlers. If it is the context of the pool, it cancels all calls,
/// including future ones.
///
/// After `fork`, a call in the child ends with Failure (config), and the child may destroy its
/// copy.
template <PoolDriver Driver>
class AsioPool {
public:
    using executor_type = boost::asio::any_io_executor;
    /// The argument of the work.
    using Transaction = typename Pool<Driver>::Transaction;
    /// See `Pool::OnConnect`.
    using OnConnect = typename Pool<Driver>::OnConnect;

    /// `executor` calls the handlers that have no executor of their own. Throws like Pool.
    AsioPool(const executor_type& executor, Monitor& monitor, Driver driver,
             PoolOptions options = {}, OnConnect on_connect = {})
        : pool_(monitor, std::move(driver), std::move(options), std::move(on_connect)),
          link_(link_to(executor)) {}
    /// Uses an AsioMonitor, and keeps its AsioLoop running.
    template <std::same_as<AsioMonitor> Source>
    AsioPool(const executor_type& executor, Source& monitor, Driver driver,
             PoolOptions options = {}, OnConnect on_connect = {})
        : loop_(monitor.hosted_.thread()),
          pool_(monitor.hosted_.shared().monitor, std::move(driver), std::move(options),
                std::move(on_connect)),
          link_(link_to(executor)) {}
    /// Cancels all calls, and posts their handlers. It blocks until running work has returned, and
    /// while the driver's `connect` is running. So the work must not wait for the executor.
    ~AsioPool() {
        close();
        link_->workers.stop();
    }
    AsioPool(const AsioPool&) = delete;
    AsioPool& operator=(const AsioPool&) = delete;

    /// It is empty after its context was destroyed.
    executor_type get_executor() const noexcept { return link_->get_executor(); }

    /// `Pool::transaction`, with a copy of `work`. An rvalue is moved.
    template <std::invocable<Transaction&> Work, class Token>
    auto async_transaction(Work&& work, AsioPoolCallOptions options, Token&& token) {
        const auto run = [](Pool<Driver>& pool, auto& kept, const PoolCallOptions& limits,
                            PoolCore::Time end) { return pool.run(kept, limits, nullptr, end); };
        return launch(run, std::forward<Work>(work), options, std::forward<Token>(token));
    }
    /// The same without options.
    template <std::invocable<Transaction&> Work, class Token>
    auto async_transaction(Work&& work, Token&& token) {
        return async_transaction(std::forward<Work>(work), {}, std::forward<Token>(token));
    }

    /// `Pool::transaction_with_position`.
    template <std::invocable<Transaction&> Work, class Token>
        requires PoolDriverWithQuery<Driver>
    auto async_transaction_with_position(Work&& work, AsioPoolCallOptions options, Token&& token) {
        const auto run = [](Pool<Driver>& pool, auto& kept, const PoolCallOptions& limits,
                            PoolCore::Time end) {
            return pool.run_with_position(kept, limits, end);
        };
        return launch(run, std::forward<Work>(work), options, std::forward<Token>(token));
    }
    /// The same without options.
    template <std::invocable<Transaction&> Work, class Token>
        requires PoolDriverWithQuery<Driver>
    auto async_transaction_with_position(Work&& work, Token&& token) {
        return async_transaction_with_position(std::forward<Work>(work), {},
                                               std::forward<Token>(token));
    }

    /// `Pool::statistics`. The queued calls count as waiting.
    PoolStatistics statistics() const { return pool_.statistics(); }

    /// Like `Pool::close`: queued, waiting and future calls end with Failure (cancelled). Running
    /// transactions continue, and this function does not wait for them.
    void close() {
        link_->workers.close();
        pool_.close();
    }

private:
    std::shared_ptr<asio_detail::PoolLink> link_to(const executor_type& executor) {
        auto link = std::make_shared<asio_detail::PoolLink>(*pool_.core_, executor);
        if (executor) {
            asio_detail::PoolService::attach(executor, link);
        }
        return link;
    }

    template <class Run, class Work, class Token>
    auto launch(Run run, Work&& work, AsioPoolCallOptions options, Token&& token) {
        auto call = [run, pool = &pool_, kept = std::forward<Work>(work)](
                        const PoolCallOptions& limits, PoolCore::Time wait_deadline) mutable {
            return run(*pool, kept, limits, wait_deadline);
        };
        using T = std::invoke_result_t<decltype(call)&, const PoolCallOptions&, PoolCore::Time>;
        using Signature = typename asio_detail::PoolCompletion<T>::Signature;
        return boost::asio::async_initiate<Token, Signature>(
            asio_detail::PoolInitiation<T>(link_), token, std::move(call),
            PoolCallOptions{.timeout = options.timeout, .after = options.after});
    }

    std::shared_ptr<asio_detail::Thread> loop_;  ///< It is empty with a plain Monitor.
    Pool<Driver> pool_;
    std::shared_ptr<asio_detail::PoolLink> link_;
};

}  // namespace patroni
