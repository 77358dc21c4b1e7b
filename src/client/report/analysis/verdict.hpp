#pragma once

#include <patroni/status.hpp>

#include <string>

namespace patroni::report {

/// Sets the verdict, and adds the problems of a cluster without a leader. docs/reference/status.md
/// has the rules. The checks of the members come first. `why_partial` is the result of
/// `why_view_is_partial`.
void set_verdict(ClusterStatus& cluster, const std::string& why_partial, bool is_in_kubernetes);

/// True if a primary seems to run without its Patroni: it accepts connections, or replicas stream
/// from it, while there is no failover.
bool has_hidden_primary(const ClusterStatus& cluster);

}  // namespace patroni::report
