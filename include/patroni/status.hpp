#pragma once

#include <patroni/error.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/lsn.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <concepts>
#include <cstdint>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The overall state of a cluster.
enum class Verdict {
    ok,         ///< There is one leader, and all members are healthy.
    degraded,   ///< There is one leader, but also a problem.
    no_leader,  ///< Members respond, but none of them is the leader.
    split,      ///< There is more than one primary.
    unknown,    ///< There is not enough information.
};

std::string_view to_string(Verdict verdict) noexcept;

/// One member of a cluster. The facts come from the member itself or from other sources, as shown
/// by the `_source` fields. A member that does not respond has a row with its `error`. Unknown
/// facts are nullopt or empty, so compare an `optional<bool>` with `== true`.
struct MemberHealth {
    std::string name;  ///< The name in the source, or that of the member, or `host:port`.
    Role role = Role::unknown;
    std::string state;     ///< Empty if unknown.
    bool healthy = false;  ///< True if `reasons` is empty.
    /// Why it is unhealthy: constants of `problem_kind`, see docs/reference/problems.md.
    std::vector<std::string> reasons;
    /// The WAL that would be lost if this standby became the primary now: neither received nor
    /// replayed. It is the smaller of `receive_lag_bytes` and `replay_lag_bytes`, so it does not
    /// show a slow replay.
    std::optional<std::uint64_t> lag_bytes;
    std::optional<HostPort> postgres;  ///< The address for PostgreSQL clients.
    /// Why it did not respond, or which other member responded at its address.
    std::optional<Error> error;

    // Identity

    /// Its name in Patroni, which differs from `name` with registrator. Empty if it is unknown.
    std::string patroni_name;
    DiscoveredMember discovered;  ///< What the source has listed, such as its REST API.
    std::optional<Pod> pod;       ///< Only in Kubernetes.
    std::string named_by;         ///< For a missing member: the key that names it.

    // Role and failover

    std::string role_reported;                  ///< Empty if unknown.
    FactSource role_source = FactSource::none;  ///< The source of role, state, timeline and tags.
    std::optional<bool> holds_lock;             ///< nullopt if the leader lock is unknown.
    /// True if it is an eligible failover candidate now. nullopt for the leader itself.
    std::optional<bool> can_take_over;
    std::string obstacle;  ///< The reason for people: "has the nofailover tag".
    /// True if Patroni would promote this member, or one of several equal ones, without a leader.
    bool takes_over = false;
    /// True if a failover to this member loses no confirmed commit: it is a healthy synchronous
    /// standby with all WAL, and commits wait for it (`SyncSummary::commits_wait`).
    bool takes_over_without_loss = false;
    /// True if Patroni accepts a switchover from the leader to this member.
    bool takes_switchover = false;
    bool watchdog_failed = false;  ///< The required watchdog does not work.

    // Replication

    /// The age of its data: how long ago the primary wrote the oldest WAL that this standby has not
    /// replayed. 0 if it has everything. It is an upper bound, which can be far too high in the
    /// first status after the primary was idle. nullopt if it is unknown.
    std::optional<double> lag_seconds;
    /// The lower bound: for how long this Client has seen the standby without that WAL.
    double lag_seconds_at_least = 0;
    /// The WAL of the primary that it has not received. Replayed WAL counts as received.
    std::optional<std::uint64_t> receive_lag_bytes;
    /// The WAL of the primary that it has not replayed.
    std::optional<std::uint64_t> replay_lag_bytes;
    FactSource lag_source = FactSource::none;  ///< Where the positions of the lags come from.
    std::optional<std::int64_t> timeline;
    std::optional<Lsn> lsn;           ///< The position of a primary.
    std::optional<Lsn> received_lsn;  ///< The received position of a standby.
    std::optional<Lsn> replayed_lsn;  ///< The replayed position of a standby.
    /// The commit time of the last replayed transaction. It is no lag: it also ages while the
    /// primary is idle.
    std::optional<Timestamp> replayed_at;
    std::optional<bool> replay_paused;
    /// "streaming" or "in archive recovery". Patroni >= 3.0.4.
    std::optional<std::string> replication_state;
    /// The standbys and backups that are streaming from this member. Patroni >= 1.1.
    std::vector<ReplicationConnection> replication;

