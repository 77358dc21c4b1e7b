#pragma once

#include "console/watch/cluster_list.hpp"
#include "console/watch/cluster_polls.hpp"
#include "console/watch/key_feed.hpp"
#include "console/watch/poll_schedule.hpp"
#include "console/watch/quorum_watch.hpp"
#include "console/watch/sql_watch.hpp"
#include "console/watch/store_outage.hpp"
#include "console/watch/watched_cluster.hpp"
#include "entry_points/call_loop.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/client.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace console {

/// Watches all clusters of a DCS, and polls their members: every 30 seconds, every 5
/// while there is a problem, and immediately after a relevant change in the DCS.
///
/// If the members of many clusters stop responding but keep their keys, this host is isolated, and
/// the clusters keep their last state.
class WatchedStore {
public:
    using Name = ClusterId;
    /// Called for visible changes of a cluster, or of the DCS itself (nullptr).
    using Changed =
        std::function<void(const WatchedStore&, const WatchedCluster*, const LeaderChange*)>;

    /// Restores a new cluster from before a restart.
    using Restore = std::function<void(const WatchedStore&, WatchedCluster&)>;

    /// Compares the new status of a cluster with other clusters.
    using Compare =
        std::function<void(WatchedStore&, const WatchedCluster&, patroni::ClusterStatus&)>;

    /// `runtime` must outlive it. Throws Failure (config unsupported).
    WatchedStore(patroni::Runtime& runtime, std::string name, patroni::Seeds seeds,
                 patroni::ClientOptions client_options, Changed changed, Restore restore,
                 Compare compare);
    WatchedStore(const WatchedStore&) = delete;
    WatchedStore& operator=(const WatchedStore&) = delete;

    void start();
    void stop();
    /// Unless the cluster was polled within the last two seconds.
    void poll_soon(const WatchedCluster& cluster);
    /// Adds a cluster of an earlier run, which `Restore` must restore. It is polled by its former
    /// addresses if the DCS is down or no longer has it.
    void add_remembered(const Name& name) { clusters_.add_remembered(name); }
    /// Call it about once a second.
    void check_quorum(patroni::WallTime now) { quorum_.update(name_, seeds_, now); }
    void forget(const WatchedCluster& cluster, const std::string& member);

    const std::string& name() const noexcept { return name_; }
    std::string options;        ///< Of patctl for this DCS.
    std::string login_options;  ///< For the commands that change a cluster.
    /// Differs if another run watches other clusters under the same name.
    std::string selection() const { return options + " " + seeds_.name_space + " " + seeds_.scope; }
    std::string source() const { return std::string(to_string(seeds_.kind)); }
    const ClusterList::Clusters& clusters() const { return clusters_.all(); }
    /// Connected, and read completely.
    bool is_current() const noexcept { return clusters_.is_current() && !outage_.has_error(); }
    bool is_complete() const;
    /// The same as `is_complete`, but also for the remembered clusters of an unread DCS.
    bool is_checked() const;
    /// Why the clusters cannot be checked. Set after ten seconds, because a watch moves to another
    /// server on its own.
    const std::optional<std::string>& outage() const noexcept { return outage_.reason(); }
    /// True during an outage of the DCS itself.
    bool is_down() const noexcept { return outage() && !is_current(); }
    patroni::WallTime outage_since() const noexcept { return outage_.since(); }
    /// The clusters in which no member responds.
    const std::set<Name>& unresponsive() const noexcept { return outage_.unresponsive(); }
    /// About the certificate, the quorum and the alarms of the DCS.
    std::vector<TimedProblem> warnings() const;
    /// See `StoreEvent::problems`. They have no alert, because a token can be limited on purpose.
    const std::vector<patroni::Problem>& read_problems() const noexcept {
        return feed_->read_problems();
    }

    using Counts = StoreCounts;
    const Counts& counts() const noexcept { return counts_; }

private:
    StoreParts parts();
    std::unique_ptr<KeyFeed> make_feed(patroni::Runtime& runtime);
    std::unique_ptr<WatchedCluster> make_cluster(const Name& name) const;
    void poll_due_clusters();
    void on_evidence(const Name& name, const patroni::sql_check::Evidence& evidence);

    std::string name_;
    patroni::Seeds seeds_;
    Restore restore_;
    std::shared_ptr<const patroni::TlsSettings> member_tls_;
    patroni::CallLoop loop_;
    SqlWatch sql_;
    QuorumWatch quorum_;
    Counts counts_;
    PollSchedule schedule_;
    ClusterList clusters_;
    StoreOutage outage_;
    ClusterPolls polls_;
    std::unique_ptr<KeyFeed> feed_;
    patroni::transport::LoopTimer poll_timer_;
};

}  // namespace console
