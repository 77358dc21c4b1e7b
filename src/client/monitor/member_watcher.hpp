#pragma once

#include "listing/member_list.hpp"
#include "monitor/cluster_table.hpp"
#include "requests/dispatcher.hpp"
#include "transport/loop_timer.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace patroni::monitor {

/// Keeps the clusters of a Monitor current from the members' own responses, while no DCS responds.
class MemberWatcher {
public:
    /// The Monitor's side. Each function may stop this object.
    class Host {
    public:
        virtual ~Host() = default;
        /// The table has all clusters that the source shows now.
        virtual void on_clusters_listed() = 0;
        virtual void on_cluster_unlisted(const Name& name) = 0;
        virtual void publish_changes(WatchedCluster& cluster) = 0;
        virtual void publish_initial_state() = 0;
    };

    /// `host` owns this object and the other arguments.
    MemberWatcher(std::weak_ptr<Host> host, Seeds& seeds, roster::Roster& roster,
                  ClusterTable& clusters, requests::Dispatcher& dispatcher,
                  boost::asio::io_context& context);

    /// Begins to list the members. For a DCS that was never read, pass its error.
    void start(std::optional<Error> store_error = std::nullopt);
    /// Ends that. It can be started again.
    void stop();

    /// The members of this cluster are the last ones that the DCS had.
    void on_store_lost(WatchedCluster& cluster);
    /// For the requests of a cluster.
    void on_answer(const Name& name, const requests::Request& request,
                   const requests::Answer& answer);
    void note_leader(const Name& name, const WatchedCluster& cluster);
    /// A selection waits for a cluster that is not known.
    void set_awaits_cluster(bool awaits);
    /// Removes a cluster from the roster and the list. Call `list_again` afterwards.
    void forget(const std::string& scope);
    void list_again();

    /// Why no member is known or responds.
    const std::optional<Error>& error() const noexcept { return error_; }
    std::string problem() const { return list_ ? list_->problem() : ""; }
    /// Why the requested cluster is missing. Empty if it may still appear.
    const std::string& missing_reason() const noexcept { return missing_reason_; }
    /// Why a selection without a scope must wait.
    const std::optional<Error>& doubt_of_only_scope() const noexcept { return doubt_; }
    std::set<Origin> addresses() const { return list_ ? list_->addresses() : std::set<Origin>(); }

private:
    void on_own_answer(const requests::Request& request, const requests::Answer& answer);
    void pass_to_overview(listing::OverviewNeeds& overview, const requests::Request& request,
                          const requests::Answer& answer);
    void request_report();
    void update();
    void state_needs();
    void make_report();
    void on_report(const observe::ObservedClusters& report);
    void report_without_list(const Name& name, WatchedCluster& cluster);
    bool is_wanted(const std::string& scope, const std::string& system_identifier) const;
    bool is_followed(const observe::ObservedCluster& observed) const;
    bool has_other_scope(const std::string& scope) const;
    bool awaits_overview(WatchedCluster& cluster, const observe::Namesakes& namesakes);
    bool on_namesakes(const Name& name, const observe::Namesakes& namesakes);
    void check_unlisted_members(const observe::ObservedCluster& observed);
    std::string why_missing(const observe::ObservedClusters& report) const;

    std::weak_ptr<Host> host_;
    Seeds& seeds_;
    roster::Roster& roster_;
    ClusterTable& clusters_;
    requests::Dispatcher& dispatcher_;
    transport::LoopTimer timer_;

    requests::OwnerId owner_ = 0;
    std::size_t own_results_ = 0;
    std::unique_ptr<listing::MemberList> list_;  ///< nullptr while it is stopped.
    std::optional<requests::Time> report_due_;
    requests::Time updated_at_{};
    bool was_incomplete_ = false;  ///< The last update has made no report.
    bool has_cluster_ = false;     ///< In the last report.
    bool awaits_cluster_ = false;
    std::set<Name> leaderless_;               ///< Among the selected clusters.
    std::set<std::string> unlisted_members_;  ///< Of the requested cluster, in its last overview.
    std::optional<Error> error_;
    std::optional<Error> doubt_;
    std::string missing_reason_;
};

}  // namespace patroni::monitor
