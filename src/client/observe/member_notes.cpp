#include "observe/member_notes.hpp"

#include <memory>
#include <utility>

namespace patroni {

struct [[gnu::visibility("hidden")]] MemberHealth::Notes : observe::MemberNotes {};

namespace observe {

std::optional<std::int64_t> own_timeline(const MemberHealth& member) {
    if (member.notes && member.notes->has_published_timeline) {
        return std::nullopt;
    }
    return member.timeline;
}

MemberNotes notes_of(const MemberHealth& member) {
    MemberNotes notes;
    if (member.notes) {
        notes = *member.notes;
    }
    // A program may have set the public fields itself.
    notes.postgres_addresses = member.postgres_addresses;
    notes.postgres_refuses_logins = member.postgres_refuses_logins;
    notes.is_postgres_hung = member.is_postgres_hung;
    notes.is_stalled = member.is_stalled;
    notes.is_replay_stalled = member.is_replay_stalled;
    notes.reports_failsafe = member.reports_failsafe;
    notes.silent_for = member.silent_for;
    return notes;
}

void set_notes(MemberHealth& member, MemberNotes notes) {
    member.postgres_addresses = notes.postgres_addresses;
    member.postgres_refuses_logins = notes.postgres_refuses_logins;
    member.is_postgres_hung = notes.is_postgres_hung;
    member.is_stalled = notes.is_stalled;
    member.is_replay_stalled = notes.is_replay_stalled;
    member.reports_failsafe = notes.reports_failsafe;
    member.silent_for = notes.silent_for;
    member.notes = std::make_shared<MemberHealth::Notes>(MemberHealth::Notes{std::move(notes)});
}

}  // namespace observe
}  // namespace patroni
