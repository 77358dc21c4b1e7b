#pragma once

#include "codec/roster_types.hpp"
#include "roster/merge.hpp"

#include <patroni/status.hpp>
#include <patroni/types/result.hpp>

#include <functional>
#include <string>

namespace patroni {

// One directory of registrator can have thousands of clusters. A program that needs one of them
// should not pay for the others. No I/O.

/// Takes a scope and a system identifier.
using IsWantedCluster = std::function<bool(const std::string&, const std::string&)>;

/// Accepts the clusters of `scope`, and their possible partners: those with the same data. With an
/// empty scope, it accepts all.
IsWantedCluster scope_and_partners(const std::string& scope, const roster::Members& members);

/// Only its own response proves that a member is in another cluster.
bool is_in_other_cluster(const RosterEntry& member, const IsWantedCluster& is_wanted);

/// Removes those members from `listed`, and returns them.
roster::Members extract_other_containers(Census& listed, const IsWantedCluster& is_wanted);

/// True if the cluster may have a member among the containers that were skipped. A new member can
/// have the key and the address of a container that was in another cluster.
bool may_have_skipped_member(const StatusReport& report, const std::string& scope);

/// Removes the clusters of other scopes. Members that have never responded stay if they may be the
/// cluster. The Error is `not_found`.
Result<StatusReport> report_of_scope(StatusReport report, const std::string& scope);

}  // namespace patroni
