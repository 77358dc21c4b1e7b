#include "observe/member_notes.hpp"

#include "base/never_destroyed.hpp"
#include "codec/status_access.hpp"

#include <utility>

namespace patroni {

struct [[gnu::visibility("hidden")]] MemberHealth::Notes {
    observe::MemberNotes evidence;
    MemberMemory memory;
};

namespace observe {

std::optional<std::int64_t> own_timeline(const MemberHealth& member) {
    return notes_of(member).has_published_timeline ? std::nullopt : member.timeline;
}

const MemberNotes& notes_of(const MemberHealth& member) {
    static const NeverDestroyed<MemberNotes> none;
    const auto* notes = StatusAccess::notes(member);
    return notes != nullptr ? notes->evidence : none.value;
}

const MemberMemory& memory_of(const MemberHealth& member) {
    static const NeverDestroyed<MemberMemory> none;
    const auto* notes = StatusAccess::notes(member);
    return notes != nullptr ? notes->memory : none.value;
}

RosterEntry entry_of(const MemberHealth& member) {
    RosterEntry entry = to_entry(member.discovered);
    entry.memory = memory_of(member);
    return entry;
}

void set_notes(MemberHealth& member, MemberNotes notes, MemberMemory memory) {
    StatusAccess::set_notes(member, std::move(notes), std::move(memory));
}

void set_notes(MemberHealth& member, MemberNotes notes) {
    set_notes(member, std::move(notes), memory_of(member));
}

void set_may_have_led(MemberHealth& member, bool may_have_led) {
    MemberNotes notes = notes_of(member);
    notes.may_have_led = may_have_led;
    set_notes(member, std::move(notes));
}

}  // namespace observe
}  // namespace patroni
