/// @file
/// The tasks of `Maintenance::run`, and their reports. `RunOptions::scope` names the cluster.
#pragma once

#include <patroni/error.hpp>
#include <patroni/outcome.hpp>
#include <patroni/seeds.hpp>
#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/finding.hpp>
#include <patroni/types/member_commands.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

struct ChangeReport;
struct DrainReport;
struct RollingRestartReport;

/// The refusals that a run overrides. Each becomes a warning, and no field implies another one.
struct AcceptedRisks {
    /// Commits may be lost; see `Finding::loses_data`. RollingRestart and Drain never accept that.
    bool data_loss = false;
    /// The cluster would be down: all members restart at one time, a drain costs etcd its quorum,
    /// or a demotion leaves no site that accepts writes.
    bool downtime = false;
    /// The candidate of a Failover is asynchronous, although the cluster is in synchronous mode.
    bool asynchronous = false;
    /// The other checks that `patctl --anyway` skips. For example, a server would not start again,
    /// a setting would be ignored, a replica receives no WAL, or a cluster to remove is running.
    bool failed_checks = false;
};

/// Switches over to another member while the leader is running. No committed transaction is lost if
/// the candidate receives WAL until the leader has shut down.
///
/// It is refused if the leader does not respond to this host. With `AcceptedRisks::data_loss` and
/// the DCS as the source, the request is then written to the DCS. A candidate that is known to lack
/// WAL is always refused.
struct Switchover {
    using Report = ChangeReport;

    std::optional<std::string> candidate = std::nullopt;  ///< nullopt: Patroni chooses.
    std::optional<std::string> leader = std::nullopt;     ///< The expected leader; nullopt: any.
    std::optional<WallTime> at = std::nullopt;            ///< nullopt: now.
};

/// Promotes a member, with or without a leader. Transactions that it has not received are lost.
/// It needs `AcceptedRisks::data_loss` if the candidate is known to lack WAL, or if another server
/// is known to accept writes.
struct Failover {
    using Report = ChangeReport;

    std::string candidate = {};  ///< The member to promote.
    /// Accepts only a loss that waiting cannot prevent: a primary that still responds is replaced
    /// only after the candidate has caught up, even with `AcceptedRisks::data_loss`.
    bool requires_catch_up = false;
};

/// Cancels a switchover that is scheduled or pending.
struct CancelScheduledSwitchover {
    using Report = ChangeReport;
};

/// The members of an action: all, or those with the names and the role.
struct WhichMembers {
    std::vector<std::string> names = {};  ///< Empty: all members.
    /// Role::primary includes the standby leader. Role::replica means every other member.
    std::optional<Role> role = std::nullopt;
};

/// Restarts PostgreSQL on one member after the other. To restart all of several members at one
/// scheduled or announced time, it needs `AcceptedRisks::downtime`.
struct RestartMembers {
    using Report = ChangeReport;

    WhichMembers which = {};
    Restart how = {};  ///< Can set a time and conditions.
    /// Restarts only one of the selected members. It is chosen at random, or by
    /// `RunOptions::approved_plans`.
    bool restarts_any = false;
};

/// Cancels scheduled restarts.
struct CancelRestarts {
    using Report = ChangeReport;

    WhichMembers which = {};
};

/// Deletes the data of replicas and copies it again. At least one member must be named. A former
/// primary and a member on a newer timeline need `AcceptedRisks::data_loss`.
struct ReinitializeMembers {
    using Report = ChangeReport;

    WhichMembers which = {};
    Reinitialize how = {};
};

/// The members reread their configuration files.
struct ReloadMembers {
    using Report = ChangeReport;

    WhichMembers which = {};
};

/// Maintenance mode, like `patronictl pause` and `resume`. While the cluster is paused, there is no
/// automatic failover. A resume needs `AcceptedRisks::data_loss` if Patroni would then discard the
/// writes of a primary.
struct SetPause {
    using Report = ChangeReport;

    bool on = true;  ///< True pauses the cluster, and false resumes it.
};

