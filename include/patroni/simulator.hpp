#pragma once

#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The simulated key-value stores, both at `Simulator::etcd()`. The two APIs have separate data, as
/// in etcd 3.4 with `--enable-v2`.
enum class SimulatedStore { etcd2, etcd3 };

/// Synchronous replication of a simulated cluster. `quorum` needs Patroni >= 4.0.
enum class SimulatedSync { off, sync, quorum };

/// One member of a SimulatedCluster.
struct SimulatedMember {
    SimulatedMember(const char* member_name) : name(member_name) {}
    SimulatedMember(std::string member_name, Value member_tags = {})
        : name(std::move(member_name)), tags(std::move(member_tags)) {}

    std::string name;
    /// An object, or null. Effective tags: `noloadbalance`, `nosync`, `replicatefrom` and, since
    /// 3.3, `nostream`.
    Value tags;
};

/// The duration of each step of a simulated PostgreSQL, in simulated time.
struct SimulatedTimings {
    std::chrono::milliseconds stop{1000};
    std::chrono::milliseconds start{1000};
    std::chrono::milliseconds promotion{1000};  ///< From the leader lock to the end of recovery.
    std::chrono::milliseconds connect{1000};    ///< Until a standby streams from a new leader.
    std::chrono::milliseconds copy{5000};       ///< The creation of a replica.
};

/// The cluster for `Simulator::add_cluster`.
struct SimulatedCluster {
    std::string scope = "batman";
    /// A release line ("0.90", "1.6", "2.1", "3.0", "3.3", "4.0", "4.1") for its last version, or
    /// one exact version. See `Simulator::versions` and `Simulator::is_verified`.
    std::string patroni_version = "4.1.4";
    /// The first member starts as the primary.
    std::vector<SimulatedMember> members = {"pg1", "pg2", "pg3"};
    /// nullopt: etcd2 for Patroni 0.90 and 1.6, which support nothing else, and etcd3 for later
    /// versions.
    std::optional<SimulatedStore> store = std::nullopt;
    /// Creates a standby cluster of this server (1.6 and later). The server need not exist. The
    /// first member is the standby leader, and `write` simulates the WAL from the server.
    std::optional<HostPort> standby_of = std::nullopt;
    std::string name_space = "service";      ///< The first part of the keys.
    std::chrono::seconds ttl{30};            ///< How long the keys of a dead member stay.
    std::chrono::seconds loop_wait{10};      ///< The interval of the HA loop.
    std::chrono::seconds retry_timeout{10};  ///< How long members retry the DCS.
    /// True: members acquire a free leader lock and publish once per HA loop, like real ones.
    /// False: they publish immediately and are promoted only by `promote` or a switchover. nullopt:
    /// true with real time, false with manual time.
    std::optional<bool> automatic_failover = std::nullopt;
    /// Credentials required for writes (basic authentication). Empty user: none.
    std::string rest_user = {};
    std::string rest_password = {};
    SimulatedTimings timings = {};
    /// Empty: it is derived from the scope, and pools then accept any PostgreSQL for this cluster.
    /// Two clusters with one scope need two Simulators.
    std::string system_identifier = {};
};

/// How simulated time passes. `manual`: only with `Simulator::advance`, so tests do not depend on
/// the speed of the machine. `real`: continuously.
enum class SimulatedTime { manual, real };

/// The traffic of one REST API; see `Simulator::traffic`.
struct SimulatedTraffic {
    std::size_t connections = 0;   ///< Accepted since the start.
    std::size_t open = 0;          ///< Open now.
    std::size_t open_at_most = 0;  ///< The maximum number of simultaneous connections.
    std::size_t requests = 0;      ///< Complete requests, with or without a response.
    std::size_t unused = 0;        ///< Connections closed before a complete request.
};

