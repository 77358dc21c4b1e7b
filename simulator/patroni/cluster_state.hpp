#pragma once

#include "simulator/clock.hpp"
#include "simulator/patroni/simulated_versions.hpp"

#include <patroni/simulator.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::simulation {

class HttpServer;

enum class Postgres {
    running,
    stopped,
    creating_replica,
    starting,
    stopping,
    restarting,
    /// PostgreSQL has ended, but Patroni has not noticed yet.
    crashed,
    start_failed,
};

// The state of a simulated cluster. transitions.hpp and `HaLoop` change it. The REST documents
// (status_document.hpp, health.hpp) and the DCS keys (published_keys.hpp) are derived from it.

/// Temporary roles that Patroni reports during a change.
enum class Interim { none, promoted, demoted };

struct ScheduledRestart {
    Value request;  ///< Its filters, and `schedule` as Patroni prints it.
    WallTime at{};
    WallTime postmaster_started{};
};

struct FailoverRequest {
    std::string leader;
    std::string candidate;
    std::optional<WallTime> at;
    std::string at_text;
};

/// The WAL of the transactions that were committed at one time.
struct Commits {
    std::uint64_t begin = 0;
    std::uint64_t end = 0;
    WallTime at{};
};

struct MemberState {
    std::string name;
    Value tags;
    HostPort api;
    HostPort postgres;
    const HttpServer* server = nullptr;  ///< The server at `api`; nullptr in virtual time.

    bool alive = true;  ///< The processes exist.
    /// Only this member cannot reach the DCS.
    bool cut_off = false;
    /// It is not cut off, and the DCS has a quorum.
    bool reaches_store = true;
    bool has_key = true;  ///< The DCS has its member key.
    bool hangs = false;   ///< Its HA loop does not run.
    SimulatedMoment next_run{0};
    /// When its keys were last renewed. They expire after the ttl.
    SimulatedMoment renewed{0};
    WallTime seen{};  ///< When it last reached the DCS.

    /// Patroni's current action, such as "restart". Empty if there is none.
    std::string action = {};
    unsigned action_count = 0;  ///< Identifies steps of a cancelled action.
    Interim interim = Interim::none;
    /// Its last view of the cluster is valid until an HA loop fails.
    bool has_view = true;
    /// It has not noticed yet that etcd 3 is hung, so reads of its copy of the keys still succeed.
    bool has_stale_cache = false;
    /// It cannot reach the DCS but remains the leader.
    bool leads_alone = false;
    bool answers = true;  ///< The other members can reach its REST API.
    std::optional<SimulatedMoment> failsafe_until;
    Value pending_restart;  ///< `pending_restart_reason`, or null.
    std::optional<ScheduledRestart> scheduled_restart;
    bool start_fails = false;
    bool has_backup_connection = false;  ///< `pg_receivewal` is streaming from it.

    Postgres state = Postgres::running;
    bool primary = false;  ///< PostgreSQL is not a standby, or was not before it stopped.
    std::int64_t timeline = 1;
    std::uint64_t location = 0;  ///< Primary: written; standby: received.
    std::uint64_t replayed = 0;
    std::uint64_t slot_location = 0;  ///< `location` at the leader's last HA loop.
    bool connected = true;            ///< For a standby: it receives WAL if there is a source.
    /// It cannot open a replication connection, as after the removal of WAL that it needs.
    bool is_stream_refused = false;
    /// It has found a later timeline than the leader's in the archive, and recovers towards that.
    /// So it takes no WAL of the leader, until it is reinitialized.
    bool seeks_foreign_timeline = false;
    /// Since when its replication connection carries no WAL.
    std::optional<SimulatedMoment> stalled_since;
    std::optional<SimulatedMoment> postgres_hung_since;
    /// REST handlers that continue when PostgreSQL is no longer hung.
    std::vector<std::function<void()>> blocked_handlers;
    bool received_since_start = false;
    /// Where its last stream ended, if it has restored later WAL from the archive.
    std::optional<std::uint64_t> streamed_until;
    bool replay_paused = false;
    std::uint64_t receive_lag = 0;
    std::uint64_t replay_lag = 0;
    std::int64_t lag_rate = 0;  ///< Bytes per second.
    unsigned lag_rate_count = 0;
    std::optional<WallTime> replayed_at;  ///< When the last replayed commit was written.
    WallTime started_at{};