    // Settings and versions

    std::optional<bool> pending_restart;
    /// The settings that are pending a restart, with old and new values: an object, or null.
    /// Patroni >= 3.3.0.
    Value pending_restart_reason;
    Value scheduled_restart;                         ///< An object, or null.
    Value tags;                                      ///< An object, or null.
    std::optional<Timestamp> postmaster_start_time;  ///< When its PostgreSQL started.
    std::optional<std::int64_t> server_version;  ///< The version of PostgreSQL, as 90624 or 160004.
    std::string patroni_version;                 ///< Empty if unknown.

    // Contact

    std::optional<WallTime> observed_at;  ///< When the member responded; nullopt if it did not.
    std::optional<std::chrono::microseconds> round_trip;  ///< The response time.
    /// True if its PostgreSQL accepts connections. Checked only if Patroni does not respond;
    /// nullopt if it was not checked or the result is unknown.
    std::optional<bool> postgres_listens;
    /// When it last reached the DCS, in whole seconds. Patroni >= 2.1.2.
    std::optional<WallTime> store_seen_at;
    /// The validity period of the certificate of its REST API.
    std::optional<ValidityPeriod> certificate;

    /// True if `reasons` has this constant of `problem_kind`.
    bool has_reason(std::string_view reason) const noexcept;
    /// The received WAL that is not replayed yet. A promotion waits for it.
    std::uint64_t bytes_to_replay() const noexcept;
    /// True if that takes seconds or longer, because there is much WAL or a query blocks the
    /// replay.
    bool replays_late() const noexcept;

private:
    friend struct StatusAccess;
    struct Notes;
    std::shared_ptr<const Notes> notes_;
};

/// One line for people, with its role, its health and its lag: "pg2: replica, healthy, lag 0".
/// Untrusted text is escaped.
std::string to_line(const MemberHealth& member);

/// Prints `to_line(member)`.
template <class Traits, std::same_as<MemberHealth> Printed>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                             const Printed& member) {
    return out << to_line(member);
}

/// The urgency of a ClusterProblem.
enum class Severity {
    warning,   ///< The cluster works, but with less safety.
    critical,  ///< The cluster accepts no writes, or writes can be lost.
};

/// "warning", "critical".
std::string_view to_string(Severity severity) noexcept;

/// A problem of a cluster. Its kind is a constant of `problem_kind`; docs/reference/problems.md has
/// the conditions.
struct ClusterProblem {
    std::string kind;
    /// The affected member; empty: the whole cluster.
    std::string member;
    std::string message;  ///< For people.
    Severity severity = Severity::warning;
    /// The alert delay. Patroni resolves many problems on its own in this time.
    std::chrono::seconds hold{0};
    /// How long the Client has seen the problem. It is 0 in the first report, so keep the client.
    std::chrono::seconds lasted{0};

    /// True during the alert delay.
    bool is_pending() const noexcept { return lasted < hold; }
};

/// Synchronous replication, from the key `/sync` in the DCS or from the members' own reports.
struct SyncSummary {
    bool quorum_mode = false;            ///< Any of several standbys can confirm a commit.
    std::optional<std::string> leader;   ///< The leader that has chosen the standbys.
    std::vector<std::string> standbys;   ///< The `name`s of the synchronous standbys.
    std::optional<std::int64_t> quorum;  ///< See `SyncState::quorum`.
    /// Commits are blocked without a synchronous standby. False if the configuration is unknown.
    bool strict = false;
    /// False if the dynamic configuration sets `synchronous_commit` to `local` or `off`, and
    /// nullopt if it is unknown. A local configuration, a role or a session can override that
    /// setting unseen.
    std::optional<bool> commits_wait = {};
    /// True if commits wait for a standby that is not known to receive WAL.
    bool may_block_commits = false;
};

