#pragma once

#include <patroni/leader_change.hpp>
#include <patroni/status.hpp>
#include <patroni/types/finding.hpp>
#include <patroni/types/member_commands.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/result.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// @file
/// The actions of a Change, and their plans.

/// Switches over to another member while the leader is running. No committed transaction is lost if
/// the candidate receives WAL until the leader has shut down.
struct Switchover {
    std::optional<std::string> leader = std::nullopt;     ///< The expected leader; nullopt: any.
    std::optional<std::string> candidate = std::nullopt;  ///< nullopt: Patroni chooses.
    std::optional<WallTime> at = std::nullopt;            ///< nullopt: now.
    /// Without this, the switchover is refused if the leader does not respond to this host. With
    /// it, the request is written to the DCS, and it is unknown whether commits are lost. A
    /// candidate that is known to lack WAL is still refused. It needs the DCS as the source.
    bool accept_data_loss = false;
};

/// Promotes a member, with or without a leader. Transactions that it has not received are lost.
struct Failover {
    std::string candidate = {};  ///< The member to promote.
    /// Also allows an asynchronous member in synchronous mode.
    bool accept_asynchronous = false;
    /// Without this, the failover is refused if the candidate is known to lack WAL, or if another
    /// server is known to accept writes.
    bool accept_data_loss = false;
    /// Internal, for `patctl failover`: even with `accept_data_loss`, a primary that still responds
    /// is replaced only after the candidate has caught up.
    bool requires_catch_up = false;
};

/// Cancels a switchover that is scheduled or pending.
struct CancelScheduledSwitchover {};

/// The members of an action: all, or those with the names and the role.
struct WhichMembers {
    std::vector<std::string> names = {};  ///< Empty: all members.
    /// Role::primary includes the standby leader. Role::replica means every other member.
    std::optional<Role> role = std::nullopt;
};

/// Restarts PostgreSQL on one member after the other. `how` can set a time and conditions.
struct RestartMembers {
    WhichMembers which = {};
    Restart how = {};
    /// Without this, all of several members are not restarted at one scheduled or announced time.
    bool accept_downtime = false;
};
/// Cancels scheduled restarts.
struct CancelRestarts {
    WhichMembers which = {};
};
/// Deletes the data of replicas and copies it again. At least one member must be named.
struct ReinitializeMembers {
    WhichMembers which = {};
    Reinitialize how = {};
    /// Without this, a former primary and a member on a newer timeline are refused.
    bool accept_data_loss = false;
};
/// The members reread their configuration files.
struct ReloadMembers {
    WhichMembers which = {};
};

/// Maintenance mode, like `patronictl pause` and `resume`. While the cluster is paused, there is no
/// automatic failover.
struct SetPause {
    bool on = true;  ///< True pauses the cluster, and false resumes it.
    /// Without this, a resume is refused if Patroni would then discard the writes of a primary.
    bool accept_data_loss = false;
};

/// Changes the dynamic configuration of all members (`PATCH /config`).
struct ChangeConfig {
    /// The changes as an object. null removes a setting. Dots in a key form a path, down to
    /// the name of a parameter. Objects are merged, so this keeps the other parameters:
    ///
    ///     Value::parse(R"({"postgresql": {"parameters": {"work_mem": "8MB"}}})").value()
    Value patch = {};
    /// Also accepts values that Patroni or PostgreSQL would ignore.
    bool anyway = false;
    /// Internal, for messages: where each setting was written. "postgresql.parameters.work_mem"
    /// maps to "limits.yml:3".
    std::map<std::string, std::string, std::less<>> places = {};
    /// `patch` is the whole configuration (`PUT /config`). This is the only way to change an
    /// unreadable configuration.
    bool replaces = false;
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
/// Turns a cluster into a standby cluster, which is read-only.
struct DemoteCluster {
    StandbySource source = {};  ///< The server to replicate from.
    /// Without this, it is refused if that server is known to lack commits.
    bool accept_data_loss = false;
};
/// Turns a standby cluster into an independent cluster that accepts writes.
struct PromoteCluster {
    /// Without this, it is refused if WAL is missing, or if both sites would accept writes.
    bool accept_data_loss = false;
};

/// Deletes all keys of the cluster (or group) in the DCS, including its configuration. Stop the
/// members first, because running members write their keys again. With registrator as the source,
/// it deletes the keys below `Seeds::name_space` in registrator's etcd or Consul.
struct RemoveCluster {
    bool anyway = false;  ///< Also removes a running cluster.
};

/// Any change of a cluster.
using Action = std::variant<Switchover, Failover, CancelScheduledSwitchover, RestartMembers,
                            CancelRestarts, ReinitializeMembers, ReloadMembers, SetPause,
                            ChangeConfig, DemoteCluster, PromoteCluster, RemoveCluster>;

/// One request that a change would send.
struct PlannedRequest {
    std::string member;
    Origin api;
    std::string call;  ///< "POST /switchover".
};

/// What an action would do to the cluster. Nothing has been changed yet. Show `summary` and
/// `warnings` to the user, and check `refusal`. A plan is carried out only while the cluster
/// matches it.
struct OperationPlan {
    Action action = Switchover{};
    std::string scope;
    std::optional<int> group;
    Cluster seen;  ///< The cluster when the plan was made.
    /// The requests in order. If each member gets one, the leader is last.
    std::vector<PlannedRequest> requests;
    /// True if one response is enough. The other members are then not queried.
    bool one_is_enough = false;
    /// Only for Switchover and Failover.
    std::optional<LeaderRequest> leader_request;
    /// Costs and risks, for people. Names in them are escaped.
    std::vector<std::string> warnings;
    /// Why the action is not possible. `execute` then does nothing and returns this.
    std::optional<Outcome> refusal;
    /// The effect of the action in one line.
    std::string summary;
    /// The results of the checks against the members' own reports, up to the first refusal. Their
    /// messages are also in `warnings`, or in a `refusal` with Reason::check_failed.
    std::vector<Finding> findings = {};
    /// The status on which the checks are based. nullopt if the action needs none.
    std::optional<ClusterStatus> status = {};
};

/// The result of `Operations::execute`. `outcome` is the overall result, `steps` are those of the
/// members. Pass it to `Operations::verify` to check the effect on the cluster.
struct OperationResult {
    /// The result of one request.
    struct Step {
        std::string member;
        Result<Outcome> outcome;  ///< An Error means that nothing was sent.
        /// The member's status just before the request, if it responded. `Operations::verify`
        /// recognizes a restart by it. It is not set for a leader change.
        std::optional<MemberStatus> status_before = {};
    };
    /// For several members, the worst of their outcomes, in this order: unknown, rejected,
    /// unsupported, scheduled, done. A refusal beside a success is `incomplete`.
    Outcome outcome;
    std::vector<Step> steps;  ///< In the order of the requests.
    /// The write to the DCS, if there was one.
    std::optional<StoreOutcome> store;
};

}  // namespace patroni
