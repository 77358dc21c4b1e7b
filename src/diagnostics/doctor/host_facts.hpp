#pragma once

#include "base/read.hpp"
#include "doctor/log_summary.hpp"
#include "doctor/member_config.hpp"
#include "doctor/server_facts.hpp"

#include <patroni/error.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::doctor {

/// Who can run what on a host.
struct Accounts {
    std::string login = {};  ///< The user who has logged in, before sudo.
    std::string shell = {};  ///< The user of the shell.
    std::string owner = {};  ///< The user of Patroni and PostgreSQL; empty if unknown.
    bool has_sudo = false;
    std::string zone = {};  ///< The time zone of the host: "Europe/Berlin".
};

/// The service of systemd that runs a Patroni. The times have their zone, and can be empty.
struct Unit {
    std::string name = {};        ///< "patroni@15-main".
    std::string state = {};       ///< "active", "inactive", "failed", "activating".
    std::string result = {};      ///< Of its last run: "success", "timeout", "signal".
    std::string status = {};      ///< The exit code or the signal of Patroni.
    std::string file_state = {};  ///< "enabled", "disabled", "masked".
    std::string ended_at = {};
    std::string identifier = {};  ///< Of its lines in syslog; empty if another unit shares it.
    bool can_reload = false;
};

struct Systemd {
    bool is_running = false;
    std::optional<Unit> unit = {};
    std::string booted_at = {};
    std::chrono::seconds uptime{0};
};

struct DataDirectory {
    std::string version = {};            ///< PG_VERSION; empty if there is no data.
    std::string system_identifier = {};  ///< Empty if there is no data.
    /// True if other users may read the directory: then PostgreSQL does not start.
    bool is_exposed = false;
    std::set<std::string, std::less<>> altered_parameters = {};  ///< By ALTER SYSTEM.
    Value dynamic = {};  ///< Patroni's copy of the dynamic configuration.
    /// The `waldir` of `basebackup`, if it has files although there is no data.
    std::string used_wal_directory = {};
};

/// A file system with files of PostgreSQL.
struct Volume {
    std::string mount_point = {};
    std::vector<std::string> contents = {};  ///< "the data directory", "pg_wal", "a tablespace".
    std::uint64_t bytes = 0;                 ///< Without the part that is reserved for root.
    std::uint64_t free_bytes = 0;
    std::optional<std::uint64_t> wal_bytes = {};  ///< Only for the volume of pg_wal.
};

/// The programs of PostgreSQL.
struct Programs {
    std::string directory = {};  ///< Empty if the configuration does not tell it.
    bool are_missing = false;    ///< `postgresql.bin_dir` has no `postgres`.
    std::string version = {};    ///< The major version of `postgres`: "18", "9.6".
};

struct HostSystem {
    bool has_watchdog = false;    ///< The configured device exists, and Patroni may write to it.
    std::string rival_unit = {};  ///< An enabled unit of systemd that starts this PostgreSQL.
};

/// The running postmaster of a data directory, from postmaster.pid.
struct Postmaster {
    std::string port = {};
    std::string socket_directory = {};
    std::string listen_address = {};  ///< The first one.
    bool is_primary = false;          ///< There is no signal file of a standby.
    std::string state = {};           ///< "starting", "ready", "standby" or "stopping".
    /// The titles of its processes, if its shutdown began some seconds ago.
    std::vector<std::string> delays_shutdown = {};
    /// The title of its startup process, if that has been waiting for a command for some seconds.
    std::string waits_for_restore = {};
};

/// The pids of processes in the state T, which SIGSTOP causes. Each text can be empty.
struct Suspended {
    std::string patroni = {};
    std::string postmaster = {};
    std::string child = {};  ///< The first such child of the postmaster.
    std::string child_title = {};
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
    std::string certificate = {};                     ///< That of the server, if it exists.
    bool lacks_config_file = false;                   ///< There is no postgresql.conf.
};

