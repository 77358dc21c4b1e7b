#pragma once

#include "doctor/member_config.hpp"
#include "doctor/server_facts.hpp"

#include <patroni/error.hpp>
#include <patroni/value.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::doctor {

/// The running postmaster of a data directory, from postmaster.pid.
struct Postmaster {
    std::string port = {};
    std::string socket_directory = {};
    std::string listen_address = {};  ///< The first one.
    bool is_primary = false;          ///< There is no signal file of a standby.
    /// The titles of its processes, if its shutdown began some seconds ago.
    std::vector<std::string> delays_shutdown = {};
    /// The title of its startup process, if that has been waiting for a command for some seconds.
    std::string waits_for_restore = {};
};

/// Why PostgreSQL could not start, or would not. Its first errors are not in its log, because they
/// come before the log is open.
struct StartCheck {
    std::vector<LogError> errors = {};                ///< In its configuration.
    std::string evidence = {};                        ///< Of any error there; escaped.
    std::uint64_t shared_buffers = 0;                 ///< In bytes; 0 if unknown.
    std::uint64_t memory = 0;                         ///< Of the host, in bytes.
    std::vector<std::string> missing_libraries = {};  ///< In `shared_preload_libraries`.
    std::string other_libraries = {};                 ///< The same setting without them.
    std::string missing_certificate = {};             ///< The certificate or the key of the server.
};

/// What the logs on a host show. The texts are escaped; see log_evidence.hpp.
struct HostLogs {
    std::optional<std::vector<LogError>> postgres = {};  ///< nullopt: it was not read.
    std::vector<LogError> patroni = {};
    bool has_patroni = false;               ///< The log of Patroni was read.
    std::vector<std::string> errors = {};   ///< The last errors of both.
    std::vector<std::string> context = {};  ///< Their last other messages.
    std::string repeated_error = {};        ///< Patroni has logged it in each of its last HA loops.
    std::string command_output = {};        ///< Of `archive_command` or `restore_command`.
    std::string paused_since = {};
    std::string obstacle = {};  ///< Why the log of PostgreSQL is of no use: "it goes to syslog".
};

/// A login that a member needs after a failover, and that has failed.
struct RefusedLogin {
    bool is_for_rewind = false;  ///< Otherwise it is for replication.
    std::string target = {};     ///< The other member.
    std::string reason =
        {};  ///< Escaped. Empty if it works, but lacks the functions for pg_rewind.
};

/// What the host of a member shows, also while its PostgreSQL is not running. Texts are untrusted.
struct HostFacts {
    std::string member = {};  ///< Empty: no host was examined.
    bool is_local = false;
    bool is_pod = false;
    /// Why the host or the configuration of its Patroni could not be read.
    std::optional<Error> failure = {};
    bool is_interrupted = false;  ///< The time has ended, so facts are missing.

    MemberConfig config = {};
    std::string config_file = {};  ///< "/etc/patroni.yml", escaped.
    std::string data_directory = {};
    std::string config_directory = {};  ///< Has postgresql.conf.
    std::string programs = {};          ///< The directory of PostgreSQL's programs, if it is known.
    bool lacks_programs = false;        ///< `postgresql.bin_dir` has no `postgres`.
    std::string program_version = {};   ///< The major version of `postgres`: "18", "9.6".

    /// False if the data directory exists but belongs to another user.
    bool is_readable = true;
    /// True if other users may read the data directory: then PostgreSQL does not start.
    bool is_exposed = false;
    std::string data_version = {};       ///< PG_VERSION; empty if there is no data.
    std::string system_identifier = {};  ///< Empty if there is no data.
    std::set<std::string, std::less<>> altered_parameters = {};  ///< By ALTER SYSTEM.
    Value dynamic = {};  ///< Patroni's copy of the dynamic configuration.
    /// The `waldir` of `basebackup`, if it has files although there is no data.
    std::string used_wal_directory = {};
    std::uint64_t disk_bytes = 0;  ///< Of the disk of pg_wal; 0 if unknown.
    std::uint64_t free_bytes = 0;

    std::optional<Postmaster> postmaster = {};
    bool has_watchdog = false;    ///< The configured device exists, and Patroni may write to it.
    std::string rival_unit = {};  ///< An enabled unit of systemd that starts this PostgreSQL.

    HostLogs logs = {};
    StartCheck start = {};
    std::vector<RefusedLogin> refused_logins = {};
    /// The error of a connection to each database that has refused one.
    std::map<std::string, std::string, std::less<>> database_errors = {};
    std::string own_refusal = {};  ///< Why its PostgreSQL refuses the login of Patroni; escaped.

    /// True if the host and the configuration of its Patroni were read.
    bool is_known() const { return !member.empty() && !failure; }
    /// Returns a parameter of PostgreSQL in the configuration file; nullptr if it has none.
    const Value* parameter(const std::string& name) const {
        return config.configuration.find("postgresql.parameters." + name);
    }
    /// Returns the user name of "superuser", "replication" or "rewind"; empty if there is none.
    std::string user(const std::string& purpose) const {
        return config.text("postgresql.authentication." + purpose + ".username");
    }
};

}  // namespace patroni::doctor
