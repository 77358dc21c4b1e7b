// What a client's memory adds to the keys of a cluster whose leader lock has expired.
#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <patroni/types/cluster.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::report {

/// Returns the leader that all of the cluster's `known` members had when they were last seen.
/// Sightings from before the last promotion do not count. nullopt if none is left, or if they
/// differ.
std::optional<std::string> remembered_leader(const Cluster& cluster,
                                             const std::vector<RosterEntry>& known);

/// The keys can only show which members may have been the leader. If no member responds, this
/// leaves `last_leader` as the only one, besides former leaders whose PostgreSQL is running.
/// `observations` has one entry for each member of `polled`, which can be in other clusters.
void mark_last_leader(Cluster& cluster, const std::string& last_leader, const Census& polled,
                      const std::vector<observe::Observation>& observations);

}  // namespace patroni::report
