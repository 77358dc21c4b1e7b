#pragma once

#include "console/fleet/memory_codec.hpp"
#include "console/history/event_history.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace console {

/// Carries the state of clusters and alerts over a restart of the console, also after `kill -9`.
/// It does nothing without a history.
class Memory {
public:
    /// `history` must outlive this object.
    void use(EventHistory& history);

    /// Call it for each visible change, and during an outage. A cluster is unchanged until the last
    /// `save` of its DCS.
    void save(const std::string& store, const WatchedCluster& cluster, patroni::WallTime now);
    /// Call it about once a second. It writes only changed alerts, and twice a minute.
    void save(const std::string& store, StoreMemory memory);

    /// It writes only after a change.
    void save(const std::vector<patroni::Partnership>& partnerships);

    const std::vector<patroni::Partnership>& partnerships() const { return partnerships_; }
    /// Returns it only once.
    std::optional<ClusterMemory> take(const std::string& store, const std::string& cluster,
                                      patroni::WallTime now);
    /// The clusters of the previous run, unless it had another `selection`.
    std::vector<std::shared_ptr<const patroni::Cluster>> clusters(
        const std::string& store, const std::string& selection) const;
    /// Those of the previous run, unless Prometheus has resolved them meanwhile.
    Alerts alerts(const std::string& store, patroni::WallTime now) const;

    /// Forgets the other clusters of this store.
    void keep_only(const std::string& store, const std::set<std::string>& clusters);
    void keep_only(const std::set<std::string>& stores);

private:
    struct Store {
        StoreMemory earlier;
        std::map<std::string, ClusterMemory> earlier_clusters;
        std::set<std::string> saved_clusters;
        StoreMemory saved;
    };

    EventHistory* history_ = nullptr;
    std::map<std::string, Store> stores_;
    std::vector<patroni::Partnership> partnerships_;  ///< As in the history.
};

}  // namespace console
