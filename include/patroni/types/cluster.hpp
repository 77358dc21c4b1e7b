#pragma once

#include <patroni/types/lsn.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/problem_kind.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// A problem with part of the input, such as invalid JSON in a key, an invalid address, or two
/// clusters with the same name. The rest of the input is still used.
struct Problem {
    std::string kind;     ///< A stable identifier, such as "bad_value" or "not_host_port".
    std::string where;    ///< The affected key, endpoint or member.
    std::string message;  ///< For people. Untrusted text in it is quoted.
};

/// A key as stored in the DCS. Pass its `revision` to `StoreWrite::put_if`, so that a write does
/// not overwrite a concurrent change.
struct StoredKey {
    std::string value;  ///< Untrusted.
    /// The revision of the last change of this key; never 0. It is `mod_revision` in etcd v3,
    /// `modifiedIndex` in etcd v2, `ModifyIndex` in Consul and `mzxid` in ZooKeeper.
    std::uint64_t revision = 0;

    friend bool operator==(const StoredKey&, const StoredKey&) = default;
};

/// A switchover that is scheduled for later.
struct ScheduledSwitchover {
    std::string at;                   ///< ISO 8601, as the requester wrote it.
    std::optional<std::string> from;  ///< The leader to switch over from.
    std::optional<std::string> to;    ///< The candidate.
    /// The site from which Patroni chooses the candidate; empty: any. Patroni >= 5.0.0.
    std::string site = {};

    friend bool operator==(const ScheduledSwitchover&, const ScheduledSwitchover&) = default;
};

/// The pod of a member in Kubernetes, as `kubectl get pods -o wide` shows it.
struct Pod {
    std::string ip;              ///< Empty if it has none yet.
    std::string node;            ///< Empty if it is not scheduled yet.
    std::string state;           ///< "Running", "CrashLoopBackOff".
    std::string ready;           ///< The containers that are ready: "1/2".
    std::string restarts;        ///< "3 (5h ago)".
    std::string container = {};  ///< The one that runs Patroni; empty if unknown.
    /// Why the pod is not ready; empty if it is. A reason of Kubernetes, such as "Pending",
    /// "CrashLoopBackOff" or "Evicted", or else "NodeNotReady" or "NotReady".
    std::string fault = {};
    /// What the status or an event of the pod says about the fault. Untrusted.
    std::string detail = {};
    /// Why the faulty container, or else that of Patroni, last ended: "OOMKilled". Can be empty.
    std::string last_end = {};
    std::optional<WallTime> last_ended_at = {};  ///< When that happened.
    /// True if Patroni's container is running. nullopt if that is unknown, as on a lost node.
    std::optional<bool> is_running = true;
    /// The label by which Services select a role, such as "spilo-role=master". Empty if the pod has
    /// none of the usual ones.
    std::string role_label = {};

    friend bool operator==(const Pod&, const Pod&) = default;
};

