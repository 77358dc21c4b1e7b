// The only rules by which two lists of members become one.
#pragma once

#include "codec/roster_types.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::roster {

using Members = std::vector<RosterEntry>;
using OnMatch = std::function<void(RosterEntry& newer, RosterEntry&& older)>;

/// Calls `on_match` for each member that both lists have. Returns the other members of `older` that
/// are still expected back: for a day, or as long as their cluster has no other replica. Their
/// `seen_at` is `listed_at`, unless they were already missing.
Members match_members(Members& newer, Members older, WallTime listed_at, WallTime now,
                      const OnMatch& on_match);

/// Returns `newer`, completed by what `older` knows, and followed by the missing members.
Members merge_members(Members newer, Members older, WallTime listed_at, WallTime now);

/// Merges the members and the other facts. `first` counts as newer unless it was found earlier.
RosterState merge(RosterState first, RosterState second);

/// Removes all that is known about a cluster, with its groups of Citus. `scope` must not be empty.
RosterState without_cluster(RosterState known, std::string_view scope);

/// The time at which each scope was forgotten.
using ForgottenClusters = std::map<std::string, WallTime>;

/// Removes the members of these clusters, except those that have shown up since. They belong to a
/// new cluster of the same scope, or the cluster was not removed after all.
RosterState without_forgotten(RosterState known, const ForgottenClusters& forgotten);

void mark_forgotten(RosterEntry& member, WallTime now);

}  // namespace patroni::roster
