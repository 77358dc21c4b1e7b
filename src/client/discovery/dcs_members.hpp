#pragma once

#include "dcs/snapshot.hpp"
#include "discovery/cluster_keys.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/result.hpp>

#include <string>
#include <vector>

namespace patroni::discovery {

/// Returns the cluster of a scope; with Citus, one for each group.
std::vector<Cluster> clusters_of_snapshot(const std::string& name_space, const std::string& scope,
                                          dcs::Snapshot snapshot);

/// A certificate of the DCS that expires soon, and hidden keys.
std::vector<Problem> snapshot_problems(const dcs::Snapshot& snapshot, const std::string& scope);

/// `partial_view`, if a read of this scope may lack keys. The scope is empty for all clusters.
std::vector<Problem> hidden_key_problems(dcs::HiddenKeys hidden, const std::string& scope,
                                         const std::string& where);

/// Adds a cluster and its members.
void add_cluster(Discovery& discovery, Cluster cluster);

/// Returns all clusters below the prefix of the seeds, with their members. Error `not_found` if
/// there is none.
Result<Discovery> members_of_snapshot(const Seeds& seeds, dcs::Snapshot snapshot);

}  // namespace patroni::discovery