/// What a member last published in the DCS: its member key, or its row in `GET /cluster`. It can be
/// one HA loop old (`loop_wait`, 10 s by default). The key of a dead member stays until its `ttl`
/// (30 s by default) has passed. For a member's current status, see `MemberStatus`.
struct PublishedMember {
    std::string name;
    std::optional<Origin> api;         ///< The base URL of its REST API.
    std::optional<HostPort> postgres;  ///< The address for PostgreSQL clients.
    /// As published: "running", "stopped". For a standby it is how it receives WAL, if known:
    /// "streaming".
    std::string state;
    /// As Patroni determines it: the holder of the leader lock is the leader, and `/sync` lists the
    /// synchronous standbys.
    Role role = Role::unknown;
    /// The role in the member key or row. It can be older than the lock.
    std::string role_reported;
    std::optional<std::int64_t> timeline;
    /// For a primary, the end of its WAL. For a standby, the received or the replayed position,
    /// whichever is larger.
    std::optional<Lsn> position;
    std::optional<Lsn> receive_lsn;  ///< Patroni >= 4.1.0.
    std::optional<Lsn> replay_lsn;   ///< Patroni >= 4.1.0.
    /// Bytes behind the leader's last published position; nullopt if either is unknown.
    std::optional<std::uint64_t> lag;
    std::optional<std::uint64_t> receive_lag;  ///< Like `lag`, for `receive_lsn`.
    std::optional<std::uint64_t> replay_lag;   ///< Like `lag`, for `replay_lsn`.
    bool pending_restart = false;
    Value tags;                   ///< An object, or null.
    std::string patroni_version;  ///< Empty if not published (`/cluster`, Patroni < 1.6).
    /// The state of PostgreSQL itself, even if `state` shows how a standby receives WAL. Empty for
    /// a row of `/cluster`, which has one value for both.
    std::string state_reported = {};
    /// The settings that are pending a restart, with old and new values: an object, or null.
    /// Patroni >= 3.3.0.
    Value pending_restart_reason = {};
    Value scheduled_restart = {};  ///< An object, or null.
    bool paused = false;           ///< The member has noticed that the cluster is paused.
    /// The connection pooler in front of its PostgreSQL (`postgresql.proxy_address`).
    std::optional<HostPort> pooler = {};
    /// The version of its PostgreSQL, as 160004. Members do not publish it. Set only in
    /// `OperationPlan::seen`, if the members were queried.
    std::optional<std::int64_t> server_version = {};
    std::optional<Pod> pod = {};  ///< Only in Kubernetes.
    /// Without a DCS: the name of its container, or its address. An action may use it instead of
    /// `name`. If both are the same, the name that Patroni uses is unknown.
    std::string alias = {};
    std::string site = {};  ///< `site` in its configuration; empty: none. Patroni >= 5.0.0.
};

/// What still names a member that the source no longer lists.
enum class NamedIn {
    leader_key,  ///< It holds the leader lock.
    sync_key,    ///< Commits can be waiting for it.
    status_key,  ///< Only its replication slot is named.
    other_key,   ///< The key `failsafe` or `history` in the DCS.
    history,     ///< `GET /history` of another member.
    memory,      ///< Only this client has seen it earlier; see `Client::forget_member`.
};

/// A member without a member key that is still named elsewhere. Its key has expired or was removed.
struct GoneMember {
    std::string name;
    /// The source of the name: a key such as "/service/batman/failsafe", or "GET /history".
    std::string named_by;
    std::optional<Origin> api;              ///< Its last known REST API.
    std::optional<HostPort> postgres = {};  ///< Its last known PostgreSQL address.
    /// It was recently the leader, or the last leader is unknown (Patroni < 2.1.1).
    bool may_have_led = false;
    /// True if its PostgreSQL accepted a connection; nullopt if unknown.
    std::optional<bool> postgres_listens = {};
    /// The IP addresses of the host in `postgres`, if the port was checked.
    std::vector<std::string> postgres_addresses = {};
    bool postgres_refuses_logins = false;   ///< It listens, but is shutting down or starting.
    NamedIn named_in = NamedIn::other_key;  ///< What `named_by` describes.
};

/// The response to `GetCluster`: `GET /cluster` of one member (Patroni >= 1.6.1). The member reads
/// it from the DCS.
struct ClusterOverview {
    std::vector<PublishedMember> members;  ///< Sorted by name.
    std::optional<std::string> scope;      ///< Patroni >= 3.2.0.
    bool paused = false;
    std::optional<ScheduledSwitchover> scheduled_switchover;

    /// Recent leaders that are no longer members. Set only by `Client::status` (`GET /history`).
    std::vector<GoneMember> gone = {};
    /// The dynamic configuration; null if it was not queried. Set only by `Client::status` (`GET
    /// /config`).
    Value config = {};
    /// The last promotion, if `Client::status` has queried `GET /history`.
    std::optional<WallTime> promoted_at = {};

    /// The member with the role leader or standby_leader.
    const PublishedMember* leader() const&;
    /// Returns the member with this name, or nullptr.
    const PublishedMember* find(std::string_view member) const&;

    /// @cond
    void leader() const&& = delete;
    void find(std::string_view) const&& = delete;
    /// @endcond
};

/// Patroni's key `/sync`: the members that can be promoted in synchronous mode without losing a
/// transaction confirmed to a client.
struct SyncState {
    std::string leader;                 ///< The leader that has written the key.
    std::vector<std::string> standbys;  ///< The names of the synchronous standbys.
    /// In quorum mode (Patroni >= 4.0.0): how many of the other synchronous members, the leader
    /// included, a candidate must reach. At least one of them then has every confirmed transaction.
    std::optional<std::int64_t> quorum;