/// Changes the dynamic configuration of all members (`PATCH /config`). Other settings are kept.
/// Values that Patroni or PostgreSQL would ignore need `AcceptedRisks::failed_checks`.
///
///     patroni::ChangeConfig{.parameters = {{"work_mem", "8MB"}, {"max_connections", 200}}}
struct ChangeConfig {
    using Report = ChangeReport;

    /// PostgreSQL parameters by name. null removes one. They take precedence over `patch`, and a
    /// plan has them there.
    std::map<std::string, Value> parameters = {};
    /// Any settings, as an object that is merged: `Value::object({{"ttl", 60}})`. null removes a
    /// setting. Dots in a key form a path, down to the name of a parameter.
    Value patch = {};
    /// These settings are the whole configuration (`PUT /config`). This is the only way to change
    /// an unreadable configuration.
    bool replaces = false;
    /// Where your user wrote each setting, so that a refusal names that place. For example,
    /// "postgresql.parameters.work_mem" maps to "limits.yml:3".
    std::map<std::string, std::string, std::less<>> places = {};
};

/// The server that a standby cluster replicates from. Set at least one of host, port and
/// restore_command.
struct StandbySource {
    std::optional<std::string> host = std::nullopt;
    std::optional<std::uint16_t> port = std::nullopt;
    /// The command that fetches WAL from the archive.
    std::optional<std::string> restore_command = std::nullopt;
    /// The replication slot on that server.
    std::optional<std::string> primary_slot_name = std::nullopt;
};

/// Turns a cluster into a standby cluster, which is read-only. It needs `AcceptedRisks::data_loss`
/// if its new source is known to lack commits, or accepts writes too. In the second case, it also
/// needs `AcceptedRisks::failed_checks` unless Patroni is known to rewind the cluster.
struct DemoteCluster {
    using Report = ChangeReport;

    StandbySource source = {};  ///< The server to replicate from.
    /// The source of the cluster at the other site, for the checks. nullopt: it is looked for in
    /// the source of the Maintenance.
    std::optional<Seeds> partner = std::nullopt;
};

/// Turns a standby cluster into an independent cluster that accepts writes. It needs
/// `AcceptedRisks::data_loss` if WAL is missing, or if both sites would accept writes.
struct PromoteCluster {
    using Report = ChangeReport;

    std::optional<Seeds> partner = std::nullopt;  ///< See `DemoteCluster::partner`.
};

/// Deletes all keys of the cluster (or group) in the DCS, including its configuration, and then
/// calls `Maintenance::forget_cluster`. Stop the members first: a running cluster is refused,
/// unless the run has `AcceptedRisks::failed_checks`. With registrator as the source, it deletes
/// the keys below `Seeds::name_space` in registrator's etcd or Consul.
struct RemoveCluster {
    using Report = ChangeReport;

    /// If no member responds, it first waits until the keys of the members have expired, which
    /// takes one `ttl`. If false, those keys are a refusal.
    bool waits_for_expiry = true;
};

/// Restarts the replicas one after the other, and then replaces the leader by a switchover. Each
/// member must be healthy before the next one stops. To lower limits such as `max_connections`, the
/// leader is first, without a switchover. The task stops at the first failure.
struct RollingRestart {
    using Report = RollingRestartReport;

    WhichMembers which = {};
    Restart how = {};  ///< It must have no schedule.
    /// Skips members that were started within the last hour and need no restart.
    bool skips_recent = false;
};

/// Moves all leaders away from a host before its maintenance, and waits until they are running as
/// replicas. It refuses if commits would be blocked or etcd would lose its quorum while the host is
/// down. Without `RunOptions::scope`, it is about all clusters of the DCS, even with
/// `Seeds::scope`.
struct Drain {
    using Report = DrainReport;

    std::string host = {};  ///< A host, either name of a member, or a node of Kubernetes.
    std::optional<int> group = std::nullopt;  ///< Limits it to one group of Citus clusters.
};

/// Waits for a state of the cluster, and returns its status. If the time limit passes first, there
/// is an Error of kind `timeout` with the last state. It judges as `Client::status` does.
struct WaitFor {
    using Report = ClusterStatus;

