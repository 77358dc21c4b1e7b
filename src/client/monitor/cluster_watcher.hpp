#pragma once

#include "dcs/backend.hpp"
#include "entry_points/store_watcher.hpp"
#include "monitor/cluster_table.hpp"
#include "monitor/hung_poolers.hpp"
#include "monitor/member_watcher.hpp"
#include "monitor/member_witness.hpp"
#include "monitor/read_choice.hpp"
#include "monitor/rest_api_warnings.hpp"
#include "monitor/source_check.hpp"
#include "monitor/store_warning.hpp"
#include "requests/dispatcher.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/topology.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace patroni {

inline Error monitor_closed() {
    return Error{.kind = ErrorKind::cancelled, .message = "the Monitor was closed"};
}
inline Error selection_cancelled() {
    return Error{.kind = ErrorKind::cancelled, .message = "the selection was cancelled"};
}
Error cluster_forgotten();

/// The work of a Monitor on its event loop: passes the events of the DCS and the answers of the
/// members to each cluster, and its changes to the listeners and selections. Callbacks may call any
/// function, even `stop`.
class ClusterWatcher final : public monitor::MemberWatcher::Host,
                             public monitor::SourceCheck::Host,
                             public std::enable_shared_from_this<ClusterWatcher> {
public:
    using Listener = Callback<void(const TopologyEvent&)>;
    /// A listener that wants the events of the replicas too, even if that costs requests.
    struct Observer {
        Listener listener;
    };
    using SelectionCallback = Callback<void(Result<Selection>)>;

    /// `store` is nullptr if the seeds name members. `http` must outlive this object.
    ClusterWatcher(transport::HttpClient& http, Seeds seeds, dcs::Backend* store,
                   std::shared_ptr<const TlsSettings> member_tls, const Known& known,
                   routing::LiveCluster::Options options);

    /// `log` gets the warnings about clusters that are awaited.
    void start(Log log = {});
    /// No callback runs after this.
    void stop();

    /// They return the number for `remove`.
    int add(Listener listener);
    int add(Observer observer);
    int add(Selector selector, std::chrono::milliseconds timeout, SelectionCallback done);
    void remove(int number);
    /// Ends the pending selections, and all later ones.
    void refuse_selections();
    /// See `Monitor::forget_cluster`.
    void forget(const std::string& requested);
    /// See `ClusterTable::resolve`.
    std::string resolve(const std::string& scope) const { return clusters_.resolve(scope); }

    /// What the program uses decides which requests are sent. A selection does this itself.
    void add_interest(const std::string& scope, requests::Interest interest);

    /// Errors of a program's own connections to PostgreSQL; see PoolGuard.
    void report_refused(const Selector& pool, const HostPort& postgres, ErrorKind kind);
    void report_lost_session(const Selector& pool, const HostPort& postgres);
    /// For a failure that shows only that another server may have the address by now.
    void report_dropped(const Selector& pool, const HostPort& postgres);
    /// The program has replaced this leader. If it still counts as writable, writes wait as in R5.
    void report_former_leader(const Selector& cluster, const PublishedMember& former);
    /// While a server is hung, a member that was reported as refusing stays unreachable.
    void report_hung(const Selector& pool, const HostPort& postgres, bool is_hung);
    void report_hung_pooler(const HostPort& pooler, bool is_hung);
    const monitor::HungPoolers& hung_poolers() const noexcept { return hung_poolers_; }
    /// Reads prefer other members for a while. Writes are not affected.
    void report_full(const Selector& pool, const HostPort& postgres);

    /// For the open connections of a pool. Also measures members that could take some of them, but
    /// runs no callback.
    monitor::Destinations destinations(const Topology& topology, const Selector& selector);

    /// Thread-safe.
    std::shared_ptr<const Topology> topology(const std::string& scope,
                                             std::optional<int> group) const {
        return clusters_.topology(scope, group);
    }
    /// Records that the loop is running. After a freeze, it first suspends the permissions until
    /// each leader has responded again. A timer calls it from the first selection on.
    void renew_write_permissions();
    /// See `WritePermission::from_now`. Renew it first.
    std::chrono::milliseconds write_permission(const std::string& scope,
                                               std::optional<int> group) const {
        return clusters_.write_permission(scope, group);
    }
    /// False if the cluster has had a write permission, which has ended. Thread-safe.
    bool may_write(const std::string& scope, std::optional<int> group) const {
        return !clusters_.has_lost_write_permission(scope, group);
    }
    /// Thread-safe.
    const std::shared_ptr<roster::Roster>& roster() const noexcept { return roster_; }

    monitor::StoreWarning& store_warning() noexcept { return store_warning_; }
    requests::Dispatcher& dispatcher() const noexcept { return *dispatcher_; }
    /// The Dispatcher calls it for the requests of a cluster.
    void on_answer(const monitor::Name& name, const requests::Request& request,
                   const requests::Answer& answer);
    /// nullptr if it is not watched.
    const routing::LiveCluster* live_cluster(const std::string& scope,
                                             std::optional<int> group) const {
        const WatchedCluster* cluster = clusters_.find(scope, group);
        return cluster != nullptr ? &cluster->live : nullptr;
    }
    /// Why the source does not provide the state of this cluster. Empty if it does, or if its first
    /// response is still to come.
    std::string source_problem(const Selector& selector);
    /// See `discovery::label_hint`.
    std::string label_hint() const;
    /// Receives the RestApiWarnings, and those about reads that go to the leader.
    void set_warning_log(Log log) { warning_log_ = std::move(log); }
    /// Returns nullptr if the cluster is not known yet.
    Result<monitor::WatchedCluster*> find_cluster(const Selector& selector);
    std::optional<Error> doubt_of_scope(const Selector& selector) const;

private:
    using Time = requests::Time;
    using Name = monitor::Name;
    using WatchedCluster = monitor::WatchedCluster;
    using Source = routing::RouteRules::Source;

    struct PendingSelection {
        Selector selector;
        SelectionCallback done;
        std::unique_ptr<transport::LoopTimer> timer;
        Time deadline;
        std::optional<Name> awaited_cluster = std::nullopt;
        std::optional<Time> retry_at = std::nullopt;  ///< Even if nothing changes.
    };

    // The DCS
    void on_store_event(const StoreEvent& event);
    void on_store_connected(const std::string& endpoint);
    void on_store_lost(std::optional<Error> error);
    void on_store_read();
    void on_store_caught_up();
    void on_cluster_changed(const Name& name, const std::shared_ptr<const Cluster>& cluster);
    void on_watch_ended(const Error& error);
    void set_source(Source source);
    void find_missing_reason();

    // The members
    void on_clusters_listed() override { is_complete_ = true; }
    void on_cluster_unlisted(const Name& name) override { on_cluster_changed(name, nullptr); }
    void drop_unused_contacts();
    void warn_of_rest_apis(const Topology& now);
    std::vector<monitor::MemberWitness::Expected> members_on(const std::string& host);

    // Clusters
    std::unique_ptr<WatchedCluster> make_cluster(const Name& name);
    void publish_initial_state() override;
    void publish_changes(WatchedCluster& cluster) override;
    void publish_all();
    void state_needs(WatchedCluster& cluster);
    void notify_listeners(const TopologyEvent& event);
    /// Empty if the source has just listed the members, and they are those of one cluster.
    std::string source_remark(const Topology& now) const;
    TopologyEvent end_event() const;
    template <class Function>
    void report(const Selector& pool, const HostPort& postgres, Function function);

    // cluster_watcher_forget.cpp
    void end_selections_of(const std::string& scope);
    void notify_forgotten(const std::shared_ptr<const Topology>& last);
    void forget_members_of(const std::string& scope);

    // Selections: cluster_watcher_selections.cpp
    std::optional<Result<Selection>> select(PendingSelection& pending);
    const TopologyMember* choose(WatchedCluster& cluster, const Topology& usable,
                                 PendingSelection& pending);
    monitor::ReadChoice& read_choice(const Topology& topology);
    void note_awaited_clusters();
    bool has_found_cluster() override;
    std::optional<Error> why_awaited(const std::string& scope) override;
    std::string missing_cluster_text(const Selector& selector) const;
    void retry_selections() override;
    void try_selection(int number);
    void end_selection(int number, Result<Selection> result);
    Error selection_timeout(const Selector& selector);

    transport::HttpClient& http_;
    Seeds seeds_;
    dcs::Backend* store_;
    const std::shared_ptr<roster::Roster> roster_;
    std::map<std::string, routing::LiveCluster::Addresses> known_addresses_;  ///< By cluster.
    routing::LiveCluster::Options options_;
    Source source_;
    bool is_stopped_ = false;
    std::optional<Error> watch_error_;  ///< The DCS rejected the watch for good.

    std::shared_ptr<StoreWatcher> watch_;
    transport::LoopTimer store_timer_;  ///< Waits for the first data after a start or a loss.
    monitor::StoreWarning store_warning_;
    std::string store_endpoint_;
    bool has_read_store_ = false;
    bool is_catching_up_ = false;  ///< The members may have reported more than the DCS has.
    std::optional<Error> store_error_;
    std::string missing_in_store_;  ///< Why the requested cluster is missing.

    std::shared_ptr<requests::Dispatcher> dispatcher_;
    std::shared_ptr<monitor::SourceCheck> source_check_;
    std::shared_ptr<monitor::MemberWitness> witness_;  ///< nullptr after `stop`.
    monitor::ClusterTable clusters_;
    transport::LoopTimer renewal_timer_;
    std::optional<monitor::MemberWatcher> members_;  ///< From `start` on.
    std::size_t kept_contacts_ = 0;
    Log warning_log_;
    monitor::RestApiWarnings rest_api_warnings_;
    bool is_complete_ = false;  ///< The initial state of all clusters is known.

    bool refuses_selections_ = false;
    int last_number_ = 0;
    std::map<int, std::shared_ptr<Listener>> listeners_;
    std::set<int> observers_;  ///< Among the listeners.
    std::map<int, PendingSelection> selections_;
    std::map<Name, monitor::ReadChoice> read_choices_;
    monitor::HungPoolers hung_poolers_;
};

}  // namespace patroni
