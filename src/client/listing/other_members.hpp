// This host can lose its DCS node while Patroni uses another one. A known member can then list the
// others. No I/O.
#pragma once

#include "codec/roster_types.hpp"
#include "roster/placement.hpp"
#include "roster/roster.hpp"

#include <patroni/types/cluster.hpp>

#include <chrono>
#include <cstddef>
#include <optional>

namespace patroni {

/// The least time between two such requests of a client.
inline constexpr std::chrono::seconds k_other_members_interval{20};

/// Returns the index of the member that should get `GET /cluster`. nullopt if the known members are
/// enough, or if the request could block; see observe/cluster_request.hpp.
std::optional<std::size_t> member_to_list_others(const RosterState& known,
                                                 const roster::Observations& observations);

/// Adds the members of an overview to the cluster of the known member that has sent it.
void remember_other_members(const Origin& sender, const ClusterOverview& overview,
                            roster::Roster& roster);

}  // namespace patroni
