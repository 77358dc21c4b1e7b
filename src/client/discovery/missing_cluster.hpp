#pragma once

#include <patroni/types/discovery.hpp>

#include <string>

namespace patroni::discovery {

/// Returns the end of a message about a cluster that does not exist: "; did you mean ...?". `all`
/// has the clusters of the namespace.
std::string missing_cluster_hint(const std::string& wanted, const Discovery& all);

}  // namespace patroni::discovery
