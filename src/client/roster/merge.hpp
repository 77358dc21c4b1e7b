// The only rules by which two lists of members become one.
#pragma once

#include <patroni/discovery.hpp>

#include <functional>
#include <vector>

namespace patroni::roster {

using Members = std::vector<DiscoveredMember>;
using OnMatch = std::function<void(DiscoveredMember& newer, DiscoveredMember&& older)>;

/// Calls `on_match` for each member that both lists have. Returns the other members of `older` that
/// are still expected back. Their `seen_at` is `listed_at`, unless they were already missing.
Members match_members(Members& newer, Members older, WallTime listed_at, WallTime now,
                      const OnMatch& on_match);

/// Returns `newer`, completed by what `older` knows, and followed by the missing members.
Members merge_members(Members newer, Members older, WallTime listed_at, WallTime now);

/// Merges the members and the other facts. `first` counts as newer unless it was found earlier.
Discovery merge(Discovery first, Discovery second);

void mark_forgotten(DiscoveredMember& member, WallTime now);

}  // namespace patroni::roster
