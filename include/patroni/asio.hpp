#pragma once

/// @file
/// Boost.Asio completion tokens for Client, Monitor, Pool, Member, Store and Maintenance. Only the
/// headers asio*.hpp need Boost (1.81 or newer). Link the CMake target patroni::asio. AsioPool has
/// its own signature, and describes its cancellation and lifetime in asio_pool.hpp.
///
///     boost::asio::awaitable<void> watch(patroni::AsioMember& member) {
///         auto reply = co_await member.async_call(patroni::GetStatus{}, {},
///                                                 boost::asio::use_awaitable);
///         if (reply) { use(reply->data.state); } else { log(to_line(reply.error())); }
///     }
///     ...
///     boost::asio::io_context io;
///     patroni::AsioLoop loop;  // runs libpatroni on its own thread
///     patroni::AsioMember member(io.get_executor(), loop, origin, options);
///     boost::asio::co_spawn(io, watch(member), boost::asio::detached);
///     io.run();
///
/// ### Completion
/// - The signature is `void(Result<T>)`. All completion tokens work: callbacks, use_future,
///   use_awaitable, deferred and others.
/// - A handler is called exactly once, through its executor, or the object's executor if it has
///   none.
/// - It is never called from within the function that starts the operation.
/// - Until then it counts as outstanding work of its executor.
///
/// ### Cancellation
/// - A handler's cancellation slot cancels its operation. The Result is then an Error of kind
///   `cancelled`. For a write that was sent, it is an `unknown` Outcome.
/// - Reads accept every cancellation type. Writes accept only `terminal` and `partial`, because a
///   cancelled write may still be carried out.
///
/// ### Threads and lifetime
/// - Operations may be started from any thread.
/// - Functions without `async_` send nothing, and are thread-safe too.
/// - They, constructors and destructors can wait for the loop's thread. That blocks only while an
///   AsioMaintenance with a running task is destroyed.
/// - Destroying an object ends its operations with an Error of kind `cancelled` and delivery
///   `may_have_been_sent`.
/// - Their handlers are posted, so the executor's context must live until they have run.
/// - An AsioLoop may be destroyed before the objects that use it.
/// - The log and other functions in options are called on the loop's thread. They must not call the
///   library.
///
/// ### Exceptions
/// - An exception from a handler leaves the `run()` of its executor, as usual in Asio. It does not
///   affect the library.
/// - An exception from the log or from the function of `PoolGuard::on_clear` is discarded, and the
///   loop continues.
///
/// ### fork
/// - An AsioLoop and its objects belong to the process that created them; see Runtime. A child may
///   destroy its copies, and create a new AsioLoop.
/// - In the child, a new operation completes with an Error of kind `config`, and a constructor with
///   an inherited AsioLoop throws that Failure. Operations from before the fork never complete.
///
/// ### Boost versions
/// - libpatroni has a private copy of Boost, and no Boost type crosses its ABI. So the program may
///   use any Boost version and any BOOST_ASIO_ macros, with the static and the shared library.

#include <patroni/asio_pool.hpp>
#include <patroni/client.hpp>
#include <patroni/detail/asio.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/member.hpp>
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/store.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The event loop of libpatroni on its own thread. One is enough for a program. Copies share the
/// thread. It ends with the last copy and the last object that uses it.
class AsioLoop {
public:
    AsioLoop() : thread_(asio_detail::Thread::create()) {}

private:
    friend class AsioMember;
    friend class AsioClient;
    friend class AsioMonitor;
    friend class AsioStore;
    friend class AsioMaintenance;

    std::shared_ptr<asio_detail::Thread> thread_;
};

/// A Member with completion tokens. asio.hpp describes threads and lifetime.
/// @ingroup raw_requests
class AsioMember {
public:
    using executor_type = boost::asio::any_io_executor;

    /// `executor` calls the handlers that have no executor of their own. Throws like Member.
    AsioMember(executor_type executor, const AsioLoop& loop, Origin origin,
               MemberOptions options = {})
        : hosted_(std::move(executor), loop.thread_, std::move(origin), std::move(options)) {}
    /// `url` is `host[:port]` or a URL, as for Member.
    AsioMember(executor_type executor, const AsioLoop& loop, std::string_view url,
               MemberOptions options = {})
        : AsioMember(std::move(executor), loop, parse_origin(url, 8008).value(),
                     std::move(options)) {}

