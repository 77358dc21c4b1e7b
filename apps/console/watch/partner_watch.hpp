#pragma once

#include "console/watch/watched_store.hpp"
#include "report/partners.hpp"

#include <patroni/status.hpp>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace console {

/// Compares each cluster with its partners in all stores. It needs no requests of its own.
class PartnerWatch {
public:
    void restore(std::vector<patroni::Partnership> known) { known_ = std::move(known); }
    const std::vector<patroni::Partnership>& known() const noexcept { return known_; }

    /// Completes `status`, which is the new one of `cluster`. `store` must outlive this object.
    void compare(WatchedStore& store, const WatchedCluster& cluster, patroni::ClusterStatus& status,
                 patroni::WallTime now);
    /// Returns false if the cluster has no partner with this scope.
    bool forget(const WatchedStore& store, const WatchedCluster& cluster, const std::string& scope);

private:
    using Place = std::pair<WatchedStore*, WatchedStore::Name>;

    /// The clusters with one system identifier. Thousands can come from one image.
    struct Copies {
        std::map<std::string, std::set<Place>> by_scope;
        std::set<Place> standby_clusters;
    };

    std::set<Place> possible_partners(Copies& copies, const patroni::report::SeenCluster& own);

    std::vector<patroni::Partnership> known_;
    std::map<std::string, Copies> copies_;  ///< By system identifier.
};

}  // namespace console