    enum class State {
        primary,         ///< A primary has the leader lock, and its commits are not blocked.
        healthy,         ///< The verdict is `ok`, and the source has no problem that concerns it.
        config_applied,  ///< Every member has read the dynamic configuration and needs no restart.
        member_state,    ///< `member` has `member_state`.
    };
    State state = State::primary;
    /// Also waits until at least this many members are healthy, including the leader.
    std::size_t members = 0;
    std::string member = {};  ///< Only for `State::member_state`.
    /// The state of its PostgreSQL or of its replication: "running", "streaming". A state that
    /// Patroni never reports is an Error of kind `config`.
    std::string member_state = {};
    bool accepts_published = false;  ///< See `ClientOptions::accepts_published`.
};

std::string_view to_string(WaitFor::State state) noexcept;

/// Returns the best streaming candidate for a switchover. It waits up to 15 s for replicas that
/// are reconnecting. Without a candidate, there is an Error of kind `conflict` with the reasons.
struct ChooseCandidate {
    using Report = MemberHealth;

    /// Selects the acceptable members; not set: all. `Maintenance::start` calls it on another
    /// thread.
    std::function<bool(const MemberHealth&)> filter = {};
};

/// The tasks that make one change. Each is planned, checked, carried out and verified.
using Action = std::variant<Switchover, Failover, CancelScheduledSwitchover, RestartMembers,
                            CancelRestarts, ReinitializeMembers, ReloadMembers, SetPause,
                            ChangeConfig, DemoteCluster, PromoteCluster, RemoveCluster>;

/// One request that a change would send.
struct PlannedRequest {
    std::string member;
    Origin api;
    std::string call;  ///< "POST /switchover".
};

/// What an action would do to the cluster. Show `summary` and `warnings` to the user, and check
/// `refusal`. A plan is carried out only while the cluster matches it.
struct OperationPlan {
    /// The effect of the action in one line.
    std::string summary;
    /// Why the action is not possible. Nothing is sent then.
    std::optional<Outcome> refusal;
    /// Costs and risks, for people. Names in them are escaped.
    std::vector<std::string> warnings;
    /// The results of the checks against the members' own reports, up to the first refusal. Their
    /// messages are also in `warnings`, or in a `refusal` with Reason::check_failed.
    std::vector<Finding> findings = {};

    std::string scope;
    std::optional<int> group;   ///< The group of a Citus cluster.
    Action action;              ///< With Patroni's names for the members.
    AcceptedRisks accept = {};  ///< Those of the run.

    /// The requests in order. If each member gets one, the leader is last.
    std::vector<PlannedRequest> requests;
    /// True if one response is enough. The other members are then not queried.
    bool one_is_enough = false;

    /// The cluster when the plan was made. In a step of a rolling restart, it has only the leader
    /// and the restarted member.
    Cluster seen;
    /// The status on which the checks are based. nullopt if the action needs none.
    std::optional<ClusterStatus> status = {};
};

/// The result of one request of a change.
struct RequestResult {
    std::string member;
    Result<Outcome> outcome;  ///< An Error means that nothing was sent.
    /// The member's status just before the request, if it responded. It is not set for a leader
    /// change.
    std::optional<MemberStatus> status_before = {};
};

/// The result of one change. Check `succeeded`, and print it with `<<`.
struct [[nodiscard]] ChangeReport {
    /// It was observed in the cluster if `is_verified`, and otherwise reported by the members. For
    /// a refused plan it is the refusal. nullopt after a dry run, and with an `error`.
    std::optional<Outcome> outcome;
    bool is_verified = false;  ///< True if `outcome` was observed in the cluster.
    /// Why a step of a rolling restart or drain was not sent.
    std::optional<Error> error;

    /// What is still wrong although the change was made, such as a second primary.
    std::optional<Finding> problem;
    /// Warnings about the state after the change.
    std::vector<Finding> warnings;
    /// Whether a leader change or a PromoteCluster has lost WAL. nullopt if that is unknown.
    std::optional<bool> has_lost_data = {};
    /// The cluster after a verified ChangeConfig, with its pending restarts. nullopt for other
    /// changes, and if it could not be read.
    std::optional<ClusterStatus> status_after = {};