/// A certificate or a key that the configuration names.
struct TlsFile {
    enum class State { readable, missing, unreadable };

    std::string setting = {};  ///< "etcd3.cert".
    std::string path = {};
    State state = State::readable;  ///< For the user of Patroni.
    /// Of its own certificate, or of the last one of several authorities to expire.
    std::optional<ValidityPeriod> validity = {};
};

/// A program or a file that a command in the configuration needs.
struct NeededFile {
    enum class State { usable, missing, not_executable };

    std::string setting = {};  ///< "archive_command".
    std::string path = {};     ///< Absolute, or the name of a program on the PATH.
    bool is_program = true;
    State state = State::usable;
};

/// A login that a member needs after a failover, and that has failed.
struct RefusedLogin {
    bool is_for_rewind = false;  ///< Otherwise it is for replication.
    std::string target = {};     ///< The other member.
    std::string reason =
        {};  ///< Escaped. Empty if it works, but lacks the functions for pg_rewind.
};

/// What the host of a member shows, also while its PostgreSQL is not running. Texts are untrusted.
/// A read is not attempted if one that it needs has failed, or if the state of the cluster makes it
/// needless.
struct HostFacts {
    std::string member = {};  ///< Empty: no host was examined.
    bool is_local = false;
    bool is_pod = false;

    Read<MemberConfig> config = {};          ///< It also fails if there is no shell.
    std::optional<Error> invalid_file = {};  ///< Why `config` has failed, if a file has an error.

    Read<Accounts> accounts = {};
    Read<Systemd> systemd = {};
    Read<DataDirectory> data = {};
    Read<std::vector<Volume>> volumes = {};
    Read<std::optional<Postmaster>> postmaster = {};
    Read<Suspended> suspended = {};
    Read<Programs> programs = {};
    Read<HostSystem> system = {};
    Read<LogSummary> postgres_log = {};
    Read<LogSummary> patroni_log = {};
    Read<StartCheck> start = {};
    Read<std::vector<TlsFile>> tls_files = {};
    Read<std::vector<NeededFile>> needed_files = {};
    /// The error of a connection to each other member whose REST API it cannot reach.
    Read<HostShell::Facts> api_errors = {};
    Read<std::vector<RefusedLogin>> refused_logins = {};
    /// The error of a connection to each database that has refused one.
    Read<HostShell::Facts> database_errors = {};
    /// Why its PostgreSQL refuses the login of Patroni; escaped. Empty if it does not.
    Read<std::string> own_refusal = {};

    /// Returns the postmaster if one is known to run.
    const Postmaster* running() const;
    /// True if it is known that none runs.
    bool is_stopped() const { return postmaster.whole() != nullptr && running() == nullptr; }
    /// True if its PostgreSQL refuses the login of Patroni, whichever account has tried it.
    bool refuses_patroni() const;
    /// Returns the unit of its Patroni; nullptr if there is none, or if it is unknown.
    const Unit* unit() const;
    /// Returns the directory of PostgreSQL's programs; empty if it is unknown.
    std::string program_directory() const;
    /// Returns the name of Patroni's file for a message.
    std::string config_file() const;
    /// Returns a key of Patroni's configuration; nullptr if it has none, or was not read.
    const Value* configured(std::string_view key) const;
    /// The same for a parameter of PostgreSQL.
    const Value* parameter(const std::string& name) const {
        return configured("postgresql.parameters." + name);
    }
    /// Returns the dynamic configuration, or else the copy on this host; null if it is unknown.
    const Value& dynamic_or_copy(const Value& dynamic) const;
    const Value& dynamic_or_copy(const Value&& dynamic) const = delete;
    /// Returns the user name of "superuser", "replication" or "rewind"; empty if it is unknown.
    std::string user(const std::string& purpose) const;
    /// Returns the last errors of both logs.
    std::vector<std::string> logged_errors() const;
};

}  // namespace patroni::doctor
