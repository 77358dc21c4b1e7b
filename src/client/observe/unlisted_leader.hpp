#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <optional>
#include <string>
#include <vector>

namespace patroni::observe {

/// For a source that lists addresses. Returns the leader that Patroni's records have last named for
/// this cluster, if it is none of its members and no other leader responds.
std::optional<std::string> unlisted_leader(const Group& cluster, const Census& census,
                                           const std::vector<Observation>& observations);

}  // namespace patroni::observe
