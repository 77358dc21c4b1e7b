#pragma once

#include "base/cluster_name.hpp"
#include "dcs/backend.hpp"
#include "entry_points/store_watcher.hpp"
#include "monitor/member_prober.hpp"
#include "monitor/overload.hpp"
#include "status/status_round.hpp"
#include "topology/cluster_choice.hpp"
#include "topology/live_cluster.hpp"

#include <patroni/seeds.hpp>
#include <patroni/topology.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patroni {

inline Error monitor_closed() {
    return Error{.kind = ErrorKind::cancelled, .message = "the Monitor was closed"};
}
inline Error selection_cancelled() {
    return Error{.kind = ErrorKind::cancelled, .message = "the selection was cancelled"};
}

/// The work of a Monitor on its event loop: watches the DCS, polls the members while no DCS
/// responds, and keeps a LiveCluster for each cluster. Callbacks may call any function, even
/// `stop`.
class ClusterWatcher : public std::enable_shared_from_this<ClusterWatcher> {
public:
    using Listener = Callback<void(const TopologyEvent&)>;
    using SelectionCallback = Callback<void(Result<Selection>)>;

    /// `store` is nullptr if the seeds name members. `http` must outlive this object.
    ClusterWatcher(transport::HttpClient& http, Seeds seeds, dcs::Backend* store,
                   std::shared_ptr<const TlsSettings> member_tls, Discovery known,
                   topology::LiveCluster::Options options);

    void start();
    /// No callback runs after this.
    void stop();

    /// Both return the number for `remove`.
    int add(Listener listener);
    int add(Selector selector, std::chrono::milliseconds timeout, SelectionCallback done);
    void remove(int number);
    /// Ends the pending selections, and all later ones.
    void refuse_selections();

    /// Errors of a program's own connections to PostgreSQL; see PoolGuard.
    void report_refused(const Selector& pool, const HostPort& postgres, ErrorKind kind);
    void report_lost_session(const Selector& pool, const HostPort& postgres);
    /// While a server is hung, a member that was reported as refusing stays unreachable.
    void report_hung(const Selector& pool, const HostPort& postgres, bool is_hung);

    /// Thread-safe.
    std::shared_ptr<const Topology> topology(const std::string& scope,
                                             std::optional<int> group) const;
    /// How long from now writes to the present primary stay safe without further news. 0 for an
    /// unknown cluster. Thread-safe.
    std::chrono::milliseconds write_permission(const std::string& scope,
                                               std::optional<int> group) const;
    /// Thread-safe.
    Discovery known() const { return roster_->known(); }

private:
    using Time = std::chrono::steady_clock::time_point;
    using Name = std::pair<std::string, std::optional<int>>;  ///< Scope and Citus group.
    struct ClusterEntry {
        ClusterEntry(ClusterWatcher& watcher, const Name& name);
        topology::LiveCluster live;
        RequestBudget budget;
        MemberProber prober;
        std::shared_ptr<const Cluster> stored;  ///< In the DCS; nullptr: it has no keys there.
        Time measured_at;
        Overload overload = Overload::none;
        bool needs_probe = false;
        bool is_urgent = false;     ///< A selection waits for its primary.
        bool is_unsettled = false;  ///< It is polled as often as the members can bear.
    };
    struct Published {
        std::shared_ptr<const Topology> cluster;
        topology::LockTiming timing;
    };
    struct PendingSelection {
        Selector selector;
        SelectionCallback done;
        std::unique_ptr<transport::LoopTimer> timer;
        Time deadline;
        const ClusterEntry* cluster = nullptr;  ///< That it waits for. Only for comparisons.
    };

    // The DCS
    void on_store_event(const StoreEvent& event);
    void on_store_connected(const std::string& endpoint);
    void on_store_lost(std::optional<Error> error);
    void on_store_read();
    void on_store_caught_up();
    void on_cluster_changed(const Name& name, const std::shared_ptr<const Cluster>& cluster);
    void on_watch_ended(const Error& error);
    void set_source(topology::RouteRules::Source source);
    void find_missing_reason();

    // The members, while no DCS responds: cluster_watcher_polls.cpp
    void prepare_polls_of_containers();
    bool is_wanted(const std::string& scope, const std::string& system_identifier) const;
    bool needs_polls() const;
    void poll_members();
    void require_overview(const Name& name, const ClusterEntry& cluster);
    topology::LiveCluster::Overview overview_of(const ClusterStatus& status) const;
    void schedule_poll();
    Time next_poll_at();
    std::chrono::milliseconds wanted_poll_interval() const;
    std::shared_ptr<roster::Roster> members_to_poll() const;
    void on_poll_ended(Result<StatusReport> report, Time started_at);
    void discard_report(const StatusReport& report);
    void on_report(const StatusReport& report, Time started_at);
    bool is_followed(const ClusterStatus& status) const;
    bool on_namesakes(const Name& name, const topology::Namesakes& clusters, Time started_at);
    void check_unlisted_members(const ClusterStatus& status);
    std::string why_missing(const StatusReport& report) const;
    void on_silent_poll(const std::set<Name>& reported, Time started_at);
    void remove_unlisted(const std::set<Name>& reported);
    bool has_other_scope(const std::string& scope) const;
    Name name_of(const std::string& scope) const;
    static std::string text_of(const Name& name) {
        return ClusterName{name.first, name.second}.text();
    }

