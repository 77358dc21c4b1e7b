/// @file
/// The tasks of `Maintenance::run`, and their reports.
#pragma once

#include <patroni/error.hpp>
#include <patroni/operation_plan.hpp>
#include <patroni/outcome.hpp>
#include <patroni/seeds.hpp>
#include <patroni/status.hpp>
#include <patroni/types/finding.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// Lets a user see and confirm the plan of a task. Both functions are optional, and are called on
/// the thread of the task. They get the report as far as it is known.
template <class Report>
struct Dialog {
    /// Called once after the checks, even for a refusal and in a dry run.
    std::function<void(const Report&)> on_plan = {};
    /// Called after that, only if a change would follow. If it returns false, the task ends with an
    /// Error of kind `cancelled`. Otherwise the time limit starts again, and all checks are
    /// repeated. The task is refused if they fail, or if its plan is no longer the confirmed one.
    std::function<bool(const Report&)> confirm = {};
};

/// The result of one change.
struct ChangeReport {
    OperationPlan plan;  ///< What was planned, with the findings of the checks.
    /// The responses of the members, in the order of the requests.
    std::vector<OperationResult::Step> steps;
    /// It was observed in the cluster if `is_verified`, and otherwise reported by the members. For
    /// a refused plan it is the refusal. nullopt after a dry run, and with an `error`.
    std::optional<Outcome> outcome;
    bool is_verified = false;  ///< True if `outcome` was observed in the cluster.
    /// Why a step of a rolling restart or drain was not sent.
    std::optional<Error> error;
    /// Warnings about the state after the change.
    std::vector<Finding> warnings;
    /// What is still wrong although the change was made, such as a second primary.
    std::optional<Finding> problem;
    std::chrono::milliseconds elapsed{0};  ///< The duration of this change.
    /// Identifies the plan for `RunOptions::approved_plans`. It is empty if the plan was refused.
    /// If there was nothing to do, it approves no plan.
    std::string fingerprint;
    /// Whether a leader change or a PromoteCluster has lost WAL. nullopt if that is unknown.
    std::optional<bool> has_lost_data = {};
    /// The cluster after a verified ChangeConfig, with its pending restarts. nullopt for other
    /// changes, and if it could not be read.
    std::optional<ClusterStatus> status_after = {};

    /// True if the change was sent, and may or may not happen.
    bool is_unknown() const noexcept { return outcome && outcome->kind == OutcomeKind::unknown; }
    /// True if the change was made or scheduled as requested, or if a dry run was not refused.
    bool succeeded() const noexcept {
        return !error && !problem && (!outcome || outcome->as_asked());
    }
};

namespace detail {

/// Returns a switchover. The compiler can warn where a `Change` is made without an action.
#ifdef LIBPATRONI_EXTRA_WARNINGS
[[gnu::warning("a Change without an action is a switchover: write Change{Switchover{}}")]]
#endif
Action default_action();

}  // namespace detail

/// One action: it is planned, checked, carried out and verified.
struct Change {
    using Report = ChangeReport;

    Action action = detail::default_action();
    /// "batman", or "batman/0" for a group of a Citus cluster. Empty: `Seeds::scope`, or the
    /// cluster of the members. The same applies to the other tasks.
    std::string cluster = {};
    /// For RestartMembers: restarts only one of the selected members. It is chosen at random, or by
    /// `RunOptions::approved_plans`.
    bool restarts_any = false;
    Dialog<Report> dialog = {};  ///< Shows and confirms the plan.
    /// For PromoteCluster and DemoteCluster: the source of the cluster at the other site. nullopt:
    /// it is looked for in the source of the Maintenance.
    std::optional<Seeds> partner = std::nullopt;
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
struct RollingRestartReport : StepsReport {
    std::string cluster;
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

/// Restarts the replicas one after the other, and then replaces the leader by a switchover. Each
/// member must be healthy before the next one stops. To lower limits such as `max_connections`, the
/// leader is first, without a switchover. The task stops at the first failure.
struct RollingRestart {
    using Report = RollingRestartReport;

    WhichMembers which = {};
    Restart how = {};  ///< It must have no schedule.
    /// Skips members that were started within the last hour and need no restart.
    bool skips_recent = false;
    std::string cluster = {};
    Dialog<Report> dialog = {};  ///< Shows and confirms the plan.
};

/// A member on a drained host.
struct DrainedMember {
    std::string cluster;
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
struct DrainReport : StepsReport {
    std::vector<DrainedMember> members;  ///< The members on the host.
    bool has_paused_cluster = false;     ///< True if a cluster with a member there is paused.
    /// True if a replaced leader can be switched back only once it is a synchronous standby.
    bool has_synchronous_cluster = false;
};

/// Moves all leaders away from a host before its maintenance, and waits until they are running as
/// replicas. It refuses if commits would be blocked or etcd would lose its quorum while the host is
/// down.
struct Drain {
    using Report = DrainReport;

    std::string host = {};  ///< A host, either name of a member, or a node of Kubernetes.
    /// Limits the task to one cluster. Empty: all clusters of the DCS, even with `Seeds::scope`.
    std::string cluster = {};
    std::optional<int> group = std::nullopt;  ///< Limits it to one group of Citus clusters.
    Dialog<Report> dialog = {};               ///< Shows and confirms the plan.
};

/// Waits for a state of the cluster, and returns its status. If the time limit passes first, there
/// is an Error of kind `conflict` with the last state. It judges as `Client::status` does.
struct WaitFor {
    using Report = ClusterStatus;

    enum class State {
        primary,         ///< A primary has the leader lock, and its commits are not blocked.
        healthy,         ///< The verdict is `ok`, and the source has no problem that concerns it.
        config_applied,  ///< Every member has read the dynamic configuration and needs no restart.
        member_state,    ///< `member` has `member_state`.
    };
    State state = State::primary;
    std::string member = {};  ///< Only for `State::member_state`.
    /// The state of its PostgreSQL or of its replication: "running", "streaming". A state that
    /// Patroni never reports is an Error of kind `config`.
    std::string member_state = {};
    std::string cluster = {};
    bool accepts_published = false;  ///< See `ClientOptions::accepts_published`.
    /// Also waits until at least this many members are healthy, including the leader.
    std::size_t members = 0;
};

std::string_view to_string(WaitFor::State state) noexcept;

/// Returns the best streaming candidate for a switchover. It waits up to 15 s for replicas that
/// are reconnecting. Without a candidate, there is an Error of kind `conflict` with the reasons.
struct ChooseCandidate {
    using Report = MemberHealth;

    /// Selects the acceptable members; not set: all. `Maintenance::start` calls it on another
    /// thread.
    std::function<bool(const MemberHealth&)> filter = {};
    std::string cluster = {};
};

}  // namespace patroni
