// What a continuous watch adds to the keys of a cluster whose leader lock has expired.
#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <patroni/types/cluster.hpp>

#include <string>
#include <vector>

namespace patroni::report {

/// The keys can only show which members may have been the leader. If no member responds, this
/// leaves `last_leader` as the only one, besides former leaders whose PostgreSQL is running.
/// `observations` has one entry for each member of `polled`.
void mark_last_leader(Cluster& cluster, const std::string& last_leader, const Census& polled,
                      const std::vector<observe::Observation>& observations);

}  // namespace patroni::report
