#pragma once

#include "observe/delayed_replica.hpp"
#include "observe/replica_age.hpp"
#include "observe/wal_movement.hpp"

#include <patroni/status.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patroni::observe {

/// What the library has learned about a member for its own rules. A new fact belongs here, because
/// a field of MemberHealth changes the binary interface, and can never be removed.
struct MemberNotes {
    // Earlier releases have made these public. MemberHealth describes them.
    std::vector<std::string> postgres_addresses = {};
    bool postgres_refuses_logins = false;
    bool is_postgres_hung = false;
    std::optional<bool> is_stalled = false;
    std::optional<bool> is_replay_stalled = false;
    bool reports_failsafe = false;
    std::chrono::seconds silent_for{0};

    // Of a replica
    bool has_published_timeline = false;  ///< Its own response had none.
    bool is_awaited = false;              ///< Commits may wait for it.
    ReplicaAge age = {};                  ///< It means nothing if the replica has diverged.
    std::chrono::seconds leader_clock_lag{0};
    Movement receipt = Movement::unknown;
    Movement replay = Movement::unknown;
    bool is_progress_in_doubt = false;  ///< The samples have ended before they could decide.
    bool is_ahead_of_primary = false;   ///< Although the primary has responded later.
    DelayEvidence delay = {};
    bool is_waiting = false;  ///< See ReplicaJudgement. It is healthy, but receives no WAL.
};

/// The timeline in the member's response. Only that belongs to its positions, and Patroni's
/// `check_timeline` knows no other.
std::optional<std::int64_t> own_timeline(const MemberHealth& member);

MemberNotes notes_of(const MemberHealth& member);
/// Also fills the public fields.
void set_notes(MemberHealth& member, MemberNotes notes);

}  // namespace patroni::observe
