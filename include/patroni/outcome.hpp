#pragma once

#include <patroni/error.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// The result of a write, as far as it is known.
enum class OutcomeKind {
    done,         ///< Carried out, or accepted if Patroni does it later (reload).
    scheduled,    ///< Will be carried out at its scheduled time.
    rejected,     ///< Not carried out; see `reason` and `server_text`.
    unsupported,  ///< Not carried out: this version of Patroni does not support it.
    /// May have been carried out, partly or later. Check the cluster before you repeat it.
    unknown,
    /// Only for several members or steps: some were carried out, and another one was not.
    incomplete,
};

/// The reason for an outcome. The same for all versions of Patroni, although their messages differ.
enum class Reason {
    none,
    unrecognized,  ///< The server's message is not known: read `server_text`.

    // access
    not_authenticated,     ///< 401: no credentials, or wrong credentials.
    access_denied,         ///< 403: not in `restapi.allowlist`.
    certificate_required,  ///< 403: `restapi.verify_client` requires a client certificate.

    // the request
    bad_request,        ///< Malformed, or with a value that the server does not know.
    paused,             ///< Not possible while the cluster is paused.
    time_in_past,       ///< The scheduled time has passed.
    bad_time,           ///< The scheduled time is invalid or has no time zone.
    nothing_to_do,      ///< There was no schedule to cancel.
    already_scheduled,  ///< A restart is already scheduled.

    // one member
    busy,                ///< Another action is in progress.
    conditions_not_met,  ///< The conditions of the restart are not met.
    still_starting,      ///< PostgreSQL did not start in time.
    restart_failed,
    no_leader,        ///< There is no leader to copy from.
    is_leader,        ///< The leader cannot be reinitialized.
    nothing_changed,  ///< The configuration file was unchanged on reload (Patroni < 1.6.1).

    // switchover and failover
    leader_mismatch,     ///< The named member is not the leader.
    candidate_unknown,   ///< No such member.
    candidate_not_sync,  ///< The candidate is not a synchronous standby.
    candidate_required,
    leader_required,
    same_member,        ///< Leader and candidate are the same.
    no_sync_standby,    ///< There is no synchronous standby.
    no_other_member,    ///< The leader is the only member.
    no_candidate,       ///< No eligible member responds.
    not_schedulable,    ///< A failover cannot be scheduled.
    switchover_failed,  ///< Tried, but the leader has not changed.
    other_member_won,   ///< Done, but another member than the candidate is now the leader.

    // the DCS
    conflict,        ///< A concurrent change, or the DCS responded too late.
    no_cluster,      ///< The DCS has no such cluster or Citus group.
    no_config,       ///< The member has found no dynamic configuration, or has lost its DCS.
    write_failed,    ///< The DCS refused Patroni's write, or its result is unknown.
    status_unknown,  ///< Patroni or the DCS cannot report the result.

    // no response
    /// A closed connection or a bare error page: Patroni cannot reach the DCS, or it has failed.
    empty_reply,
    connection_lost,  ///< Reset, or closed within the response.
    no_answer,        ///< The deadline has passed.
    cancelled,        ///< The caller cancelled it after it was sent.

    // replication during a switchover or failover
    candidate_behind,  ///< The candidate has not received the primary's WAL in time.
    data_lost,         ///< Done, but the new leader had not received all WAL of the old one.

    check_failed,  ///< A check has refused the plan; see `OperationPlan::findings`.
};

/// The name of the enumerator, such as "other_member_won".
std::string_view to_string(OutcomeKind kind) noexcept;
std::string_view to_string(Reason reason) noexcept;

/// The result of one write. It is the response to every request in member_commands.hpp, and the
/// result of the writes of Maintenance and Store.
///
/// A write can be carried out even if its response is lost. Its outcome is then `unknown`: check
/// the cluster before you repeat it. If nothing was sent, there is an Error instead of an Outcome.
struct Outcome {
    OutcomeKind kind = OutcomeKind::unknown;
    Reason reason = Reason::none;
    /// What happened and what to do next, from this library.
    std::string message;
    /// The server's message, at most 1 KiB.
    UntrustedText server_text;
    int http_status = 0;  ///< 0 without a response.
    /// The new leader as reported by the server, after a completed switchover or failover.
    std::optional<std::string> new_leader;
    /// The new dynamic configuration after PATCH and PUT /config, otherwise null.
    Value config;
    /// The error of the request if there was no response.
    std::optional<Error> error;
    /// The name that registrator has for `new_leader`; nullopt with any other source.
    std::optional<std::string> new_leader_alias = {};

    /// True if the request was carried out or scheduled exactly as requested.
    bool as_asked() const noexcept {
        return (kind == OutcomeKind::done || kind == OutcomeKind::scheduled) &&
               reason != Reason::other_member_won && reason != Reason::data_lost;
    }
    /// True if it is known to have changed the cluster, completely or in part. A schedule is such a
    /// change. False for `unknown`, and if there was nothing to do.
    bool has_had_effect() const noexcept {
        const bool is_accepted = kind == OutcomeKind::done || kind == OutcomeKind::scheduled;
        const bool was_needed =
            reason != Reason::nothing_to_do && reason != Reason::conditions_not_met;
        return (is_accepted && was_needed) || kind == OutcomeKind::incomplete;
    }
};

/// One line for people: kind, reason, message, server text. Untrusted text is escaped.
std::string to_line(const Outcome& outcome);

}  // namespace patroni
