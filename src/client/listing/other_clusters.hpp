// What a call about one cluster does with the others of its source. No I/O.
#pragma once

#include "codec/roster_types.hpp"
#include "roster/wanted_clusters.hpp"

#include <patroni/status.hpp>
#include <patroni/types/result.hpp>

#include <string>

namespace patroni {

/// Removes the members of other clusters from `listed`, and returns them.
roster::Members extract_other_containers(Census& listed, const IsWantedCluster& is_wanted);

/// True if the cluster may have a member among the containers that were skipped. A new member can
/// have the key and the address of a container that was in another cluster.
bool may_have_skipped_member(const StatusReport& report, const std::string& scope);

/// Removes the clusters of other scopes. Members that have never responded stay if they may be the
/// cluster. The Error is `not_found`.
Result<StatusReport> report_of_scope(StatusReport report, const std::string& scope);

}  // namespace patroni
