#pragma once

#include <patroni/types/lsn.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>
#include <patroni/types/version.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The role of a member, with the same names for all versions of Patroni. `GET /patroni` reports a
/// synchronous standby as `replica`. That it is a `sync_standby` or `quorum_standby` comes from
/// flags in the document (Patroni >= 3.0.2), from `/cluster` or from the DCS.
enum class Role {
    unknown,  ///< Not reported, or a role that this library does not know.
    primary,  ///< "master" in Patroni before 4.0.
    standby_leader,
    sync_standby,
    quorum_standby,
    replica,
    demoted,        ///< A former primary that is being stopped or demoted.
    promoted,       ///< A promotion is in progress.
    uninitialized,  ///< No data directory yet.
    gone,           ///< Named by the DCS, but without a member key.
};

std::string_view to_string(Role role) noexcept;

/// Accepts the names of all versions of Patroni ("master", "leader", "sync_standby", ...).
Role parse_role(std::string_view word) noexcept;

/// A WAL sender of a member (`replication[]`, Patroni >= 1.1).
struct ReplicationConnection {
    std::string application_name;  ///< Usually the name of the standby.
    std::string user;
    std::optional<std::string> client_address;  ///< nullopt: a Unix socket.
    std::string state;                          ///< "streaming", "catchup", ...
    std::string sync_state;                     ///< "async", "potential", "sync", "quorum".
    std::optional<std::int64_t> sync_priority;  ///< As in `pg_stat_replication`; 0: asynchronous.

    friend bool operator==(const ReplicationConnection&, const ReplicationConnection&) = default;
};

/// The status that a member reports about itself: the JSON document of `GET /patroni` and of every
/// health check.
///
/// The fields depend on Patroni's version, and there are few while PostgreSQL is down. Missing
/// fields are nullopt. Comments name the first version that has a field.
struct MemberStatus {
    std::string state;          ///< As reported: "running", "stopped", "starting", ...
    Role role = Role::unknown;  ///< Patroni 0.90 reports none while PostgreSQL is down.
    std::string role_reported;  ///< As reported: "master", "primary", "replica", ...

    std::string patroni_version;                   ///< As written: "0.90", "4.1.4".
    std::optional<Version> version;                ///< `patroni_version`, parsed.
    std::string scope;                             ///< `patroni.scope`.
    std::optional<std::string> name;               ///< `patroni.name`, Patroni >= 3.2.0.
    std::optional<std::string> system_identifier;  ///< A 64-bit number in decimal.
    std::optional<std::int64_t> server_version;  ///< The version of PostgreSQL, as 90624 or 160004.
    std::optional<Timestamp> postmaster_start_time;  ///< When its PostgreSQL started.

    std::optional<Lsn> location;                  ///< The WAL position of a primary.
    std::optional<Lsn> received_location;         ///< The received WAL position of a standby.
    std::optional<Lsn> replayed_location;         ///< The replayed WAL position of a standby.
    std::optional<Timestamp> replayed_timestamp;  ///< Commit time of the last replayed transaction.
    std::optional<bool> replay_paused;            ///< Only for a standby.
    std::optional<std::int64_t> timeline;         ///< Patroni >= 1.4; may be missing on replicas.
    std::optional<std::string>
        replication_state;  ///< "streaming" or "in archive recovery", >= 3.0.4.
    /// The standbys and backups that are streaming from this member.
    std::vector<ReplicationConnection> replication;

    bool sync_standby = false;             ///< Patroni >= 3.0.2.
    bool quorum_standby = false;           ///< Patroni >= 4.0.0.
    bool paused = false;                   ///< The cluster is paused; Patroni >= 1.4.
    bool cluster_unlocked = false;         ///< No member holds the leader lock; Patroni >= 1.4.6.
    bool failsafe_mode_is_active = false;  ///< Patroni >= 3.0.0.
    /// A changed setting needs a restart of PostgreSQL.
    bool pending_restart = false;
    /// The required watchdog does not work, so the member cannot become the leader. Patroni >= 1.3.
    bool watchdog_failed = false;
    /// When the member last reached the DCS, in seconds since 1970; 0: never. Patroni >= 2.1.2.
    std::optional<std::int64_t> dcs_last_seen;
    /// How far the clock of its host is behind the local clock. Negative if it is ahead. Set only
    /// by `Client::status`.
    std::optional<std::chrono::seconds> clock_lag = {};
    Value tags;                    ///< An object, or null.
    Value scheduled_restart;       ///< An object, or null.
    Value pending_restart_reason;  ///< An object, or null; Patroni >= 3.3.0.

    /// The whole document, including unknown fields.
    Value document;
    /// The validity period of the certificate of its REST API. Set only by `Client::status`.
    std::optional<ValidityPeriod> certificate = {};

    /// The received or the replayed position, whichever is larger; nullopt if both are missing. WAL
    /// from the archive is replayed without being received by streaming.
    std::optional<Lsn> standby_position() const;
};

}  // namespace patroni