/// A fault of a simulated server, for `Simulator::fault`. It lasts until it is replaced or cleared.
///
///     sim.fault("pg2", patroni::Fault::slow(1, std::chrono::milliseconds(50)));
///     sim.fault("pg3", patroni::Fault::truncate(400).on("/cluster"));
///     sim.clear_fault("pg2");
struct Fault {
    enum class Kind {
        refuse,               ///< Refuses new connections. Open connections continue.
        silent,               ///< Reads requests, but does not respond until the fault is cleared.
        reset_on_accept,      ///< Resets the connection before it reads the request.
        reset_after_request,  ///< Resets the connection instead of responding.
        empty_reply,          ///< Closes the connection without a response.
        slow,                 ///< Sends `bytes` of the response per `interval`.
        stall,                ///< Sends `bytes` of the response, then nothing.
        truncate,             ///< Sends `bytes` of the response, then closes.
        reset_within,         ///< Sends `bytes` of the response, then resets.
        garbage,              ///< Sends bytes that are not HTTP, then closes the connection.
        double_response,      ///< Sends the response twice.
        endless_head,         ///< Sends endless headers.
        endless_body,         ///< Sends an endless body.
        many_headers,         ///< Adds `bytes` header lines to the response.
    };
    Kind kind = Kind::silent;
    std::size_t bytes = 0;                  ///< Its meaning depends on the kind.
    std::chrono::milliseconds interval{0};  ///< Only for `slow`.
    /// Only requests whose target begins with this; empty: all. It can begin with the method and a
    /// space: "PUT /v2/keys". `refuse` and `reset_on_accept` happen before a request, so they
    /// ignore it.
    std::string path = {};
    /// The number of affected requests; 0: unlimited. Ignored by `refuse` and `silent`.
    std::size_t times = 0;

    static Fault refuse() { return {.kind = Kind::refuse}; }
    static Fault silent() { return {.kind = Kind::silent}; }
    static Fault reset_on_accept() { return {.kind = Kind::reset_on_accept}; }
    static Fault reset_after_request() { return {.kind = Kind::reset_after_request}; }
    static Fault empty_reply() { return {.kind = Kind::empty_reply}; }
    static Fault slow(std::size_t bytes, std::chrono::milliseconds interval) {
        return {.kind = Kind::slow, .bytes = bytes, .interval = interval};
    }
    static Fault stall(std::size_t after) { return {.kind = Kind::stall, .bytes = after}; }
    static Fault truncate(std::size_t after) { return {.kind = Kind::truncate, .bytes = after}; }
    static Fault reset_within(std::size_t after) {
        return {.kind = Kind::reset_within, .bytes = after};
    }
    static Fault garbage() { return {.kind = Kind::garbage}; }
    static Fault double_response() { return {.kind = Kind::double_response}; }
    static Fault endless_head() { return {.kind = Kind::endless_head}; }
    static Fault endless_body() { return {.kind = Kind::endless_body}; }
    static Fault many_headers(std::size_t lines = 10'000) {
        return {.kind = Kind::many_headers, .bytes = lines};
    }

    /// Limits the fault to one path: "/cluster", "/v3/kv", "PUT /v2/keys".
    Fault on(std::string_view target) const {
        Fault fault = *this;
        fault.path = target;
        return fault;
    }
    /// Limits the fault to one request. This loses the response of a write that was carried out:
    /// `Fault::reset_after_request().on("/v3/kv/txn").once()`.
    Fault once() const {
        Fault fault = *this;
        fault.times = 1;
        return fault;
    }
};

/// The certificate of a simulated server. `off` is plain HTTP.
enum class SimulatedTls {
    off,
    valid,         ///< For 127.0.0.1 and localhost, signed by `Simulator::ca_certificate`.
    expired,       ///< Like `valid`, but expired one hour ago.
    wrong_name,    ///< Signed by the same CA, for another host.
    unknown_ca,    ///< Signed by another CA.
    expires_soon,  ///< Like `valid`, for one year that ends in five days.
};

