#pragma once

#include <patroni/detail/printing.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// What a check has found before or after a change. In code, use `kind` and `severity`.
struct Finding {
    enum class Kind {
        // One member.
        not_responding,   ///< Its REST API does not respond to this host.
        not_running,      ///< Its PostgreSQL is stopped or starting.
        not_streaming,    ///< It receives no WAL from the leader.
        unhealthy,        ///< It has another problem, or the cluster has a critical one.
        was_primary,      ///< It is or was a primary, and its own writes would be discarded.
        newer_timeline,   ///< It may have commits that the leader does not have.
        second_primary,   ///< It would start as a second primary.
        replay_lag,       ///< It must replay much WAL before it accepts writes.
        clock_skew,       ///< Its clock moves a scheduled change.
        lower_limits,     ///< It would stop, because the next leader has higher limits.
        server_files,     ///< Its configuration files are invalid, or could not be checked.
        pending_restart,  ///< It still needs a restart.
        restart_result,   ///< Its restart did not end as requested.

        // A leader change.
        no_leader,             ///< No running leader has the leader lock.
        leader_starting,       ///< A failover would wait for the start of the leader.
        old_primary,           ///< Another server may still accept writes.
        already_primary,       ///< The candidate is running as a primary.
        no_candidate,          ///< There is no failover candidate, now or during the change.
        ineligible_candidate,  ///< Patroni may refuse the candidate.
        candidate_behind,      ///< The candidate has not received all WAL.
        switchover_possible,   ///< A switchover would be safer than this failover.
        new_leader,            ///< Which member becomes or stays the leader.

        // The cluster.
        downtime,         ///< Writes are interrupted.
        no_standby,       ///< No other copy of the data remains.
        paused,           ///< The cluster is in maintenance mode.
        cluster_running,  ///< The keys of a running cluster would be removed.
        dcs_unreachable,  ///< Patroni cannot reach its DCS.
        dcs_quorum,       ///< The quorum of the DCS while a host is down.
        not_checked,      ///< The source does not show everything that the change affects.
        other_clusters,   ///< Leaders of clusters that were not selected stay on the host.
        plan,             ///< A warning or the refusal of a step; see OperationPlan.
        risk,             ///< The change would break something; see DoctorFinding.
    };
    enum class Severity {
        note,
        warning,
        doubt,    ///< The change may fail or do harm. `patctl --dry-run` fails then.
        refusal,  ///< The change is not made.
    };

    Kind kind = Kind::plan;
    Severity severity = Severity::warning;
    std::string member = {};   ///< The affected member; empty: the whole cluster.
    std::string message = {};  ///< For people. Text from servers is escaped.
    /// The `patctl` command that you can show as the next step. Add the source and the cluster to
    /// it: "switchover --candidate pg2". It is empty if there is none.
    std::string command = {};
    /// Tells the findings of Kind::risk apart, usually by `DoctorFinding::kind`: "update_pending".
    std::string risk = {};
    /// True if the change would discard commits. It then needs `AcceptedRisks::data_loss`.
    bool loses_data = false;
    /// True if the whole cluster would be down. The change then needs `AcceptedRisks::downtime`.
    bool stops_cluster = false;
};

/// The name of the enumerator, such as "not_streaming".
std::string_view to_string(Finding::Kind kind) noexcept;
std::string_view to_string(Finding::Severity severity) noexcept;

/// Returns the first refusal, or nullptr.
const Finding* find_refusal(const std::vector<Finding>& findings) noexcept;

}  // namespace patroni
