#include "codec/public_members.hpp"

#include <memory>
#include <utility>

namespace patroni {

struct [[gnu::visibility("hidden")]] DiscoveredMember::Memory : MemberMemory {};

MemberMemory memory_of(const DiscoveredMember& member) {
    MemberMemory memory;
    if (member.memory) {
        memory = *member.memory;
    }
    // Earlier releases have made these public, so a program may have set them itself.
    memory.system_identifier = member.system_identifier;
    memory.led_by = member.led_by;
    memory.silent_since = member.silent_since;
    memory.is_forgotten = member.is_forgotten;
    memory.key = member.notes.key;
    memory.patroni_name = member.notes.patroni_name;
    memory.was_primary = member.notes.was_primary;
    memory.cluster_source = member.notes.cluster_source;
    memory.name_source = member.notes.name_source;
    memory.postgres_source = member.notes.postgres_source;
    memory.responded_at = member.notes.responded_at;
    memory.forgotten_at = member.notes.forgotten_at;
    return memory;
}

RosterEntry to_entry(DiscoveredMember member) {
    return {.name = std::move(member.name),
            .scope = std::move(member.scope),
            .api = std::move(member.api),
            .postgres = std::move(member.postgres),
            .registrator = std::move(member.registrator),
            .seen_at = member.seen_at,
            .alias = std::move(member.alias),
            .registrator_id = std::move(member.registrator_id),
            .memory = memory_of(member)};
}

std::vector<RosterEntry> to_entries(std::vector<DiscoveredMember> members) {
    std::vector<RosterEntry> entries;
    entries.reserve(members.size());
    for (DiscoveredMember& member : members) {
        entries.push_back(to_entry(std::move(member)));
    }
    return entries;
}

RosterState to_roster_state(Discovery known) {
    return {.members = to_entries(std::move(known.members)),
            .found_at = known.found_at,
            .configs = std::move(known.configs),
            .store = std::move(known.store),
            .promotions_due = std::move(known.promotions_due)};
}

Census to_census(Discovery listed) {
    Census census;
    census.clusters = std::move(listed.clusters);
    census.seed_overview = std::move(listed.seed_overview);
    census.seed = std::move(listed.seed);
    census.source = std::move(listed.source);
    census.problems = std::move(listed.problems);
    census.is_remembered = listed.is_remembered;
    static_cast<RosterState&>(census) = to_roster_state(std::move(listed));
    return census;
}

DiscoveredMember to_public(RosterEntry entry) {
    const auto memory = std::make_shared<const DiscoveredMember::Memory>(
        DiscoveredMember::Memory{std::move(entry.memory)});
    return {.name = std::move(entry.name),
            .scope = std::move(entry.scope),
            .api = std::move(entry.api),
            .postgres = std::move(entry.postgres),
            .registrator = std::move(entry.registrator),
            .seen_at = entry.seen_at,
            .led_by = memory->led_by,
            .silent_since = memory->silent_since,
            .system_identifier = memory->system_identifier,
            .is_forgotten = memory->is_forgotten,
            .alias = std::move(entry.alias),
            .registrator_id = std::move(entry.registrator_id),
            .notes = {.key = memory->key,
                      .patroni_name = memory->patroni_name,
                      .was_primary = memory->was_primary,
                      .cluster_source = memory->cluster_source,
                      .name_source = memory->name_source,
                      .postgres_source = memory->postgres_source,
                      .responded_at = memory->responded_at,
                      .forgotten_at = memory->forgotten_at},
            .memory = memory};
}

std::vector<DiscoveredMember> to_public(std::vector<RosterEntry> entries) {
    std::vector<DiscoveredMember> members;
    members.reserve(entries.size());
    for (RosterEntry& entry : entries) {
        members.push_back(to_public(std::move(entry)));
    }
    return members;
}

Discovery to_public(RosterState known) {
    Discovery discovery;
    discovery.members = to_public(std::move(known.members));
    discovery.found_at = known.found_at;
    discovery.configs = std::move(known.configs);
    discovery.store = std::move(known.store);
    discovery.promotions_due = std::move(known.promotions_due);
    return discovery;
}

}  // namespace patroni
