// The keys of a cluster in the DCS, as RouteRules need them.
#pragma once

#include "routing/route_rules.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/topology.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patroni::routing {

/// 0 if the key is missing.
std::uint64_t revision_of(const Cluster& cluster, const std::string& key);

RouteRules::Config route_config(const Cluster& cluster, const std::vector<TopologyMember>& members);

/// nullopt: the leader lock is free.
std::optional<RouteRules::Lock> lock_of(const Cluster& cluster);

}  // namespace patroni::routing