/// Simulates Patroni clusters and etcd on loopback ports of this process, for tests of programs
/// that use Patroni.
///
///     patroni::Simulator sim;
///     sim.add_cluster({.scope = "batman", .patroni_version = "0.90"});
///     patroni::Client client{"http://" + sim.api("pg1").text()};
///     sim.kill("pg1");       // connections to its REST API are refused
///     sim.expire();          // its keys and the leader lock are gone
///     sim.promote("pg2");    // acquires the lock on a new timeline; pg3 follows
///
/// The REST APIs respond byte for byte like real ones: HTTP/1.0, no Content-Length, one request per
/// connection. Since 3.3.9, 4.0.8 and 4.1.1 they have five workers, so five idle connections block
/// them. A blocked request keeps its worker even after the client has left. Each version writes its
/// own keys to etcd, where they can be read, written and watched. See `versions` and `is_verified`.
///
/// There is no real PostgreSQL. While it would be running, its port declines the first request of a
/// connection, as a server without TLS does, and then closes the connection.
///
/// By default, time passes only with `advance`. Members then publish immediately, and there is no
/// automatic failover. With real time, the clusters act on their own; see
/// `SimulatedCluster::automatic_failover`.
///
///     patroni::Simulator sim{{.time = patroni::SimulatedTime::real, .time_scale = 20}};
///     sim.add_cluster({});
///     sim.kill("pg1");       // failover after two seconds
///
/// Writes such as a switchover or a restart are carried out, and get their response when they are
/// complete. With manual time, this needs enough `advance`. A request that waits for a worker
/// starts only after `advance` has returned, so advance in small steps.
///
/// With `postgresql.recovery_conf.restore_command` in the dynamic configuration, a replica without
/// a stream reports `in archive recovery`, and gets WAL in whole segments.
///
/// All functions are thread-safe, and their effect is complete when they return. If two clusters
/// have a member with the same name, use "scope/name". A scope is optional if there is only one
/// cluster. Unknown names throw std::invalid_argument. Actions that a real cluster does not support
/// throw std::logic_error. So do calls in a child process after `fork`, which may only destroy its
/// copy.
class Simulator {
public:
    /// How the simulated time passes at the start.
    struct Options {
        SimulatedTime time = SimulatedTime::manual;
        double time_scale = 1;  ///< Simulated seconds per real second, with real time.
    };

    Simulator();
    explicit Simulator(Options options);
    ~Simulator();  ///< Closes all connections and stops the thread.
    Simulator(const Simulator&) = delete;
    Simulator& operator=(const Simulator&) = delete;

    /// The supported release lines, oldest first.
    static std::vector<std::string> versions();
    /// True for the last version of each line. Its responses were compared with recordings of real
    /// servers, except responses to writes for 2.1 and 3.0. The other versions follow Patroni's
    /// source code.
    static bool is_verified(std::string_view patroni_version);

    /// Starts a healthy cluster with one primary. The other members stream from it. Throws
    /// std::invalid_argument for an unsupported Patroni version, an existing scope, or no members.
    void add_cluster(SimulatedCluster options);
    /// Adds a member in the state "creating replica"; `start` completes it. Not for 0.90.
    void add_member(SimulatedMember member, std::string_view scope = {});

    /// The address of the member's REST API, even after `kill`.
    HostPort api(std::string_view member) const;
    /// The member's PostgreSQL address. It accepts connections while PostgreSQL is running, but
    /// no login.
    HostPort postgres(std::string_view member) const;
    /// The address of a simulated etcd 3.4. It supports `/v2/keys`, `/v2/machines`, `/version` and
    /// `/health`. Below `/v3/` it supports keys, transactions, leases, watches, login and members.
    /// Other calls return status 501. Members react to writes there as to `put` and `remove`.
    HostPort etcd() const;
    /// The holder of the leader lock, dead or alive.
    std::optional<std::string> leader(std::string_view scope = {}) const;
    /// The traffic of the member's REST API so far. Use it to test how many requests a program
    /// sends.
    SimulatedTraffic traffic(std::string_view member) const;
    /// Like `traffic`, for etcd.
    SimulatedTraffic etcd_traffic() const;

