// One directory of registrator can have thousands of clusters. A program that needs one of them
// should not pay for the others.
#pragma once

#include "codec/packed_cluster.hpp"
#include "roster/merge.hpp"

#include <patroni/types/discovery.hpp>

#include <string>
#include <vector>

namespace patroni {

using IsWantedCluster = codec::SelectsCluster;

/// Accepts the clusters of `scope`, and their possible partners: those with the same data. With an
/// empty scope, it accepts all.
IsWantedCluster scope_and_partners(const std::string& scope, const roster::Members& members);

/// Only its own response proves that a member is in another cluster.
bool is_in_other_cluster(const RosterEntry& member, const IsWantedCluster& is_wanted);

namespace roster {

/// Unpacks `scope_and_partners`.
void unpack_wanted(RosterState& known, const std::string& scope);

/// Removes the containers of the packed clusters from `listed`. A cluster is unpacked instead if
/// one of its containers is no longer listed, or has a port of a container that is not packed.
void drop_packed_containers(std::vector<DiscoveredMember>& listed, RosterState& known);

}  // namespace roster
}  // namespace patroni