    Value published;  ///< The JSON of its member key.

    /// `pg_last_wal_receive_lsn()`, which ignores WAL from the archive.
    std::uint64_t receive_lsn() const { return streamed_until.value_or(location); }
    bool running() const { return alive && state == Postgres::running; }
    /// The HA loop queries PostgreSQL without a timeout on the client side.
    bool is_loop_blocked() const { return hangs || postgres_hung_since; }
    bool receives_nothing() const { return stalled_since || postgres_hung_since; }
    bool has_tag(std::string_view tag) const {
        const Value* value = tags.find(tag);
        return value != nullptr && *value == Value(true);
    }
};

/// PostgreSQL's default, which `wal_sender_timeout` has too.
inline constexpr std::chrono::milliseconds k_wal_receiver_timeout{60'000};

/// The state of a cluster, from which all responses are made. No network.
struct ClusterState {
    std::string scope;
    std::string name_space;
    std::string version;  ///< As the members report it.
    Version number;
    SimulatedStore store = SimulatedStore::etcd3;
    SimulatedTimings timings;
    std::string authorization;  ///< The required header of unsafe requests. Empty if there is none.
    /// If true, members act in their HA loops. Otherwise they publish changes immediately, and a
    /// free leader lock is acquired only on request.
    bool automatic = false;
    /// If true, `dcs_last_seen`, `cluster_unlocked`, failsafe mode and the published facts of
    /// standbys change exactly when they do in Patroni. That needs clients with the same clock.
    /// Otherwise a member with a DCS is always up to date, and a cascade delays no WAL.
    bool has_exact_timing = false;
    bool publishes_https = false;
    /// `pg_hba` lets Patroni open a replication connection to its own PostgreSQL. It needs that to
    /// read the timeline of a standby.
    bool has_local_replication_login = true;
    /// The DCS has a quorum.
    bool store_decides = true;
    SimulatedMoment time{0};

    Value config = Value::object();
    /// The number of compare-and-write operations that will fail because of a concurrent write.
    unsigned conflicts = 0;
    bool has_config = true;  ///< The `config` key exists in the DCS.
    // Values from the configuration; see `apply_config`.
    std::chrono::seconds ttl{30};
    std::chrono::seconds loop_wait{10};
    std::chrono::seconds retry_timeout{10};
    std::chrono::milliseconds wal_receiver_timeout = k_wal_receiver_timeout;  ///< 0: none.
    bool has_restore_command = false;
    bool is_source_an_archive = false;  ///< The standby leader has no server to stream from.
    std::string system_identifier;
    std::vector<MemberState> members;  ///< Sorted by name.
    std::optional<std::string> lock;   ///< The holder of the leader lock.
    Value history = Value::array();
    std::uint64_t optime = 0;     ///< The position that the leader published.
    std::deque<Commits> commits;  ///< Ascending. Those that all members have replayed are dropped.
    bool paused = false;
    /// The source of a standby cluster, whose leader is a standby.
    std::optional<HostPort> standby_of;
    std::uint64_t remote_location = 0;  ///< The end of that source's WAL, if it is an archive.
    SimulatedSync sync = SimulatedSync::off;
    std::vector<std::string> sync_standbys;
    std::string sync_leader;
    WallTime last_start{};  ///< The last start of any PostgreSQL in the cluster.
    /// The `failover` key, which stays as "{}" after the first switchover. `failover` has its
    /// parsed request.
    std::optional<std::string> failover_key;
    std::optional<FailoverRequest> failover;
    Value failsafe;  ///< The `failsafe` key, or null.

    /// PostgreSQL 9.6 with Patroni 0.90, else 15, as in the recordings.
    int server_version() const { return since(1) ? 150020 : 90624; }
    bool since(int major, int minor = 0, int patch = 0) const {
        return number >= Version{.major = major, .minor = minor, .patch = patch};
    }
    /// True if the version has a change that was released in these patches of 3.3, 4.0 and 4.1.
    bool patched(int patch_of_3_3, int patch_of_4_0, int patch_of_4_1) const {
        return is_patched(number, patch_of_3_3, patch_of_4_0, patch_of_4_1);
    }
    MemberState* find(std::string_view name);
    const MemberState* find(std::string_view name) const;
    /// Returns the running PostgreSQL that the others replicate from: the primary or the standby
    /// leader.
    const MemberState* source() const;
    MemberState* source();
    /// Returns the running PostgreSQL whose WAL the member gets while it `follows`: the source, or
    /// the standby before it in a cascade.
    const MemberState* sender(const MemberState& member) const;
    /// True for a standby that receives WAL, by streaming or (with the `nostream` tag) from an
    /// archive. A dead connection counts until `wal_receiver_timeout`.
    bool follows(const MemberState& member) const;
    bool streaming(const MemberState& member) const;
    /// True for a standby that has a `restore_command` and no stream, even if no WAL arrives.
    bool in_archive_recovery(const MemberState& member) const;
    /// Returns the member that it streams from. nullptr if there is none or if it is outside the
    /// cluster.
    const MemberState* upstream(const MemberState& member) const;
    /// True if the member considers itself the leader.
    bool holds_lock(const MemberState& member) const {
        return member.alive && (member.reaches_store ? lock == member.name : member.leads_alone);
    }
    bool failsafe_active(const MemberState& member) const {
        return member.failsafe_until && *member.failsafe_until > time;
    }
    WallTime dcs_last_seen(const MemberState& member, WallTime now) const {
        return member.reaches_store && !has_exact_timing ? now : member.seen;
    }
    std::string api_url(const MemberState& member) const {
        return (publishes_https ? "https://" : "http://") + member.api.text() + "/patroni";
    }
    /// True if a compare-and-write must fail because of a concurrent write.
    bool loses_race() {
        const bool loses = conflicts > 0;
        conflicts -= loses ? 1U : 0U;
        return loses;
    }
    bool standby_leader(const MemberState& member) const {
        return standby_of && !member.primary && holds_lock(member);
    }
    bool in_sync_set(const MemberState& member) const;
    /// Returns the prefix of its keys, such as "/service/batman/".
    std::string prefix() const { return "/" + name_space + "/" + scope + "/"; }
};

std::string_view state_word(Postgres state);
/// Returns the role as in the member key and in the status while PostgreSQL is down.
std::string_view role_word(const ClusterState& cluster, const MemberState& member);
/// Returns `replication_state` of a standby: "streaming", "in archive recovery" or an empty text.
std::string_view replication_state(const ClusterState& cluster, const MemberState& member);

Value effective_tags(const Value& configured);

/// Returns the state in a member key. In a REST response, a crash that Patroni has not noticed is
/// "unknown".
std::string_view published_state_word(const MemberState& member);

Value first_config(const ClusterState& cluster);
/// Applies the dynamic configuration. Values of a wrong type are ignored.
void apply_config(ClusterState& cluster);
/// Replaces the configuration, and marks members that need a restart for it.
void set_config(ClusterState& cluster, Value config);
std::int64_t config_integer(const ClusterState& cluster, std::string_view key,
                            std::int64_t otherwise);
bool config_flag(const ClusterState& cluster, std::string_view key);

Value member_key(const ClusterState& cluster, const MemberState& member);

}  // namespace patroni::simulation
