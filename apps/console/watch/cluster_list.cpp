#include "console/watch/cluster_list.hpp"

#include "base/wall_now.hpp"

#include <algorithm>

namespace console {
namespace {

/// Between the first polls of two clusters.
constexpr std::chrono::milliseconds k_spread{2};

}  // namespace

void ClusterList::add_remembered(const ClusterId& id) {
    auto cluster = make_(id);
    if (cluster->is_remembered() && clusters_.try_emplace(id, std::move(cluster)).second) {
        schedule_.set(id, PollSchedule::Time::max());
    }
}

void ClusterList::add_without_keys(const ClusterId& id,
                                   std::shared_ptr<const patroni::Cluster> known) {
    auto cluster = make_(id);
    cluster->start_without_keys(std::move(known));
    clusters_.emplace(id, std::move(cluster));
}

void ClusterList::remove(const ClusterId& id) {
    schedule_.remove(id);
    clusters_.erase(id);
    report_change(nullptr);
}

void ClusterList::on_published(const ClusterId& id, std::shared_ptr<const patroni::Cluster> keys,
                               bool is_store_reset) {
    if (!keys) {
        listed_.erase(id);
        return on_keys_lost(id, is_store_reset);
    }
    const WatchedCluster* known = find(id);
    const bool is_new = known == nullptr || known->is_remembered();
    WatchedCluster& cluster = list(id);
    const bool is_relevant = cluster.on_published(std::move(keys), patroni::wall_now());
    if (is_new && !is_current_) {
        schedule_.set(id, std::chrono::steady_clock::now() + k_spread * listed_.size());
    } else if (is_relevant) {
        schedule_.set_now(id);  // Also during a poll, which may have been too early.
    }
    report_leader_changes(cluster);
}

void ClusterList::on_listed(const ClusterId& id, std::shared_ptr<const patroni::Cluster> keys) {
    list(id).on_listed(std::move(keys), patroni::wall_now());
}

void ClusterList::end_listing(bool is_store_reset) {
    is_current_ = true;
    for (const auto& [id, cluster] : clusters_) {
        if (!listed_.contains(id)) {
            on_keys_lost(id, is_store_reset);
        }
    }
}

void ClusterList::report_leader_changes(WatchedCluster& cluster) const {
    for (const LeaderChange& change : cluster.leadership().pop_finished_changes()) {
        changed_(&cluster, &change);
    }
}

WatchedCluster* ClusterList::find(const ClusterId& id) const {
    const auto found = clusters_.find(id);
    return found == clusters_.end() ? nullptr : found->second.get();
}

bool ClusterList::are_all_polled() const {
    return std::ranges::all_of(
        clusters_, [](const auto& entry) { return entry.second->checked_at().has_value(); });
}

WatchedCluster& ClusterList::list(const ClusterId& id) {
    listed_.insert(id);
    auto& cluster = clusters_[id];
    if (cluster == nullptr) {
        cluster = make_(id);
    }
    return *cluster;
}

/// Only the members know whether the cluster was removed. A DCS can lose the keys of thousands of
/// clusters, so they are polled by the schedule.
void ClusterList::on_keys_lost(const ClusterId& id, bool is_store_reset) {
    WatchedCluster* cluster = find(id);
    if (cluster != nullptr && !cluster->has_lost_keys()) {
        cluster->on_keys_lost(patroni::wall_now(), is_store_reset);
        schedule_.set_now(id);
    }
}

}  // namespace console
