#pragma once

#include "codec/roster_types.hpp"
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

/// The evidence about a member that only the rules of the library need.
struct MemberNotes {
    /// The IP addresses of the host of its PostgreSQL, if the port was checked.
    std::vector<std::string> postgres_addresses = {};
    /// Its PostgreSQL listens, but is shutting down or starting. Checked only for a former leader
    /// without a member key.
    bool postgres_refuses_logins = false;
    /// Its PostgreSQL accepts connections but does not respond. If that is found first, Patroni is
    /// not queried, because the request would block its REST API. False if that was not checked.
    bool is_postgres_hung = false;
    /// It reports failsafe mode. A replica does so for up to `ttl` after the DCS is back.
    bool reports_failsafe = false;
    std::chrono::seconds silent_for{0};  ///< Its REST API, over consecutive reports.
    std::optional<std::chrono::seconds> clock_lag = {};  ///< See `MemberStatus::clock_lag`.
    std::string site = {};                               ///< See `PublishedMember::site`.

    // Of a missing member
    bool may_have_led = false;  ///< It was recently the leader, or the last leader is unknown.
    NamedIn named_in = NamedIn::other_key;  ///< What `MemberHealth::named_by` describes.

    // Of a synchronous standby, or of one whose name in Patroni is unknown
    /// It reports `streaming`, but has received nothing for a second although the primary has more
    /// WAL. nullopt if it lacks WAL, and the check could not be completed in time.
    std::optional<bool> is_stalled = false;
    /// The same for WAL that it has received but does not replay.
    std::optional<bool> is_replay_stalled = false;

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

/// These references are valid until the notes of the member are set again.
const MemberNotes& notes_of(const MemberHealth& member);
/// What the roster had about the member in that round.
const MemberMemory& memory_of(const MemberHealth& member);
RosterEntry entry_of(const MemberHealth& member);

void set_notes(MemberHealth& member, MemberNotes notes, MemberMemory memory);
/// Keeps the memory.
void set_notes(MemberHealth& member, MemberNotes notes);
void set_may_have_led(MemberHealth& member, bool may_have_led);

}  // namespace patroni::observe
