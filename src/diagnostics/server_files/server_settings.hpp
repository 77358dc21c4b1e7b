#pragma once

#include "client_config/environment.hpp"
#include "postgres/connection.hpp"
#include "postgres/server_login.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::server_files {

/// A line of a configuration file that sets a parameter, even without effect.
struct SettingLine {
    std::string place;  ///< "/data/postgresql.auto.conf:3".
    std::string value;
};

/// A parameter as the server reports it in `pg_settings`. All texts come from the server.
struct ServerSetting {
    std::string value;    ///< In `unit`.
    std::string unit;     ///< "8kB", "ms"; may be empty.
    std::string type;     ///< "bool", "enum", "integer", "real", "string".
    std::string least;    ///< Of a number.
    std::string most;     ///< Of a number.
    std::string choices;  ///< Of an enum: "local,on,off".
    /// The value is set for this user (ALTER ROLE).
    bool is_of_login = false;
    std::string text = {};  ///< With a unit: "64MB".
    std::string file = {};  ///< Empty if it is in no file, or this user may not know.
    std::string line = {};
    std::string source = {};   ///< PostgreSQL's word: "default", "configuration file".
    bool needs_start = false;  ///< It needs a restart.
    bool is_pending = false;   ///< A new value in a file waits for the restart.
    /// All lines that set it; the last one is in effect. nullopt: not requested or not permitted.
    std::optional<std::vector<SettingLine>> lines = std::nullopt;
    std::string context = {};  ///< When a new value is applied: "sighup", "backend".

    /// Returns what is wrong with a value, escaped; empty if nothing is.
    std::string fault_of(const Value& wanted) const;
    /// Compares by meaning: 64MB is 65536 kB.
    bool differs_from(const Value& wanted) const;
    bool is_same(const Value& one, const Value& other) const;
};

/// Replaces the password in a text of a server.
std::string without_password(std::string text, std::string_view password);

/// By name, in lower case.
using ServerSettings = std::map<std::string, ServerSetting, std::less<>>;

/// Queries a server for 2 s at most. Returns an empty map without a login. `lines_of`: the
/// parameter, in lower case, whose `lines` are needed.
Result<ServerSettings> server_settings(const std::optional<HostPort>& postgres,
                                       const postgres::ServerLogin& login,
                                       std::string_view lines_of = {});

/// A row of `pg_file_settings`. All texts come from the server.
struct FileSetting {
    std::string name;  ///< In lower case. Empty for a line that PostgreSQL cannot parse.
    SettingLine line;
    std::string error = {};
};

/// The configuration files as the server reads them now, and the settings with which it is running.
struct ServerFiles {
    std::vector<FileSetting> lines;
    ServerSettings settings;
    std::vector<std::string> invalid_hba_lines = {};  ///< Their numbers in pg_hba.conf.
    std::string hba_error = {};  ///< Why `pg_hba_file_rules` could not be read; empty: it was read.
};

/// Queries a server for 2 s at most. It is an Error if the user may not read `pg_file_settings`.
Result<ServerFiles> server_files(const HostPort& postgres, const postgres::ServerLogin& login);
/// The same on an open connection. The other arguments are for messages.
Result<ServerFiles> server_files(const postgres::Query& query, const HostPort& postgres,
                                 const client_config::Environment& environment);

}  // namespace patroni::server_files