    executor_type get_executor() const noexcept { return hosted_.get_executor(); }

    /// `Member::start`: void(Result<Reply<typename Request::Data>>).
    template <class Request, class Token>
    auto async_call(const Request& request, CallOptions options, Token&& token) {
        using Data = Reply<typename Request::Data>;
        return hosted_.template launch<Data>(
            asio_detail::may_change(request),
            [request, options](Member& member, Callback<void(Result<Data>)> done) mutable {
                return member.start(std::move(request), options, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Member::origin`.
    Origin origin() const {
        return hosted_.call([](const Member& member) { return member.origin(); });
    }
    /// `Member::version`.
    std::optional<Version> version() const {
        return hosted_.call([](const Member& member) { return member.version(); });
    }

private:
    asio_detail::Hosted<Member> hosted_;
};

/// A Client with completion tokens.
class AsioClient {
public:
    using executor_type = boost::asio::any_io_executor;

    /// `executor` calls the handlers that have no executor of their own. Throws like Client.
    AsioClient(executor_type executor, const AsioLoop& loop, Seeds seeds,
               ClientOptions options = {})
        : hosted_(std::move(executor), loop.thread_, std::move(seeds), std::move(options)) {}
    /// `source` is a URL as for Client.
    AsioClient(executor_type executor, const AsioLoop& loop, std::string_view source,
               ClientOptions options = {})
        : AsioClient(std::move(executor), loop, Seeds::from_url(source).value(),
                     std::move(options)) {}

    executor_type get_executor() const noexcept { return hosted_.get_executor(); }

    /// `Client::start_discover`: void(Result<Discovery>).
    template <class Token>
    auto async_discover(std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<Discovery>(
            false,
            [timeout](Client& client, Callback<void(Result<Discovery>)> done) {
                return client.start_discover(timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Client::start_status`: void(Result<StatusReport>).
    template <class Token>
    auto async_status(std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<StatusReport>(
            false,
            [timeout](Client& client, Callback<void(Result<StatusReport>)> done) {
                return client.start_status(timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Client::status_delay`.
    std::chrono::milliseconds status_delay() const { return hosted_.shared().status_delay(); }
    /// `Client::known`.
    Known known() const { return hosted_.shared().known(); }
    /// `Client::remember`.
    void remember(const Known& known) { hosted_.shared().remember(known); }
    /// `Client::forget_member`.
    bool forget_member(std::string_view member, std::string_view scope = {}) {
        return hosted_.shared().forget_member(member, scope);
    }
    /// `Client::forget_cluster`.
    bool forget_cluster(std::string_view scope) { return hosted_.shared().forget_cluster(scope); }

private:
    asio_detail::Hosted<Client> hosted_;
};

/// A Monitor with completion tokens.
class AsioMonitor {
public:
    using executor_type = boost::asio::any_io_executor;

    /// `executor` calls the handlers that have no executor of their own. Throws like Monitor.
    AsioMonitor(executor_type executor, const AsioLoop& loop, Seeds seeds,
                MonitorOptions options = {})
        : hosted_(std::move(executor), loop.thread_, std::move(seeds), std::move(options)) {}
    /// `source` is a URL as for Client.
    AsioMonitor(executor_type executor, const AsioLoop& loop, std::string_view source,
                MonitorOptions options = {})
        : AsioMonitor(std::move(executor), loop, Seeds::from_url(source).value(),
                      std::move(options)) {}

    executor_type get_executor() const noexcept { return hosted_.get_executor(); }

    /// `Monitor::start_select`: void(Result<Selection>).
    template <class Token>
    auto async_select(const Selector& selector, std::chrono::milliseconds wait, Token&& token) {
        return hosted_.template launch<Selection>(
            false,
            [selector, wait](asio_detail::EventfulMonitor& object,
                             Callback<void(Result<Selection>)> done) {
                return object.monitor.start_select(selector, wait, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Monitor::start_status`: void(Result<StatusReport>).
    template <class Token>
    auto async_status(std::string_view scope, std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<StatusReport>(
            false,
            [scope = std::string(scope), timeout](asio_detail::EventfulMonitor& object,
                                                  Callback<void(Result<StatusReport>)> done) {
                return object.monitor.start_status(scope, timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Monitor::start_discover`: void(Result<Discovery>).
    template <class Token>
    auto async_discover(std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<Discovery>(
            false,
            [timeout](asio_detail::EventfulMonitor& object,
                      Callback<void(Result<Discovery>)> done) {
                return object.monitor.start_discover(timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// The next event of `Monitor::start_events`: void(Result<TopologyEvent>). Only one call may
    /// wait at a time. The first event is `current`. Up to 10,000 events are kept between two
    /// calls. If there are more, the next call gets an Error of kind `limit`, and events start
    /// again with `current`.
    template <class Token>
    auto async_event(Token&& token) {
        return hosted_.template launch<TopologyEvent>(
            false,
            [](asio_detail::EventfulMonitor& object, Callback<void(Result<TopologyEvent>)> done) {
                return object.next(std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Monitor::topology`. Thread-safe.
    std::shared_ptr<const Topology> topology(std::string_view scope = {},
                                             std::optional<int> group = std::nullopt) const {
        return hosted_.shared().monitor.topology(scope, group);
    }

    /// `Monitor::known`.
    Known known() const { return hosted_.shared().monitor.known(); }
    /// `Monitor::remember`.
    void remember(const Known& known) { hosted_.shared().monitor.remember(known); }
    /// `Monitor::forget_member`.
    bool forget_member(std::string_view member, std::string_view scope = {}) {
        return hosted_.shared().monitor.forget_member(member, scope);
    }
    /// `Monitor::forget_cluster`.
    void forget_cluster(std::string_view scope) { hosted_.shared().monitor.forget_cluster(scope); }
    /// `Monitor::close`.
    void close() { hosted_.shared().monitor.close(); }

    /// Creates a thread-safe guard for a pool. This monitor or its AsioLoop must outlive it. The
    /// function passed to `on_clear` is called on the loop's thread.
    std::unique_ptr<PoolGuard> guard(Selector selector = {}) {
        return std::make_unique<PoolGuard>(hosted_.shared().monitor, std::move(selector));
    }

private:
    template <PoolDriver>
    friend class AsioPool;
    friend class AsioMaintenance;

    asio_detail::Hosted<asio_detail::EventfulMonitor> hosted_;
};

/// A Store with completion tokens.
/// @ingroup raw_requests
class AsioStore {
public:
    using executor_type = boost::asio::any_io_executor;

    /// `executor` calls the handlers that have no executor of their own. Throws like Store.
    AsioStore(executor_type executor, const AsioLoop& loop, Seeds seeds, StoreOptions options = {})
        : hosted_(std::move(executor), loop.thread_, std::move(seeds), std::move(options)) {}
    /// `source` is the URL of a DCS, as for Store.
    AsioStore(executor_type executor, const AsioLoop& loop, std::string_view source,
              StoreOptions options = {})
        : AsioStore(std::move(executor), loop, Seeds::from_url(source).value(),
                    std::move(options)) {}

    executor_type get_executor() const noexcept { return hosted_.get_executor(); }

    /// `Store::path`.
    std::string path(std::string_view scope, std::optional<int> group = std::nullopt) const {
        return hosted_.call([&](const Store& store) { return store.path(scope, group); });
    }

    /// `Store::start_clusters`: void(Result<std::vector<Cluster>>).
    template <class Token>
    auto async_clusters(std::string_view scope, std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<std::vector<Cluster>>(
            false,
            [scope = std::string(scope), timeout](
                Store& store, Callback<void(Result<std::vector<Cluster>>)> done) {
                return store.start_clusters(scope, timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Store::start_snapshot`: void(Result<std::map<std::string, StoredKey>>).
    template <class Token>
    auto async_snapshot(std::string_view prefix, std::chrono::milliseconds timeout, Token&& token) {
        using Keys = std::map<std::string, StoredKey>;
        return hosted_.template launch<Keys>(
            false,
            [prefix = std::string(prefix), timeout](Store& store,
                                                    Callback<void(Result<Keys>)> done) {
                return store.start_snapshot(prefix, timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Store::start_fleet`: void(Result<Fleet>).
    template <class Token>
    auto async_fleet(std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<Fleet>(
            false,
            [timeout](Store& store, Callback<void(Result<Fleet>)> done) {
                return store.start_fleet(timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Store::start_write`: void(Result<StoreOutcome>). Returns an Error where `start_write`
    /// throws.
    template <class Token>
    auto async_write(const StoreWrite& write, std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<StoreOutcome>(
            true,
            [write = StoreWrite(write), timeout](
                Store& store, Callback<void(Result<StoreOutcome>)> done) mutable {
                return store.start_write(std::move(write), timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

    /// `Store::start_remove_cluster`: void(Result<StoreOutcome>); see `async_write`.
    template <class Token>
    auto async_remove_cluster(std::string_view scope, std::optional<int> group,
                              std::chrono::milliseconds timeout, Token&& token) {
        return hosted_.template launch<StoreOutcome>(
            true,
            [scope = std::string(scope), group, timeout](
                Store& store, Callback<void(Result<StoreOutcome>)> done) {
                return store.start_remove_cluster(scope, group, timeout, std::move(done));
            },
            std::forward<Token>(token));
    }

private:
    asio_detail::Hosted<Store> hosted_;
};

/// A Maintenance with completion tokens. `on_progress` is called on the loop's thread.
class AsioMaintenance {
public:
    using executor_type = boost::asio::any_io_executor;

    /// `executor` calls the handlers that have no executor of their own.
    AsioMaintenance(executor_type executor, const AsioLoop& loop, Seeds seeds,
                    MaintenanceOptions options = {})
        : hosted_(std::move(executor), loop.thread_, std::move(seeds), std::move(options)) {}
    /// `source` is a URL as for Client. Throws Failure (config) if it is invalid.
    AsioMaintenance(executor_type executor, const AsioLoop& loop, std::string_view source,
                    MaintenanceOptions options = {})
        : AsioMaintenance(std::move(executor), loop, Seeds::from_url(source).value(),
                          std::move(options)) {}
    /// Shares the source, the memory and the loop of `monitor`, which may be destroyed first.
    AsioMaintenance(executor_type executor, AsioMonitor& monitor, MaintenanceOptions options = {})
        : hosted_(std::move(executor), monitor.hosted_, std::move(options)) {}

    executor_type get_executor() const noexcept { return hosted_.get_executor(); }

    /// `Maintenance::start`: void(Result<typename Task::Report>). The functions of `dialog` run on
    /// the thread of the task, so they may wait for a user.
    template <class Task, class Token>
    auto async_run(const Task& task, const RunOptions& options,
                   const Dialog<typename Task::Report>& dialog, Token&& token) {
        using Report = typename Task::Report;
        return hosted_.template launch<Report>(
            true,
            [task = Task(task), options = RunOptions(options), dialog = Dialog<Report>(dialog)](
                Maintenance& maintenance, Callback<void(Result<Report>)> done) mutable {
                return maintenance.start(std::move(task), std::move(options), std::move(done),
                                         std::move(dialog));
            },
            std::forward<Token>(token));
    }
    /// The same without a dialog.
    template <class Task, class Token>
    auto async_run(const Task& task, const RunOptions& options, Token&& token) {
        return async_run(task, options, {}, std::forward<Token>(token));
    }

    /// `Maintenance::start_forget_member`: void(Result<bool>).
    template <class Token>
    auto async_forget_member(std::string_view member, std::string_view scope, Token&& token) {
        return hosted_.template launch<bool>(
            true,
            [member = std::string(member), scope = std::string(scope)](
                Maintenance& maintenance, Callback<void(Result<bool>)> done) {
                return maintenance.start_forget_member(member, scope, std::move(done));
            },
            std::forward<Token>(token));
    }
    /// `Maintenance::forget_cluster`.
    void forget_cluster(std::string_view scope) { hosted_.shared().forget_cluster(scope); }

private:
    asio_detail::Hosted<Maintenance> hosted_;
};

}  // namespace patroni
