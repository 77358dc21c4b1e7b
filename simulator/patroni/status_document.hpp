#pragma once

#include "simulator/patroni/cluster_state.hpp"

#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

namespace patroni::simulation {

// The JSON documents of the REST API, which depend on the version of Patroni.

/// Returns the body of `GET /patroni` and of every health check.
Value status_document(const ClusterState& cluster, const MemberState& member, WallTime now);

/// Returns the body of `GET /cluster` (1.6 and later), made from the published member keys.
Value cluster_document(const ClusterState& cluster);

}  // namespace patroni::simulation
