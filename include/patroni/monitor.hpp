#pragma once

#include <patroni/log.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/status.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/tls_settings.hpp>
#include <patroni/types/topology.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// Options of a Monitor.
struct MonitorOptions {
    /// For members that use HTTPS.
    TlsSettings member_tls = {};
    /// The result of `Monitor::known` in an earlier run. Needed only if the program may start while
    /// the DCS is down, or while registrator's keys have expired.
    Known known = {};
    /// How long a former leader keeps its connections while no member holds the leader lock, and
    /// its Patroni may still acquire it again. Does not apply if the lock has expired, or if its
    /// own status confirms that it may remain primary. conformance/rules.md has the cases.
    std::chrono::milliseconds lock_grace{1000};
    /// If true, writes wait as soon as a switchover is requested, not only when the leader refuses
    /// them. Fewer connections fail, but all clients wait slightly longer.
    bool early_hold = false;
    /// How long before an announced switchover or restart the member stops receiving new
    /// connections. Connections returned to a pool are not reused; see `TopologyMember::draining`.
    /// 0: only when the member has stopped.
    std::chrono::milliseconds planned_hold{500};
    /// If the switchover or restart does not happen, connections resume this long after the
    /// announced time.
    std::chrono::milliseconds hold_limit{15'000};
    /// Receives events with a level, including one for each request.
    Log log = {};
};

/// Keeps a live view of one cluster, or of all clusters in a DCS, and selects members to connect
/// to:
///
///     patroni::Monitor monitor{patroni::Seeds::etcd3("10.0.0.1,10.0.0.2", "batman").value()};
///     patroni::Selection primary = monitor.select({}, std::chrono::seconds(30));
///     connect(primary.postgres);
///
/// It watches the DCS and detects a change within milliseconds. It queries members only if needed:
/// after a leader change, or while the DCS does not respond. It also works if only the DCS or only
/// members (`Seeds::api`) are reachable. docs/library/topology.md describes how it handles a
/// failover, and docs/operations/load.md how many requests it sends.
///
/// A monitor runs on its own thread or on the caller's Runtime. All functions are thread-safe.
/// Callbacks are called on the monitor's thread, one at a time, and never from within the function
/// that registers them.
///
/// A monitor can be a global variable. Its thread then runs during `exit`, so the library
/// initializes OpenSSL with `OPENSSL_INIT_NO_ATEXIT` when it is loaded.
///
/// An exception from a callback or from the log does not disturb the monitor. All callbacks get
/// the current event and later ones, including the callback that has thrown. On a Runtime, `run()`
/// throws the exception. A monitor with its own thread discards it and logs a warning.
///
/// After `fork`, the monitor belongs to the parent; see Runtime. In the child, `topology` returns
/// nullptr, and the other functions throw Failure (config). The child may destroy its copy, and
/// create a new monitor.
class Monitor {
public:
    /// Runs on its own thread. `source` is a URL as for Client. Throws Failure (config, unsupported
    /// or limit).
    explicit Monitor(std::string_view source, MonitorOptions options = {});
    /// Runs on its own thread, with any source. Throws like the first constructor.
    explicit Monitor(Seeds seeds, MonitorOptions options = {});
    /// Uses the caller's event loop, which must outlive the monitor, its pools and its guards.
    /// Destroy the monitor on the loop's thread, or while the loop is not running.
    Monitor(Runtime& runtime, Seeds seeds, MonitorOptions options = {});
    /// No callback is called after this. A monitor with its own thread must not be destroyed from
    /// one of its callbacks. If a Pool or PoolGuard still uses it, it keeps watching for them.
    ~Monitor();
    Monitor(const Monitor&) = delete;
    Monitor& operator=(const Monitor&) = delete;

    /// The latest view of a cluster. An empty `scope` means the only cluster, or the one that
    /// `select` has used without a scope. Without a `group`, a Citus cluster returns its
    /// coordinator. nullptr if nothing is known about the cluster yet, and in a child process.
    /// Keep the result in a variable while you use a pointer or reference into it.
    ///
    /// Without a DCS, the replicas are queried only once the program has called this, selected a
    /// replica or started events. So the first result can have an old state of a replica.
    std::shared_ptr<const Topology> topology(std::string_view scope = {},
                                             std::optional<int> group = std::nullopt) const;