/// A cluster with the same data at another site. One of the two follows the other, or was seen
/// doing so.
struct PartnerStatus {
    std::string scope;
    bool is_upstream = false;              ///< It is the one that was followed last.
    std::optional<bool> has_primary = {};  ///< nullopt if its leader was not read.
    /// For a standby cluster and its upstream: the WAL that the standby leader has not received.
    std::optional<std::uint64_t> lag_bytes = {};
};

/// Two clusters that are partners. A program can store it for `PartnerOptions::known`.
struct Partnership {
    /// A cluster is recognized by its scope, and by its source or the address of a member.
    struct Site {
        std::string scope;
        std::string source;        ///< An opaque name. Empty if the source is a list of members.
        std::vector<Origin> apis;  ///< The REST APIs of its members.

        friend bool operator==(const Site&, const Site&) = default;
    };

    std::string system_identifier;
    Site upstream;  ///< The cluster from which the other one replicates.
    Site follower;  ///< Its standby cluster.

    friend bool operator==(const Partnership&, const Partnership&) = default;
};

/// On what `ClusterStatus::accepts_writes` rests.
enum class WriteEvidence {
    patroni,     ///< The reports of Patroni, and the port of PostgreSQL.
    login,       ///< Also a login to the primary; see SqlOptions.
    test_write,  ///< Also a test write that was committed, has waited, or has failed.
};

/// "patroni", "login", "test_write".
std::string_view to_string(WriteEvidence evidence) noexcept;

/// The status of one cluster, identified by scope and system identifier. Two clusters with the same
/// scope are listed separately.
///
/// Its functions accept any name of a member: `MemberHealth::name`, its name in Patroni, that of
/// its container, or `host:port` of its REST API. Those that return a pointer do not compile for a
/// temporary.
struct ClusterStatus {
    std::string scope;
    Verdict verdict = Verdict::unknown;
    std::optional<std::string> primary;    ///< The `name` of the running primary.
    std::vector<MemberHealth> members;     ///< Sorted by name.
    std::vector<ClusterProblem> problems;  ///< The problems of the cluster and of its members.
    std::optional<bool> paused;            ///< Maintenance mode; nullopt if unknown.
    std::optional<std::string> system_identifier;

    // The leader

    /// The holder of the leader lock. It can differ from the running primary.
    std::optional<std::string> lock_holder;
    FactSource lock_source = FactSource::none;  ///< The source of `lock_holder`.
    /// All members that run as a primary. If there are several, the verdict is `split`.
    std::vector<std::string> primaries_seen;
    /// Failsafe mode is active: the leader remains primary although it cannot reach the DCS.
    /// Patroni >= 3.0.0.
    std::optional<bool> failsafe;
    std::optional<WallTime> promoted_at;  ///< The last promotion, if the history was read.

    // Writes

    std::optional<SyncSummary> sync;  ///< nullopt unless synchronous mode is known to be on.
    WriteEvidence write_evidence = WriteEvidence::patroni;  ///< For `accepts_writes`.
    /// The kinds of problems that the login could not look for, because its role may not read them.
    std::vector<std::string> unchecked;

    // The next leader

    /// What happens if the leader fails, for people: "Patroni will promote pg2 when the leader lock
    /// expires (within 30 s)".
    std::string succession;
    /// True if Patroni accepts a switchover without a candidate.
    bool takes_switchover = false;
    std::optional<ScheduledSwitchover> scheduled_switchover;
    /// If a problem announces a promotion: the longest time until Patroni can begin it. 0 stands
    /// for its next HA loop. nullopt while there is a leader, or if no time is known.
    std::optional<std::chrono::seconds> promotion_within;
    /// The maximum age of published facts, because a member key expires after this time. If the
    /// configuration is unknown, it is Patroni's default of 30 s.
    std::chrono::seconds ttl{30};
    /// How long Patroni waits for a leader with a starting PostgreSQL before it promotes another
    /// member.
    std::chrono::seconds primary_start_timeout{300};

