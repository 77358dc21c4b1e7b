#pragma once

#include <patroni/fleet.hpp>

namespace patroni::topology {

/// Summarizes a cluster from published values only, for `Store::fleet`.
FleetCluster summarize(const Cluster& cluster, std::string scope);

/// The worst clusters first, then by name.
void sort_fleet(std::vector<FleetCluster>& clusters);

}  // namespace patroni::topology