    /// Returns the members that the monitor has found. Save them with `known_to_json`.
    Known known() const;
    /// Adds what a Client or another Monitor of the same source knows. The newer facts are kept.
    void remember(const Known& known);

    /// Like `Client::status`, with what the monitor remembers. It reports only the cluster `scope`.
    /// An empty `scope` means `Seeds::scope`, or else all
    /// clusters. Simultaneous calls share their requests, but no report is older than its call.
    /// A zero `timeout` means `Client::default_timeout`. A simultaneous `forget_cluster` can double
    /// it.
    ///
    /// Throws like `Client::status`, and Failure (cancelled) after `close`. Like `select`, it must
    /// not be called from a callback.
    StatusReport status(std::string_view scope = {}, std::chrono::milliseconds timeout = {});
    /// Like `Client::discover`; see `status`.
    Discovery discover(std::chrono::milliseconds timeout = {});
    /// Asynchronous version of `status`. The callback is called once.
    Operation start_status(std::string_view scope, std::chrono::milliseconds timeout,
                           Callback<void(Result<StatusReport>)> done);
    /// Asynchronous version of `discover`. The callback is called once.
    Operation start_discover(std::chrono::milliseconds timeout,
                             Callback<void(Result<Discovery>)> done);

    /// Stops reporting a member that was removed for good; see `Client::forget_member`.
    bool forget_member(std::string_view member, std::string_view scope = {});

    /// Forgets a cluster that was deleted: its members get no more requests, and a cluster that is
    /// created with this scope counts as a new one. Only new pools and guards can use that one.
    /// Those that exist lose their connections, and such a pool throws Failure (not_found).
    ///
    /// Waiting selections of that cluster fail in the same way. A cluster that the source still
    /// lists is found again. On a Runtime or in a callback, it takes effect on the loop, before any
    /// later selection. Otherwise it waits for that.
    void forget_cluster(std::string_view scope);

    /// Waits for a suitable member and returns it. If there are several, it returns one of the
    /// nearest. A member must have responded first, so the first call can take a few milliseconds
    /// longer.
    ///
    /// Throws Failure:
    /// - `timeout`, with the reason for each member;
    /// - `unsupported` if waiting cannot help, for example for the primary of a standby cluster;
    /// - `config` if the scope is missing or no cluster can be watched, or if a name fits two
    ///   members or two clusters (see `Seeds::RegistratorOptions::system_identifier`);
    /// - `cancelled` after `close`;
    /// - the error of the source if it has never responded. If waiting cannot cure that mistake,
    ///   such as another protocol, it is thrown within 2 seconds. The monitor keeps trying.
    ///
    /// Do not call it from a callback. On a Runtime, another thread must be running the loop.
    /// Otherwise it would deadlock.
    Selection select(Selector selector = {},
                     std::chrono::milliseconds wait = std::chrono::seconds(30));
    /// Like `select`, but also throws Failure (cancelled) when a stop is requested.
    Selection select_until(std::stop_token stop, Selector selector = {},
                           std::chrono::milliseconds wait = std::chrono::seconds(30));

    /// Asynchronous version of `select`. The callback is called once.
    Operation start_select(Selector selector, std::chrono::milliseconds wait,
                           Callback<void(Result<Selection>)> done);

    /// Calls `told` with `current` for each cluster, then with every change in the order of the
    /// DCS, until the operation is cancelled.
    Operation start_events(Callback<void(const TopologyEvent&)> told);

    /// Ends all waiting and future selections with the error `cancelled`. Call it before you join
    /// threads that may be in `select`. The monitor keeps watching until it is destroyed, so a
    /// PoolGuard still protects the connections that are in use. No effect in a child process.
    void close();

    /// @cond
    class Impl;
    /// @endcond

private:
    friend struct StatusAccess;
    std::shared_ptr<Impl> impl_;
};

}  // namespace patroni