    /// Kills Patroni and PostgreSQL. Open connections are reset, new ones refused. The keys and the
    /// leader lock stay until `expire`, or until the ttl has passed.
    void kill(std::string_view member);
    /// Restarts a killed or stopped member. It becomes the primary if it still holds the lock,
    /// otherwise a replica.
    void start(std::string_view member);
    /// Promotes a running replica on a new timeline. If the leader is running, this is a switchover
    /// and the leader becomes a replica. Otherwise it is a failover and the keys of the leader
    /// expire.
    void promote(std::string_view member);
    /// Patroni accepts connections but does not respond, as if all its threads were busy. When
    /// switched off, it responds to the waiting requests.
    void silence(std::string_view member, bool on = true);

    /// Sets a fault of the member's REST API, or of etcd, for new connections and requests.
    void fault(std::string_view member, const Fault& fault);
    /// Like `fault`, for etcd.
    void fault_etcd(const Fault& fault);
    /// Ends the fault. Requests held back by `silent` now get their response.
    void clear_fault(std::string_view member);
    /// Like `clear_fault`, for etcd.
    void clear_etcd_fault();
    /// Uses TLS with this certificate for new connections. Faults then happen within TLS. Members
    /// still publish http URLs, so pass https URLs yourself.
    void tls(std::string_view member, SimulatedTls certificate);
    /// Like `tls`, for etcd.
    void tls_etcd(SimulatedTls certificate);
    /// The CA certificate as PEM, for `TlsSettings::ca_file`.
    std::string ca_certificate() const;
    /// The address of a name server (UDP) that never responds.
    HostPort silent_name_server();

    /// Stops PostgreSQL while Patroni is running. Only possible if the cluster is paused, because
    /// Patroni would restart it otherwise.
    void stop_postgres(std::string_view member);

    /// Sets the lag of a replica behind the primary; 0 lets it catch up. Positions never decrease:
    /// if the distance is too small, the primary writes the missing WAL. The replay lag is the
    /// larger of both numbers.
    void lag(std::string_view member, std::uint64_t receive_bytes, std::uint64_t replay_bytes = 0);
    /// Like `pg_wal_replay_pause()`: the replica receives WAL but does not replay it.
    void pause_replay(std::string_view member, bool on = true);
    /// While on, the replica receives no WAL, as behind a firewall that drops its packets. It and
    /// the primary still report `streaming` for 60 s, the default of `wal_receiver_timeout`. A
    /// switchover to it loses what it has not received.
    void stall_replication(std::string_view member, bool on = true);
    /// The primary writes and commits this many bytes. Replicas follow as far as their lag allows.
    void write(std::uint64_t bytes, std::string_view scope = {});
    /// Sets `synchronous_mode`. The primary selects the standbys. Not for 0.90.
    void sync_mode(SimulatedSync mode, std::string_view scope = {});
    /// Replaces the tags of a running member, like a reload of its configuration.
    void tags(std::string_view member, Value tags);
    /// Maintenance mode, like `patronictl pause` and `resume`. Not for 0.90.
    void maintenance(bool on = true, std::string_view scope = {});

