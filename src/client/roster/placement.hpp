// Registrator and a list say where to look, not what is there. These rules find the cluster and the
// name of each address. A round applies them in this order. `observations` has one element for each
// member.
#pragma once

#include "observe/grouping.hpp"
#include "roster/merge.hpp"

#include <patroni/types/cluster.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::roster {

using Observations = std::vector<observe::Observation>;

/// An unknown value, which is empty, contradicts nothing.
inline bool differ(std::string_view one, std::string_view other) {
    return !one.empty() && !other.empty() && one != other;
}

/// A response says who is at an address. If that is not the remembered container, then the
/// container has ended. Such a container keeps its entry, and can be appended to both lists.
void place_by_responses(Members& members, Observations& observations);

/// What Patroni has published about the members of one cluster.
struct ClusterRecords {
    std::string scope;
    std::string system_identifier;  ///< Empty: unknown.
    std::string leader;             ///< Empty: none.
    const std::vector<PublishedMember>* members = nullptr;
};

/// Whether a member without a listed address of PostgreSQL gets the one that Patroni publishes.
enum class PublishedAddress { used, ignored };

/// Completes members that have an address in common with exactly one record, or its name.
void place_by_records(Members& members, const std::vector<ClusterRecords>& clusters,
                      FactSource source, PublishedAddress postgres);

/// Docker gives the ports of an ended container to any other one. So a silent container loses the
/// addresses that another one has, and passes its key to the container that has replaced it.
/// `skipped` are the containers that this round has not queried.
void settle_ended_containers(Members& members, Observations& observations,
                             std::span<const RosterEntry> skipped, WallTime now);

}  // namespace patroni::roster
