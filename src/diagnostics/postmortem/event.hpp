#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::postmortem {

/// The meaning of a log message. messages.cpp has the texts.
enum class Kind : std::uint8_t {
    line,  ///< The first or the last line of a log, whatever it says.

    // Patroni, in each HA loop.
    sees_lock,           ///< `subject` has the leader lock.
    leads,               ///< It has the lock, and its PostgreSQL is a primary.
    follows,             ///< `subject` is the leader.
    in_standby_cluster,  ///< `subject` is the standby leader, if it is not empty.
    on_timeline,         ///< Its own data has `timeline`.
    leader_timeline,     ///< The data of the leader has `timeline`.

    // Patroni, without a leader.
    lock_free,
    declines,
    lags,
    paused,
    bootstraps,
    api_responds,  ///< `subject` of these four is the member that was queried.
    api_unreachable,
    api_refused,
    api_silent,
    promoted,  ///< `subject` is "lock" if it had the lock already.
    promotion_cancelled,

    // Patroni, about a requested change.
    switchover_request,
    failover_request,
    honors_request,  ///< The election follows the failover key.
    restarts,

    // Patroni, as a leader that gives up.
    switchover,
    manual_failover,
    demotes_on_request,
    demotes_cluster,
    demotes_without_dcs,
    demoted_without_dcs,  ///< Logged after PostgreSQL has stopped.
    lock_not_renewed,
    demotes_without_lock,
    demotes_otherwise,

    // Patroni, about the DCS.
    dcs_error,  ///< One request has failed. `subject` is its endpoint, or empty.
    dcs_lost,   ///< All retries have failed.
    failsafe_holds,
    failsafe_accepted,  ///< `subject` of these three is the member that was asked.
    failsafe_refused,
    failsafe_unanswered,

    // Patroni, about itself and its PostgreSQL.
    patroni_start,
    config_loaded,  ///< At a start, or at a reload without a change.
    reloads,
    uses_synchronous_mode,
    uses_watchdog,
    leaves_postgres,  ///< It stops in a pause.
    postgres_down,
    postgres_silent,  ///< It does not respond to a query of the HA loop.
    starts_postgres,
    start_failed,
    recovers,
    rewinding,  ///< `subject` is the leader, or empty.
    rewound,
    rewind_needless,
    removes_diverged,
    removes_data,
    copied,

    // systemd.
    patroni_stop,
    stop_timeout,
    patroni_killed,

    // The history of the cluster, and the status of a pod.
    in_history,
    out_of_memory,

    // PostgreSQL.
    ready,
    standby,
    promoting,
    without_redo,  ///< At a promotion: it has received no WAL since its start.
    selects_timeline,
    shutdown,
    halt,  ///< An immediate shutdown.
    shut_down,
    crash,
    disk_full,
    was_shut_down,  ///< At a start: it was a primary, and had a clean shutdown.
    interrupted,    ///< At a start: after a crash, a halt, a rewind or a base backup.
    unclean,        ///< At a start: after a crash or a halt.
    restored,       ///< At a start: after a rewind, a base backup, or a crash as a standby.
    last_commit,
    stream_ended,
    stream_broken,
    streaming,
    new_timeline,
    diverged,
    reloaded,
};

using Kinds = std::initializer_list<Kind>;

inline constexpr std::size_t k_kinds = static_cast<std::size_t>(Kind::reloaded) + 1;

/// Two logs can differ by this much for one moment: many have whole seconds.
inline constexpr std::chrono::seconds k_slack{2};

/// The least `ttl` that Patroni accepts. In a longer silence, the leader lock can have expired.
inline constexpr std::chrono::seconds k_min_ttl{20};

/// The defaults of `loop_wait` and `ttl`. Logs do not tell the real ones.
inline constexpr std::chrono::seconds k_usual_loop{10};
inline constexpr std::chrono::seconds k_usual_ttl{30};

/// Texts are untrusted.
struct Event {
    Kind kind;
    WallTime time;
    bool has_zone = true;    ///< Otherwise `time` is local time, as if it were UTC.
    bool is_paused = false;  ///< Its line shows that the cluster is paused.
    /// Of equal messages in a row, only the first and the last are kept. For the last one, this is
    /// the time since the first.
    std::chrono::microseconds repeated_for{0};
    std::string member = {};  ///< Whose log has it.
    std::string subject = {};
    std::int64_t timeline = 0;  ///< 0 if the message has none.
    std::size_t log = 0;        ///< An index into the logs of `Evidence`.
    std::uint64_t line = 0;
    std::size_t fingerprint = 0;  ///< Of a record of PostgreSQL, to find its copies.
    /// For `Kind::last_commit`, until the clocks are aligned: the time of the commit in UTC, and
    /// the likely offset of the local time.
    WallTime commit_time = {};
    std::chrono::minutes commit_offset{0};

    bool is(Kinds kinds) const;
    /// Returns the member that has the leader lock according to this event; empty if it names none.
    std::string_view holder() const;
    /// Returns the latest time that its stamp can mean.
    WallTime latest_time() const;
};

/// With whole seconds, only the lines tell the order of many events.
bool is_earlier(const Event& one, const Event& other);

using Events = std::vector<Event>;

/// Returns the words for a timeline; empty for an event that is not worth a line. It is escaped.
std::string description_of(const Event& event);

}  // namespace patroni::postmortem
