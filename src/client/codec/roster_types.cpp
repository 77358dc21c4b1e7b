#include "codec/roster_types.hpp"

#include "codec/status_access.hpp"

#include <utility>

namespace patroni {

struct [[gnu::visibility("hidden")]] Known::Notes {
    RosterState state;
};

bool Known::empty() const noexcept {
    return !notes_ || (notes_->state.members.empty() && notes_->state.packed.empty());
}

Known to_known(RosterState state) {
    Known known;
    StatusAccess::set_notes(known, std::move(state));
    return known;
}

RosterState to_roster_state(const Known& known) {
    const auto* notes = StatusAccess::notes(known);
    return notes != nullptr ? notes->state : RosterState();
}

RosterEntry to_entry(DiscoveredMember member) {
    return {.name = std::move(member.name),
            .scope = std::move(member.scope),
            .api = std::move(member.api),
            .postgres = std::move(member.postgres),
            .registrator = std::move(member.registrator),
            .seen_at = member.seen_at,
            .alias = std::move(member.alias),
            .registrator_id = std::move(member.registrator_id)};
}

std::vector<RosterEntry> to_entries(std::vector<DiscoveredMember> members) {
    std::vector<RosterEntry> entries;
    entries.reserve(members.size());
    for (DiscoveredMember& member : members) {
        entries.push_back(to_entry(std::move(member)));
    }
    return entries;
}

DiscoveredMember to_discovered(const RosterEntry& entry) {
    return {.name = entry.name,
            .scope = entry.scope,
            .api = entry.api,
            .postgres = entry.postgres,
            .registrator = entry.registrator,
            .alias = entry.alias,
            .registrator_id = entry.registrator_id,
            .seen_at = entry.seen_at};
}

}  // namespace patroni
