#pragma once

#include <patroni/status.hpp>

namespace patroni::topology {

/// Sets the verdict, and adds the problems of a cluster without a leader. docs/reference/status.md
/// has the rules. The checks of the members come first. `is_complete` is false if
/// there may be members that the source does not list.
void set_verdict(ClusterStatus& cluster, bool is_complete = true);

/// True if a primary seems to run without its Patroni: it accepts connections, or replicas stream
/// from it, while there is no failover.
bool has_hidden_primary(const ClusterStatus& cluster);

}  // namespace patroni::topology
