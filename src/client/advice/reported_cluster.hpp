#pragma once

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

namespace patroni::advice {

/// The cluster as its DCS would describe it, as far as a status shows that. It has no
/// configuration.
Cluster cluster_of(const ClusterStatus& status);

}  // namespace patroni::advice
