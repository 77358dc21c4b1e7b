// The beginning and the end of a round: what the roster adds to the list of a source, and what it
// keeps of it.
#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"
#include "roster/merge.hpp"

#include <patroni/seeds.hpp>

#include <string>
#include <vector>

namespace patroni::roster {

/// True if the source has neither the clusters of its members nor their names in Patroni.
bool lists_addresses(Seeds::Kind source);

/// A value for `MemberMemory::key`.
std::string make_key();

/// Converts the members that a user has passed, and gives them keys.
RosterState adopt(const Known& known, Seeds::Kind source);
/// Members from a listing, or from the files of earlier releases, have no keys.
void add_keys(Members& members, Seeds::Kind source);

/// Completes the members that the source has just listed, and adds the missing ones. Containers
/// and former leaders become members to query. The others become `gone` members of their cluster.
Census make_census(Discovery found, RosterState known, Seeds::Kind source, WallTime now);
/// The same with the result of `Roster::recently_listed` in place of a listing.
Census census_of_excerpt(RosterState excerpt, WallTime now);
/// False if the result shows more than the roster knows, so that the listing may be out of date.
bool is_expected_response(const RosterEntry& container, bool was_silent,
                          const Result<MemberStatus>& response);

/// True for a container that is still listed, but does not respond.
bool is_leftover(const RosterEntry& member);

/// Turns a gone member into one to query.
RosterEntry as_missing(const GoneMember& gone, const std::optional<std::string>& scope,
                       WallTime now);

/// Returns the members to query while the source does not respond.
Census recall(RosterState known);

/// Returns what `Roster::remember` keeps of a round. `observations` has one element for each
/// member.
RosterState learned_from(const Census& polled,
                         const std::vector<observe::Observation>& observations);

}  // namespace patroni::roster
