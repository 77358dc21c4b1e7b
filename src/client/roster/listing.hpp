// The beginning and the end of a round: what the roster adds to the list of a source, and what it
// keeps of it.
#pragma once

#include "roster/merge.hpp"
#include "topology/grouping.hpp"

#include <patroni/discovery.hpp>
#include <patroni/seeds.hpp>

#include <string>
#include <vector>

namespace patroni::roster {

/// True if the source has neither the clusters of its members nor their names in Patroni.
bool lists_addresses(Seeds::Kind source);

/// A value for `DiscoveredMember::Notes::key`.
std::string make_key();

/// Gives keys to members from `Client::discover`, or from the files of earlier releases.
Discovery with_keys(Discovery known, Seeds::Kind source);

/// Completes the members that the source has just listed, and adds the missing ones. Containers
/// and former leaders become members to query. The others become `gone` members of their cluster.
void add_known(Discovery& listed, Discovery known, Seeds::Kind source, WallTime now);

/// Turns a gone member into one to query.
DiscoveredMember as_missing(const GoneMember& gone, const std::optional<std::string>& scope,
                            WallTime now);

/// Returns the members to query while the source does not respond.
Discovery recall(Discovery known);

/// Returns what `Roster::remember` keeps of a round. `observations` has one element for each
/// member.
Discovery learned_from(const Discovery& polled,
                       const std::vector<topology::Observation>& observations);

}  // namespace patroni::roster
