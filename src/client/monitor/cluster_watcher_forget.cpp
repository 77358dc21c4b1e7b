// The part of ClusterWatcher that forgets a deleted cluster.
#include "base/clock.hpp"
#include "monitor/cluster_watcher.hpp"

#include <utility>

namespace patroni {

Error cluster_forgotten() {
    return {.kind = ErrorKind::not_found,
            .message =
                "the Monitor has forgotten this cluster. If it was created again, use a new "
                "pool"};
}

void ClusterWatcher::forget(const std::string& requested) {
    const std::string scope = clusters_.resolve(requested);
    end_selections_of(scope);
    // Pools must also hear of a cluster that the source has already removed.
    if (clusters_.find(scope, std::nullopt) == nullptr) {
        notify_forgotten(routing::LiveCluster(scope, std::nullopt).topology());
    }
    std::map<Name, std::shared_ptr<const Cluster>> still_stored;
    clusters_.for_each_of(scope, [&](const Name& name, WatchedCluster& cluster) {
        if (cluster.stored) {
            still_stored[name] = cluster.stored;
        }
        cluster.live.on_forgotten(steady_now());
        publish_changes(cluster);
        notify_forgotten(cluster.live.topology());
        read_choices_.erase(name);
    });
    if (is_stopped_ || watch_error_) {
        return;
    }
    clusters_.forget(scope);
    forget_members_of(scope);
    for (const auto& [name, stored] : still_stored) {
        on_cluster_changed(name, stored);
    }
    if (has_read_store_ && clusters_.empty()) {
        publish_initial_state();
    }
}

void ClusterWatcher::end_selections_of(const std::string& scope) {
    std::vector<int> numbers;
    for (const auto& [number, pending] : selections_) {
        if (clusters_.resolve(pending.selector.scope) == scope) {
            numbers.push_back(number);
        }
    }
    for (const int number : numbers) {
        end_selection(number, cluster_forgotten());
    }
}

void ClusterWatcher::notify_forgotten(const std::shared_ptr<const Topology>& last) {
    Topology empty;
    empty.version = last->version + 1;
    empty.scope = last->scope;
    empty.group = last->group;
    empty.why_not_writable = routing::k_forgotten_reason;
    notify_listeners({TopologyEvent::Kind::forgotten, last,
                      std::make_shared<const Topology>(std::move(empty)), "", ""});
}

void ClusterWatcher::forget_members_of(const std::string& scope) {
    for (const std::string& cluster : roster_->scopes()) {
        if (monitor::name_of(cluster, seeds_).first == scope) {
            known_addresses_.erase(cluster);
            members_->forget(cluster);
        }
    }
    members_->list_again();
    drop_unused_contacts();
}

}  // namespace patroni