    OperationPlan plan;  ///< What was planned, with the findings of the checks.
    /// Identifies the plan for `RunOptions::approved_plans`. It is empty if the plan was refused.
    /// If there was nothing to do, it approves no plan.
    std::string fingerprint;
    /// The responses of the members, in the order of the requests.
    std::vector<RequestResult> steps;
    std::chrono::milliseconds elapsed{0};  ///< The duration of this change.

    /// True if the change was sent, and may or may not happen.
    bool is_unknown() const noexcept { return outcome && outcome->kind == OutcomeKind::unknown; }
    /// True if the change was made or scheduled as requested, or if a dry run was not refused.
    bool succeeded() const noexcept {
        return !error && !problem && (!outcome || outcome->as_asked());
    }
};

/// The result of a task with several changes.
struct StepsReport {
    /// `done` if everything was done, or if a dry run was not refused. `unknown` if a change may
    /// still happen. `incomplete` if it has failed after a change. Otherwise `rejected`.
    OutcomeKind outcome = OutcomeKind::done;
    /// The results of the checks before the first change.
    std::vector<Finding> findings;
    std::vector<ChangeReport> steps;  ///< The changes, in the order in which they were made.
    /// What is wrong in the cluster after the steps.
    std::vector<Finding> problems;

    /// True if `outcome` is `done`.
    bool succeeded() const noexcept { return outcome == OutcomeKind::done; }
    /// Returns the value for `RunOptions::approved_plans`. It is never empty, because an empty list
    /// approves any plan. After a dry run without steps, it approves none.
    std::vector<std::string> fingerprints() const;
};

/// The result of a RollingRestart.
struct [[nodiscard]] RollingRestartReport : StepsReport {
    std::string scope;
    /// The plan in one sentence, or why there is nothing to do.
    std::string summary;
    /// The selected members, in the order of their restarts.
    std::vector<std::string> members;
    /// The members that were not restarted. Name them in another task to continue.
    std::vector<std::string> remaining;
    std::string old_leader;  ///< The leader at the start of the task.
    /// The planned new leader. It is empty if there is no switchover.
    std::string candidate;
    /// True if a step has failed. `state` then describes where the cluster is.
    bool has_stopped = false;
    std::vector<Finding> state;  ///< The state of the cluster if `has_stopped`.
    /// The names above are those of Patroni. This maps each to registrator's, if that is the
    /// source.
    std::map<std::string, std::string> aliases = {};
};

/// A member on a drained host.
struct DrainedMember {
    std::string scope;
    std::string member;
    bool is_leader = false;  ///< Before the drain.
    /// The planned new leader. It is empty for a replica, or if there is no candidate.
    std::string candidate = {};
    /// The results of the checks of its cluster. A refusal does not stop the other clusters.
    std::vector<Finding> findings = {};
    /// Why its cluster could not be checked.
    std::optional<Error> error = {};
    bool was_replaced = false;     ///< It is no longer the leader.
    bool can_be_replaced = false;  ///< It is a leader, and its cluster has passed the checks.
    std::string alias = {};        ///< The name that registrator has for `member`; otherwise empty.
};

/// The result of a Drain.
struct [[nodiscard]] DrainReport : StepsReport {
    std::vector<DrainedMember> members;  ///< The members on the host.
    bool has_paused_cluster = false;     ///< True if a cluster with a member there is paused.
    /// True if a replaced leader can be switched back only once it is a synchronous standby.
    bool has_synchronous_cluster = false;
};

/// One line for people: the plan, its result, and what is still wrong. Untrusted text is escaped.
std::string to_line(const ChangeReport& report);
/// The same for a rolling restart or a drain.
std::string to_line(const StepsReport& report);
/// It also has the refusals of single clusters.
std::string to_line(const DrainReport& report);

/// Prints `to_line(report)`.
template <class Traits, class Report>
    requires std::derived_from<Report, ChangeReport> || std::derived_from<Report, StepsReport>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                             const Report& report) {
    return out << to_line(report);
}

}  // namespace patroni
