#pragma once

#include "config/configuration.hpp"
#include "doctor/server_facts.hpp"
#include "doctor/start_check.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

/// What the files of the member on this host show, also while its PostgreSQL is not running.
struct HostFacts {
    std::string member = {};  ///< Empty: this is no host of the cluster, or patroni.yml is unknown.
    std::string config_file = {};  ///< "/etc/patroni.yml".
    std::string replication_user = {};
    std::string rewind_user = {};
    std::string data_directory = {};
    std::string config_directory = {};  ///< Has postgresql.conf.
    std::string programs = {};  ///< The directory of PostgreSQL's programs; empty: the search path.
    /// False if the data directory exists but belongs to another user.
    bool is_readable = true;
    /// The PostgreSQL parameters in the configuration file.
    std::map<std::string, Value, std::less<>> parameters = {};
    std::set<std::string, std::less<>> altered_parameters = {};  ///< By ALTER SYSTEM.
    std::string system_identifier = {};  ///< Of the data directory; empty if there is no data.
    std::uint64_t disk_bytes = 0;        ///< Of the disk of pg_wal; 0 if unknown.
    std::uint64_t free_bytes = 0;
    /// True if other users may read the data directory: then PostgreSQL does not start.
    bool is_exposed = false;
    std::optional<std::vector<LogError>> postgres_log = {};  ///< nullopt: it was not read.
    std::vector<LogError> patroni_log = {};
    /// The deciding lines of both logs; see log_evidence.hpp.
    std::string postgres_evidence = {};
    std::string patroni_evidence = {};
    /// True if a postmaster listens, and the data directory has no signal file of a standby.
    bool runs_as_primary = false;
    bool lacks_programs = false;    ///< `programs` has no `postgres`.
    std::string paused_since = {};  ///< By the log of Patroni; empty if unknown.
    StartCheck start = {};          ///< Only if its PostgreSQL is not running.

    Installation installation() const { return {programs, data_directory, config_directory}; }
};

/// Returns a scalar of the configuration as text; empty if it is missing.
std::string text_at(const config::Configuration& configuration, std::string_view path);

/// `configuration` is that of patctl. Only a patroni.yml has a member name and a data directory.
/// Runs no program, and therefore fills neither `postgres_log` nor `start`.
HostFacts read_host(const config::Configuration& configuration);

/// Reads the newest log file of PostgreSQL into `host`. `dynamic` is the dynamic configuration.
void read_postgres_log(const config::Configuration& configuration, const Value& dynamic,
                       HostFacts& host);

/// Returns the directory of the Unix socket if Patroni connects through it; otherwise "".
std::string socket_directory(const config::Configuration& configuration);

}  // namespace patroni::doctor
