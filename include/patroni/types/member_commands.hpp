#pragma once

#include <patroni/outcome.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// @file
/// Commands for one member. Pass them to `Member::call`, which returns an Outcome. Fields that are
/// nullopt are not sent. Values that Patroni has renamed, such as `master`, are chosen by the
/// member's version.

/// Unchecked: prefer the action ChangeConfig, which Maintenance checks first.
///
/// `PATCH /config` (Patroni >= 1.0): merges an object into the dynamic configuration. A null
/// deletes a key. All members apply the result within `loop_wait`. Rejected with `conflict` if the
/// configuration was changed concurrently. Safe to repeat.
/// @ingroup raw_requests
struct PatchConfig {
    using Data = Outcome;
    Value patch = {};  ///< A non-empty object.
};

/// Unchecked: prefer the action ChangeConfig, which Maintenance checks first.
///
/// `PUT /config` (Patroni >= 1.0): replaces the whole dynamic configuration. Concurrent changes are
/// lost. Safe to repeat.
/// @ingroup raw_requests
struct PutConfig {
    using Data = Outcome;
    Value config = {};  ///< A non-empty object.
};

/// Unchecked: prefer the action ReloadMembers, which Maintenance checks first.
///
/// `POST /reload` (Patroni >= 1.0): rereads the member's configuration file. Safe to repeat.
/// @ingroup raw_requests
struct Reload {
    using Data = Outcome;
};

/// Unchecked: prefer the action RestartMembers, which Maintenance checks first.
///
/// `POST /restart`: restarts the member's PostgreSQL, now or later. Conditions need Patroni >= 1.1.
/// An immediate restart returns after PostgreSQL has stopped and started again. Patroni keeps a
/// scheduled restart in memory, one for each member. Never repeat an unknown outcome: PostgreSQL
/// could restart twice.
/// @ingroup raw_requests
struct Restart {
    using Data = Outcome;
    enum class Role {
        primary,
        standby_leader,  ///< Patroni >= 4.0.0.
        replica,
    };

    std::optional<WallTime> schedule = std::nullopt;  ///< The time of the restart; nullopt: now.
    /// Restarts only if the member has this role at that time.
    std::optional<Role> role = std::nullopt;
    /// Restarts only if PostgreSQL is older than this: "15.4", "9.6.24" (three parts before 10).
    std::optional<std::string> postgres_version = std::nullopt;
    bool only_if_pending = false;  ///< Restarts only if a changed setting needs it.
    /// How long PostgreSQL may take to start (Patroni >= 1.2); nullopt: `primary_start_timeout`.
    std::optional<std::chrono::seconds> timeout = std::nullopt;
};

std::string_view to_string(Restart::Role role) noexcept;

/// Unchecked: prefer the action CancelRestarts, which Maintenance checks first.
///
/// `DELETE /restart` (Patroni >= 1.1): cancels the scheduled restart. Safe to repeat.
/// @ingroup raw_requests
struct CancelRestart {
    using Data = Outcome;
};

/// Unchecked: prefer the action ReinitializeMembers, which Maintenance checks first.
///
/// `POST /reinitialize`: deletes the replica's data and copies it again in the background. `done`
/// means that it has started. Never repeat an unknown outcome: a finished copy would be deleted
/// again.
/// @ingroup raw_requests
struct Reinitialize {
    using Data = Outcome;
    bool force = false;        ///< Cancels the member's current action first (Patroni >= 1.4).
    bool from_leader = false;  ///< Copies only from the leader (Patroni >= 4.1.0).
};

/// Unchecked: prefer the action Switchover, which Maintenance checks first.
///
/// `POST /switchover` (Patroni >= 1.4, earlier `/failover` with a leader): promotes another member
/// while the leader is running. Any member accepts it, and responds when the switchover is
/// complete. Never repeat an unknown outcome before you have checked the leader with `GetCluster`.
/// @ingroup raw_requests
struct PostSwitchover {
    using Data = Outcome;
    std::string leader = {};                              ///< The current leader.
    std::optional<std::string> candidate = std::nullopt;  ///< nullopt: the healthiest member.
    std::optional<WallTime> schedule = std::nullopt;      ///< Replaces an earlier schedule.
};

/// Unchecked: prefer the action CancelScheduledSwitchover, which Maintenance checks first.
///
/// `DELETE /switchover` (Patroni >= 2.0.0): cancels the scheduled switchover. Safe to repeat.
/// @ingroup raw_requests
struct CancelSwitchover {
    using Data = Outcome;
};

/// Unchecked: prefer the action Failover, which Maintenance checks first.
///
/// `POST /failover`: promotes a member, even without a healthy leader. Transactions that the
/// candidate has not received are lost. Never repeat an unknown outcome.
/// @ingroup raw_requests
struct PostFailover {
    using Data = Outcome;
    std::string candidate = {};  ///< The member to promote.
};

// Patroni's members send the following requests to each other. Only tests of Patroni need them.

/// `POST /failsafe` (Patroni >= 3.0.0): a leader without a connection to the DCS asks the other
/// members for permission to remain primary. The receiver treats it as the leader for one `ttl`.
/// `done` means accepted.
/// @ingroup raw_requests
struct AnnounceFailsafe {
    using Data = Outcome;
    std::string name = {};
    std::string postgres_url = {};                   ///< The URL of the leader's PostgreSQL.
    std::string api_url = {};                        ///< The URL of the leader's REST API.
    std::map<std::string, std::int64_t> slots = {};  ///< The position of each replication slot.
};

/// `POST /citus` (Patroni >= 3.0.0) or `POST /mpp` (>= 3.3.0, without access check): a Citus worker
/// notifies the coordinator of a leader change. `done` does not mean that it had an effect.
/// `before_demote` can block indefinitely.
/// @ingroup raw_requests
struct NotifyCoordinator {
    using Data = Outcome;
    enum class Event { before_demote, before_promote, after_promote };

    Event event = Event::after_promote;
    int group = 0;
    std::string leader = {};
    std::chrono::seconds timeout{30};   ///< Patroni's `timeout` of the event.
    std::chrono::seconds cooldown{10};  ///< Patroni's `cooldown` of the event.
    /// Uses `/mpp` instead of `/citus`.
    bool mpp = false;
};

std::string_view to_string(NotifyCoordinator::Event event) noexcept;

/// `POST /sigterm` (Patroni >= 2.1.5): every server responds, but it only stops Patroni in its own
/// tests on Windows.
/// @ingroup raw_requests
struct RequestSigterm {
    using Data = Outcome;
};

}  // namespace patroni