    // Standby clusters

    std::optional<std::string> standby_leader;  ///< The running leader of a standby cluster.
    std::string upstream;  ///< The configured source of a standby cluster: "10.0.0.1:5432".
    std::vector<PartnerStatus> partners;  ///< Those that are known; see `PartnerOptions`.

    /// True if one primary is running, and nothing is known to make writes fail. Only
    /// `WriteEvidence::test_write` proves that they succeed.
    bool accepts_writes() const;
    /// True if this member is `leader()`.
    bool is_led_by(std::string_view member) const noexcept;
    /// True if `problems` has this constant of `problem_kind`.
    bool has_problem(std::string_view kind) const noexcept;

    /// Returns the member with this `name`, or else the only one that has it as another name.
    /// Throws Failure (not_found) with the names of the members.
    const MemberHealth& member(std::string_view name) const&;
    /// Returns a copy for a temporary.
    MemberHealth member(std::string_view name) const&& { return member(name); }
    /// Like `member`, but returns nullptr.
    const MemberHealth* find(std::string_view member) const& noexcept;
    /// The primary, or the standby leader. nullptr if there is none.
    const MemberHealth* leader() const& noexcept;
    /// The holder of the leader lock while its PostgreSQL is starting. Patroni keeps it as the
    /// leader for `primary_start_timeout`. nullptr if there is none.
    const MemberHealth* starting_leader() const& noexcept;
    /// All members except the leader, the best failover candidate first. The order is: Patroni's
    /// own choice, synchronous standbys, streaming replicas, the smallest lag. While there is a
    /// leader, candidates with a long replay come last, because they delay a switchover. The
    /// pointers are into `members`.
    std::vector<const MemberHealth*> successors() const&;
    /// The best failover candidate; nullptr if no member is eligible.
    const MemberHealth* heir() const&;

    /// @cond
    void find(std::string_view) const&& = delete;
    void leader() const&& = delete;
    void starting_leader() const&& = delete;
    void successors() const&& = delete;
    void heir() const&& = delete;
    /// @endcond

private:
    friend struct StatusAccess;
    struct Notes;
    std::shared_ptr<const Notes> notes_;
};

/// One line for people, as `patctl status` prints first: the verdict, the cluster, its primary and
/// the number of healthy replicas. Untrusted text is escaped.
std::string to_line(const ClusterStatus& cluster);
/// Returns one element of `clusters` in the JSON of a StatusReport.
std::string to_json(const ClusterStatus& cluster);

/// The result of `Client::status`: the status of every cluster at one moment (`observed_at`).
/// docs/reference/status.md explains each term.
struct StatusReport {
    std::vector<ClusterStatus> clusters;  ///< Sorted by scope, then system identifier.
    /// Problems of the source. Those of a cluster are in `ClusterStatus::problems`.
    std::vector<Problem> problems;
    std::string source;  ///< `Discovery::source`.
    /// The source did not respond, so the members that it last listed were queried. The first of
    /// `problems` describes the error.
    bool is_remembered = false;
    WallTime observed_at{};                      ///< When the report was made.
    std::chrono::microseconds elapsed{};         ///< How long that took.
    std::vector<Partnership> partnerships = {};  ///< Those of `clusters`.

    /// Returns the cluster with this scope. If several have it, this is the one that `patctl` would
    /// choose. An empty scope fits any cluster. Throws Failure with the reason if there is none, or
    /// if `patctl` would refuse.
    const ClusterStatus& cluster(std::string_view scope) const&;
    /// Returns a copy for a temporary.
    ClusterStatus cluster(std::string_view scope) const&& { return cluster(scope); }
    /// Like `cluster`, but returns nullptr. It does not compile for a temporary.
    const ClusterStatus* find(std::string_view scope) const&;

    /// @cond
    void find(std::string_view) const&& = delete;
    /// @endcond
};

/// Returns the document of `patctl status -f json` on one line; see docs/schema/status-1.json.
std::string to_json(const StatusReport& report);

}  // namespace patroni
