#pragma once

#include "console/watch/poll_schedule.hpp"
#include "console/watch/watched_cluster.hpp"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>

namespace console {

/// The clusters that a DCS lists, and those that it has listed before. It schedules a poll when
/// their keys change.
class ClusterList {
public:
    using Clusters = std::map<ClusterId, std::unique_ptr<WatchedCluster>>;
    using Make = std::function<std::unique_ptr<WatchedCluster>(const ClusterId&)>;
    /// Called for visible changes of a cluster, or of the list (nullptr).
    using Changed = std::function<void(const WatchedCluster*, const LeaderChange*)>;

    ClusterList(PollSchedule& schedule, Make make, Changed changed)
        : schedule_(schedule), make_(std::move(make)), changed_(std::move(changed)) {}

    /// See `WatchedStore::add_remembered`.
    void add_remembered(const ClusterId& id);
    /// For members that were found while their DCS is down.
    void add_without_keys(const ClusterId& id, std::shared_ptr<const patroni::Cluster> known);
    void remove(const ClusterId& id);

    /// A listing names each cluster through `on_published` or `on_listed`.
    void begin_listing() { listed_.clear(); }
    /// `keys` is nullptr if the DCS no longer has any. `is_store_reset`: it has lost its data.
    void on_published(const ClusterId& id, std::shared_ptr<const patroni::Cluster> keys,
                      bool is_store_reset);
    /// See `WatchedCluster::on_listed`.
    void on_listed(const ClusterId& id, std::shared_ptr<const patroni::Cluster> keys);
    void end_listing(bool is_store_reset);
    /// The list is outdated until the next `end_listing`.
    void on_updates_ended() noexcept { is_current_ = false; }

    void report_change(const WatchedCluster* cluster) const { changed_(cluster, nullptr); }
    void report_leader_changes(WatchedCluster& cluster) const;

    const Clusters& all() const noexcept { return clusters_; }
    /// nullptr: there is no such cluster.
    WatchedCluster* find(const ClusterId& id) const;
    bool is_current() const noexcept { return is_current_; }
    bool are_all_polled() const;

private:
    WatchedCluster& list(const ClusterId& id);
    void on_keys_lost(const ClusterId& id, bool is_store_reset);

    PollSchedule& schedule_;
    Make make_;
    Changed changed_;
    Clusters clusters_;
    std::set<ClusterId> listed_;
    bool is_current_ = false;
};

}  // namespace console
