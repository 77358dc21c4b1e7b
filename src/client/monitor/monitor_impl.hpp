#pragma once

#include "codec/status_access.hpp"
#include "entry_points/call_loop.hpp"
#include "monitor/cluster_watcher.hpp"
#include "monitor/hang_watch.hpp"
#include "monitor/identity_checks.hpp"
#include "monitor/notice_log.hpp"
#include "monitor/status_calls.hpp"

#include <patroni/monitor.hpp>
#include <patroni/outcome.hpp>

#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>
#include <thread>
#include <utility>

namespace patroni {

/// A ClusterWatcher with its event loop, and a thread for the loop if the user has no Runtime.
/// The Monitor shares it with each PoolGuard, so they can be destroyed in any order.
class [[gnu::visibility("hidden")]] Monitor::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, MonitorOptions options);
    ~Impl();
    /// The deleter for the last owner, which can be on any thread.
    static void destroy(Impl* impl);

    Runtime& runtime() const noexcept { return runtime_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }
    bool has_own_thread() const noexcept { return own_ != nullptr; }
    ClusterWatcher& watcher() const noexcept { return *watcher_; }

    /// For reads of the cluster that the watcher does not make.
    struct Source {
        Seeds seeds;
        TlsSettings member_tls;
    };
    const Source& source() const noexcept { return source_; }

    /// What the Monitor remembers. Thread-safe.
    const std::shared_ptr<roster::Roster>& roster() const noexcept { return watcher_->roster(); }
    /// Replaces the defaults of `status`. Call it before the loop runs.
    void set_status_options(ClientOptions options) {
        status_calls_->set_options(std::move(options));
    }
    /// As in Monitor, but `done` is also called after `detach_user`. Thread-safe.
    Operation start_status(std::string scope, std::chrono::milliseconds timeout,
                           Callback<void(Result<StatusReport>)> done) const;
    Operation start_discover(std::chrono::milliseconds timeout,
                             Callback<void(Result<Discovery>)> done) const;
    /// Waits for `start(done)`, for the function of Monitor with this name.
    template <class T, class Start>
    T block(std::string_view name, Start start) const;

    /// Thread-safe.
    void close();
    /// Thread-safe.
    void forget(std::string scope);
    /// If the program has replaced the leader of `before`, no later selection returns that one as
    /// the primary. Without a DCS, it would otherwise remain until the next poll. Thread-safe.
    void report_change(const Cluster& before, const std::optional<Outcome>& outcome) const;
    /// Drops the callbacks and selections of the Monitor's user, and keeps watching.
    void detach_user();
    std::stop_token user_detached() const noexcept { return user_detached_.get_token(); }

    /// The program uses the whole topology of this cluster, not only its primary. Thread-safe.
    void observe(std::string_view scope);

    // As in Monitor, but they cause no requests for the topology.
    std::shared_ptr<const Topology> topology(std::string_view scope,
                                             std::optional<int> group) const;
    Selection select_until(std::stop_token stop, Selector selector, std::chrono::milliseconds wait,
                           std::stop_token caller_gone = {}) const;
    Operation start_events(ClusterWatcher::Listener listener) const;

    /// True if the write permission of this cluster is valid. Otherwise it first waits a few
    /// seconds for the loop to catch up. Thread-safe.
    bool await_write_permission(const Selector& pool) const;

    /// Calls `function(watcher)` on the loop, unless the monitor ends before. Thread-safe.
    template <class Function>
    void post(Function function) const {
        runtime_.post([weak = std::weak_ptr(watcher_), function = std::move(function)]() mutable {
            if (const auto watcher = weak.lock()) {
                function(*watcher);
            }
        });
    }

    /// See `HangWatch::add`. Thread-safe.
    void watch_for_hangs(std::weak_ptr<ReadPool> pool) const;

    /// Finds out whether a new connection may be used, within two seconds. After an Error, close
    /// it and select again. `done` is called on the loop, unless the monitor ends. Thread-safe.
    void start_identity_check(monitor::ConnectedServer server,
                              Callback<void(Result<void>)> done) const;
    /// For a program that wants only the warnings of these checks. Call it before the loop runs.
    void set_identity_log(Log log) { identity_checks_->set_log(std::move(log)); }
    /// Passes a notice of this server to the log. Thread-safe.
    void log_notice(const HostPort& postgres, monitor::Notice notice) const;
    /// See `NoticeLog::on_session_opened`. Thread-safe.
    void report_session_opened(const HostPort& postgres) const;
    /// See `ClusterWatcher::report_dropped`. Thread-safe.
    void report_dropped(const Selector& pool, const HostPort& postgres) const {
        post([pool, postgres](ClusterWatcher& watcher) { watcher.report_dropped(pool, postgres); });
    }

    /// Adds a listener or a selection, which the Operation removes. Thread-safe.
    template <class... Arguments>
    Operation add(Arguments... arguments) const;

private:
    /// Only with its own thread, and not on that thread.
    void run_and_wait(const std::function<void()>& work);
    /// Calls `start(status_calls)` on the loop, and returns an Operation for any thread.
    template <class Start>
    Operation start_on_loop(Start start) const;

    const Source source_;
    std::stop_source user_detached_;
    std::unique_ptr<Runtime> own_;
    Runtime& runtime_;
    CallLoop loop_;
    std::unique_ptr<dcs::Backend> store_;  ///< nullptr if the seeds name members.
    std::shared_ptr<ClusterWatcher> watcher_;
    std::shared_ptr<HangWatch> hang_watch_;
    std::shared_ptr<monitor::IdentityChecks> identity_checks_;
    std::shared_ptr<monitor::StatusCalls> status_calls_;
    std::shared_ptr<monitor::StoreWarning::Listener> store_log_;
    std::shared_ptr<monitor::NoticeLog> notice_log_;
    std::stop_source closed_;  ///< Ends blocked selections, even if the loop is not running.
    std::mutex observed_mutex_;
    std::set<std::string, std::less<>> observed_;  ///< Scopes.
    std::thread thread_;
};

inline const std::shared_ptr<Monitor::Impl>& impl_of(Monitor& monitor) noexcept {
    return StatusAccess::impl(monitor);
}

}  // namespace patroni