    /// True if `member` is one of the standbys. The comparison ignores case, as in Patroni.
    bool contains(std::string_view member) const;
};

/// A cluster as described by the DCS: all of Patroni's keys below one prefix, read at one revision.
/// It is a snapshot of what the members *published*. `Client::status` queries the members
/// themselves.
struct Cluster {
    std::string scope;
    std::string path;  ///< The key prefix, such as "/service/batman/" or "/service/batman/0/".
    /// The group of a Citus cluster (Patroni >= 3.0.0). 0 is the coordinator.
    std::optional<int> group;
    /// The cluster's system identifier, which PostgreSQL creates in `initdb`. Empty while the first
    /// member is bootstrapping.
    std::optional<std::string> initialize;
    std::optional<std::string> leader;     ///< The holder of the leader lock.
    std::vector<PublishedMember> members;  ///< Sorted by name.
    std::vector<GoneMember> gone;          ///< Sorted by name.
    Value config;                          ///< Dynamic configuration; null if missing or invalid.
    std::optional<SyncState> sync;  ///< nullopt unless synchronous mode is on and the key is set.
    /// `synchronous_mode` is `quorum`: any of several standbys can confirm a transaction. Patroni
    /// >= 4.0.0.
    bool quorum_mode = false;
    /// The cluster replicates from an external server and is read-only.
    bool standby_cluster = false;
    /// Maintenance mode (`patronictl pause`); nullopt without a valid configuration.
    std::optional<bool> paused;
    std::optional<ScheduledSwitchover> scheduled_switchover;
    /// An immediate switchover or failover that was requested through the DCS but has not happened
    /// yet. `at` is empty.
    std::optional<ScheduledSwitchover> waiting_switchover = {};
    std::optional<Lsn> leader_lsn;  ///< The leader's last published position.
    /// The site of the last leader, which a failover prefers; empty: none. Patroni >= 5.0.0.
    std::string current_site = {};
    /// The confirmed position of each replication slot: permanent slots, and since Patroni 4.0 also
    /// the slots of members.
    std::map<std::string, Lsn> slots = {};
    /// The last timeline in the key `history`, read as Patroni does; 0 if unknown.
    std::int64_t timeline = 0;
    /// The members in the key `failsafe`. The leader must reach all of them in failsafe mode.
    std::vector<std::string> failsafe = {};
    std::vector<Problem> problems;  ///< For example invalid JSON. Never fatal.
    /// All keys below `path`, by relative name: "config", "members/pg1". Set only by `Store`.
    std::map<std::string, StoredKey, std::less<>> keys;
    /// On Kubernetes, the objects that Patroni created for this cluster, such as "ConfigMap
    /// default/batman-config". `remove_cluster` deletes them. Set only by `Store`.
    std::optional<std::vector<std::string>> objects = {};
    /// On Kubernetes: the IP addresses to which the Service with the name of the cluster routes.
    std::optional<std::vector<std::string>> service_addresses = {};
    /// The resource whose operator resets changes of the configuration: "PostgresCluster". Empty
    /// if there is none.
    std::string managed_by = {};
    std::optional<WallTime> promoted_at = {};  ///< The last promotion in the key `history`.
    /// The labels that this Service selects and the leader's pod lacks, as far as they are known:
    /// "spilo-role=master". nullopt if Patroni writes the addresses itself.
    std::optional<std::vector<std::string>> missing_labels = {};
    /// On Kubernetes, without a leader: the lock has been free at least since this time.
    std::optional<WallTime> lock_expired_at = {};
    /// On Kubernetes: when the leader last renewed its lock, by its own clock. A watch leaves it
    /// out.
    std::optional<WallTime> lock_renewed_at = {};

    /// Returns the member with this `name`, or else the only one with this `alias`. nullptr if it
    /// has no member key.
    const PublishedMember* find(std::string_view member) const&;

    /// @cond
    void find(std::string_view) const&& = delete;
    /// @endcond
};

}  // namespace patroni
