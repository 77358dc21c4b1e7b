// Converts between the roster's types and the public ones. Only this file and its source use the
// fields that discovery.hpp calls internal.
#pragma once

#include "codec/roster_types.hpp"

#include <patroni/types/discovery.hpp>

#include <vector>

namespace patroni {

MemberMemory memory_of(const DiscoveredMember& member);
/// `memory_of(member).key`, without a copy.
inline const std::string& key_of(const DiscoveredMember& member) noexcept {
    return member.notes.key;
}

RosterEntry to_entry(DiscoveredMember member);
std::vector<RosterEntry> to_entries(std::vector<DiscoveredMember> members);
RosterState to_roster_state(Discovery known);
Census to_census(Discovery listed);

DiscoveredMember to_public(RosterEntry entry);
std::vector<DiscoveredMember> to_public(std::vector<RosterEntry> entries);
Discovery to_public(RosterState known);

}  // namespace patroni