    /// Crashes PostgreSQL. Patroni restarts it in its next HA loop.
    void crash_postgres(std::string_view member);
    /// Hangs a running PostgreSQL, as SIGSTOP does. `GET /patroni`, `/metrics` and the health
    /// checks block until it is switched off, or until `crash_postgres` or `kill`. The HA loop
    /// blocks too, so the member's keys expire. Its replication connections end after 60 s.
    void hang_postgres(std::string_view member, bool on = true);
    /// While on, PostgreSQL cannot start ("start failed").
    void fail_starts(std::string_view member, bool on = true);
    /// Disconnects the member from the DCS. Its REST API and PostgreSQL stay reachable. A leader
    /// steps down after `retry_timeout`, unless failsafe mode is active.
    void partition(std::string_view member);
    /// Reconnects the member to the DCS.
    void heal(std::string_view member);
    /// Hangs the member's HA loop. PostgreSQL and the REST API still work, but its keys expire.
    /// `GET /liveness` returns 503 after the ttl, on a replica after twice the ttl. No other member
    /// acquires the lock of a hung primary while it responds.
    void hang(std::string_view member, bool on = true);
    /// The next `times` writes with compare-and-set (`PATCH /config`, `DELETE /switchover`) fail
    /// with a conflict, and the member returns 409.
    void conflict(unsigned times = 1, std::string_view scope = {});
    /// Changes a parameter that needs a restart. The next restart of PostgreSQL applies it.
    void pending_restart(std::string_view member, std::string_view parameter = "max_connections",
                         std::string_view old_value = "100", std::string_view new_value = "200");
    /// Increases the lag of a replica by this many bytes per second. A negative rate decreases it
    /// until it is 0. 0 keeps the current lag.
    void lag_rate(std::string_view member, std::int64_t bytes_per_second);

    /// Advances the simulated time, with all events in it: HA loops, expired keys, switchovers and
    /// restarts. With real time, this is in addition to the elapsed time.
    void advance(std::chrono::milliseconds time);
    /// Lets time pass continuously, `scale` simulated seconds per real second. It passes more
    /// slowly while the machine is too slow for that.
    void run_real_time(double scale = 1);
    /// Returns to manual time.
    void stop_time();
    /// The simulated date and time.
    WallTime now() const;
    /// Waits for the condition and returns its result. With real time, `timeout` is real. With
    /// manual time, it is simulated and advances in steps of 100 ms.
    bool wait_until(const std::function<bool()>& condition,
                    std::chrono::milliseconds timeout = std::chrono::seconds(60));
    /// Expires the keys and locks of all members that no longer renew them, without waiting for the
    /// ttl.
    void expire();

    /// Removes or restores the quorum of etcd. Without a quorum:
    /// - writes and quorum reads fail after seven seconds;
    /// - nothing expires, and watches get no events;
    /// - watches with `Grpc-Metadata-hasleader` end after four seconds;
    /// - members lose the DCS, as with `partition`.
    ///
    /// When the quorum is restored, etcd has a new term and leases start again.
    void etcd_quorum(bool there);
    /// Removes all earlier revisions from etcd 3 and all events from etcd 2. A client that watches
    /// from an earlier revision gets an error and must read everything again.
    void compact_etcd();
    /// Requires these credentials for etcd: a token for v3, basic authentication for v2. The user
    /// may access the keys with this prefix, such as "/service/".
    void require_etcd_login(std::string_view user, std::string_view password,
                            std::string_view key_prefix = {});
    /// Sets the simulated time that etcd needs to check one password: for each v3 login, and for
    /// each v2 request. The checks run one at a time, and continue after the client has left. The
    /// default is 90 ms with real time, and 0 with manual time.
    void etcd_login_time(std::chrono::milliseconds time);
    /// Invalidates all tokens, so v3 clients must log in again. Open watches continue.
    void forget_etcd_tokens();
    /// Resets the connections of all open watches. For other faults, use `fault_etcd`.
    /// `Fault::silent().on("/v3/watch")` also affects open watches.
    void cut_etcd_watches();

    /// Writes registrator's entries for the members, each in its own container:
    /// `/IMAGE-8008/HOST:CONTAINER:8008` and `/IMAGE-5432/HOST:CONTAINER:5432`. As in Docker, the
    /// container has a name of its own: "container-pg1" for pg1. The entries stay when a member
    /// dies.
    void register_in_etcd(std::string_view image, std::string_view scope = {});
    /// Writes or deletes any key, like a client without credentials. A member writes its keys again
    /// when their content changes, or if they are missing in its next HA loop. Throws
    /// std::logic_error without a quorum.
    void put(SimulatedStore store, std::string_view key, std::string_view value);
    /// Deletes a key; see `put`.
    void remove(SimulatedStore store, std::string_view key);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
