#pragma once

#include "dcs/backend.hpp"
#include "discovery/cluster_keys.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace patroni::discovery {

/// Decodes the clusters of a namespace that is read in pages. Keys are sorted, so only those of one
/// scope are in memory at a time.
class FleetReader {
public:
    using Found = std::function<void(const std::string& scope, Cluster cluster)>;

    explicit FleetReader(std::string name_space);

    const std::string& prefix() const noexcept { return prefix_; }

    /// Calls `found` for each complete cluster. If reading starts over, clusters are reported
    /// again.
    void add_page(dcs::Page page, const Found& found);
    /// Call it after the last page.
    void finish(const Found& found);

private:
    std::string name_space_;
    std::string prefix_;
    std::string scope_;  ///< Of `keys_`.
    std::map<ClusterName, std::vector<codec::Entry>> keys_;
};

}  // namespace patroni::discovery
