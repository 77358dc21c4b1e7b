// The members of a Topology, from the keys of the DCS or from the rows of a status.
#pragma once

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/topology.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::routing {

std::vector<TopologyMember> make_members(const std::vector<PublishedMember>& published);

/// `before` fills the gaps of the row; nullptr: the member is new.
TopologyMember make_member(const MemberHealth& row, const TopologyMember* before);

/// Two members can publish one PostgreSQL address. The leader's is wrong if it is on the host of
/// the other member's REST API, and not on that of its own.
std::string owner_of_leader_address(const std::vector<TopologyMember>& members,
                                    const std::optional<std::string>& leader_name);

}  // namespace patroni::routing
