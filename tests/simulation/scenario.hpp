#pragma once

#include <patroni/simulator.hpp>

#include <chrono>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patroni::many_clients {

using namespace std::chrono_literals;
using Duration = std::chrono::nanoseconds;

/// Invariants 2 and 3 apply up to this number.
constexpr int k_supported_clients = 500;
/// After this time, reads must have returned to a replica, and their shares must be even.
constexpr Duration k_settle_time = 1min;
constexpr std::uint64_t k_mebibyte = 1U << 20U;

/// `api` and `members` both have the URLs of all members; see `Seeds::Kind`.
enum class Source { etcd, api, members, registrator };

/// What the primary writes. workload.cpp has the rates.
enum class Wal { idle, sparse, slow, busy, bulk };

/// Where the leader gets its WAL. Any but `none` makes a standby cluster.
enum class Upstream { none, stream, archive };

/// `recovery_min_apply_delay` of the third member.
struct ApplyDelay {
    std::chrono::seconds time;
    bool has_tags;  ///< `nofailover` and `noloadbalance`
    /// How long the primary has been writing when the first client starts.
    std::chrono::seconds lead;
};

/// What a reader's selector sets itself.
struct ReadLimit {
    std::optional<std::uint64_t> bytes = std::nullopt;
    std::optional<std::chrono::seconds> age = std::nullopt;

    bool is_set() const { return bytes || age; }
    friend auto operator<=>(const ReadLimit&, const ReadLimit&) = default;
};

/// How the cluster is set up, beyond its version and timing.
struct Shape {
    bool has_restore_command = false;
    bool has_cascade = false;  ///< The third member streams from the second.
    Upstream upstream = Upstream::none;
    SimulatedSync sync = SimulatedSync::off;
    bool is_paused = false;         ///< From the start, until the incident `resume`.
    bool reports_timelines = true;  ///< Of standbys; see `has_local_replication_login`.
    std::optional<ApplyDelay> apply_delay;
};

struct Incident {
    enum class Kind {
        killed_patroni,  ///< PostgreSQL keeps running. Patroni is restarted at the end.
        hung_patroni,
        dead_host,
        crashed_postgres,
        slow_member,        ///< As if it had half of the supported clients.
        very_slow_member,   ///< Too slow for the other members, even without clients.
        dropping_firewall,  ///< Between every second client and the REST API.
        rejecting_firewall,
        switchover,            ///< To the target; with `replicas`, to any of them.
        scheduled_switchover,  ///< It is due at the end of the incident.
        backup_connection,
        new_member,
        restart,
        resume,             ///< Ends `Shape::is_paused`.
        promotion_by_hand,  ///< The member is rebuilt at the end, if it cannot stream by then.
        restore,            ///< Of the primary, to an earlier time. The replicas are rebuilt.
        failed_rewind,  ///< The member keeps its data without a stream, and is rebuilt at the end.
        closed_stream,
        silent_stream,  ///< Both sides report streaming until `wal_receiver_timeout`.
        paused_replay,
        blocked_replay,       ///< By a query, which Patroni does not show.
        slow_replay,          ///< At half the speed of the primary.
        expired_certificate,  ///< Of the REST API. Only the clients verify certificates.
        changed_certificate,  ///< It is from a CA that the clients do not trust.
        stopped_dcs,
        hung_dcs,
        dcs_without_quorum,
        expired_dcs_certificate,  ///< The open connections of the clients end too.
        changed_dcs_certificate,
    };
    /// The roles are those at the start. `clients` means every second one, and is only for the DCS.
    enum class Target { all, primary, replica, other_replica, replicas, clients };

    Kind kind;
    Target target;
    Duration start;  ///< After `Scenario::calm`.
    Duration length;

    bool is_dcs_outage() const { return kind >= Kind::stopped_dcs; }
};

/// Short-lived programs that use the source of the clients, from shortly before the incidents until
/// their end.
struct Crowd {
    Duration interval = 200ms;  ///< The mean time between two starts.
    bool has_cache = true;      ///< An earlier run has filled it.
    bool has_waits = true;      ///< A fifth of the commands are `wait`. All others are `status`.
};

struct Scenario {
    std::uint32_t seed = 1;
    Source source = Source::api;
    SimulatedCluster cluster;
    Shape shape;
    bool has_failsafe_mode = true;
    bool has_tls = true;  ///< For the REST API.
    bool has_etcd_tls = false;
    bool has_etcd_login = false;
    Wal wal = Wal::idle;
    Duration latency = 250us;

    int clients = 20;
    int observers = 0;       ///< The first ones also call `start_events`.
    int status_callers = 0;  ///< The first ones also call `Monitor::start_status` again and again.
    int readers = 0;         ///< The first ones also have a pool for replicas.
    bool readers_write = true;
    /// Of the readers, in turn.
    std::vector<ReadLimit> read_limits = {ReadLimit()};
    int late_clients = 0;  ///< The last ones start within a second after `late_start`.
    Duration start_spread = 0s;
    Duration late_start = 0s;  ///< Counted like `Incident::start`.
    bool is_careless = false;  ///< A defect of the clients, to test the judge.
    bool is_choosy = false;    ///< Another one: they accept fewer members than they could use.

    /// Further clients, which write and then read with `after`.
    int own_write_readers = 0;
    std::optional<Crowd> crowd;

    /// The time without incidents after all early clients have found the primary.
    Duration calm = 10s;
    std::vector<Incident> incidents;
    /// The time that the run continues after the recovery.
    Duration aftermath = 0s;
    /// If positive, a broker creates, changes or deletes a cluster this many times, instead of the
    /// clients and incidents above.
    int broker_steps = 0;

    bool has_default_timing() const;
};

/// `clients` replaces the number that the scenario has.
Scenario random_scenario(std::uint32_t seed, std::optional<int> clients);
/// The seed only changes the timing. Throws std::invalid_argument with the list of names.
Scenario named_scenario(const std::string& name, std::uint32_t seed, std::optional<int> clients);

std::string describe(const Incident& incident);
std::string describe(const Scenario& scenario);

}  // namespace patroni::many_clients