    // Clusters
    ClusterEntry& entry(const Name& name);
    void remove_cluster(const Name& name);
    /// `function` may add and remove clusters, and stop this object.
    template <class Function>
    void for_each_cluster(Function function) {
        std::vector<Name> names;
        for (const auto& [name, cluster] : clusters_) {
            names.push_back(name);
        }
        for (const Name& name : names) {
            if (const auto found = clusters_.find(name); found != clusters_.end() && !is_stopped_) {
                function(name, *found->second);
            }
        }
    }
    void publish_initial_state();
    void publish_changes(ClusterEntry& cluster);
    void update_requests(ClusterEntry& cluster);
    void notify_listeners(const TopologyEvent& event);
    /// Empty if the source has just listed the members, and they are those of one cluster.
    std::string source_remark(const Topology& now) const;
    TopologyEvent end_event() const;
    template <class Function>
    void report(const Selector& pool, const HostPort& postgres, Function function);

    /// Without a scope returns the only cluster, without a group the Citus coordinator. nullptr:
    /// none matches, or several do.
    template <class Clusters>
    static auto* find(Clusters& clusters, const std::string& scope, std::optional<int> group) {
        using Found = decltype(&clusters.begin()->second);
        if (clusters.empty()) {
            return Found(nullptr);
        }
        const std::string& first = clusters.begin()->first.first;
        if (scope.empty() && first != clusters.rbegin()->first.first) {
            return Found(nullptr);
        }
        const std::string& wanted = scope.empty() ? first : scope;
        const auto found = clusters.lower_bound({wanted, group});
        const bool matches = found != clusters.end() && found->first.first == wanted &&
                             (!group || found->first.second == group);
        return matches ? &found->second : Found(nullptr);
    }

    // Selections: cluster_watcher_selections.cpp
    Result<ClusterEntry*> find_cluster(const Selector& selector);
    static void measure(ClusterEntry& cluster, const std::vector<const TopologyMember*>& matching);
    std::optional<Result<Selection>> select(const Selector& selector);
    void retry_selections();
    void try_selection(int number);
    void end_selection(int number, Result<Selection> result);
    Error selection_timeout(const Selector& selector);

    transport::HttpClient& http_;
    Seeds seeds_;
    dcs::Backend* store_;
    std::shared_ptr<const TlsSettings> member_tls_;
    std::shared_ptr<roster::Roster> roster_;
    std::map<std::string, topology::LiveCluster::Addresses> known_addresses_;  ///< By cluster.
    topology::LiveCluster::Options options_;
    topology::RouteRules::Source source_;
    bool is_stopped_ = false;
    std::optional<Error> watch_error_;  ///< The DCS rejected the watch for good.

    std::shared_ptr<StoreWatcher> watch_;
    std::string endpoint_;  ///< Of the DCS.
    bool has_read_store_ = false;
    std::optional<Error> source_error_;  ///< Why the DCS, or the members, do not respond.

    transport::LoopTimer poll_timer_;
    bool is_polling_ = false;
    bool has_polled_ = false;  ///< Since the DCS was last read.
    /// The last poll followed the loss of the DCS, which all clients notice at the same time.
    bool has_polled_with_all_clients_ = false;
    static constexpr std::chrono::milliseconds k_poll_timeout{2000};
    /// Short for a poll at the start, because a selection may be pending. Not for the first one
    /// after the loss of the DCS: its checks for a hang would get too little time to connect.
    /// Nor with registrator.
    std::chrono::milliseconds poll_timeout_{300};
    std::shared_ptr<RoundMemory> poll_memory_ = std::make_shared<RoundMemory>(
        RoundMemory{.reader = OverviewSchedule::Reader::monitor,
                    .is_repeated = true,
                    .names = roster::ContainerNames(roster::ContainerNames::Lifetime::lasting)});
    std::optional<Time> polled_at_;  ///< The end of the last poll.
    RequestBudget source_budget_;    ///< For requests that no cluster pays for.
    std::string source_problem_;  ///< Why the members could not be listed by a source without DCS.

    std::map<Name, std::unique_ptr<ClusterEntry>> clusters_;
    /// Without a DCS, a choice outlives its cluster, so that no other one takes its place.
    std::map<Name, topology::ClusterChoice> choices_;
    std::set<std::string> unlisted_members_;  ///< Of the requested cluster, in the last poll.
    std::size_t probed_clusters_ = 0;
    bool is_complete_ = false;    ///< The initial state of all clusters is known.
    std::string missing_reason_;  ///< Why the requested cluster is missing.
    /// The cluster of selections without a scope. It never changes, even if that cluster is
    /// removed. Only the loop writes it, with `mutex_`.
    std::string default_scope_;

    bool refuses_selections_ = false;
    int last_number_ = 0;
    std::map<int, std::shared_ptr<Listener>> listeners_;
    std::map<int, PendingSelection> selections_;

    mutable std::mutex mutex_;
    std::map<Name, Published> newest_;
};

}  // namespace patroni
