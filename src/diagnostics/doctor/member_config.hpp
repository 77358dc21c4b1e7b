#pragma once

#include "client_config/configuration.hpp"
#include "doctor/host_shell.hpp"

#include <patroni/status.hpp>
#include <patroni/types/result.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patroni::doctor {

/// The configuration of a Patroni on a host, with the variables of its process.
struct MemberConfig {
    client_config::Configuration configuration = client_config::Configuration();
    std::string pid = {};          ///< Empty if no running Patroni with it is visible.
    std::string directory = ".";   ///< The working directory of that process.
    std::string search_path = {};  ///< Its PATH.
    std::string zone = {};         ///< Its TZ.

    /// Returns a scalar as text; empty if it is missing.
    std::string text(std::string_view key) const;
    /// Returns a file name, which is never an option; empty if it is missing.
    std::string path(std::string_view key) const;
    /// Returns the file or directory that Patroni gets as its argument; empty if it has none.
    std::string argument() const;
    /// Returns the file with the name of the member, escaped.
    std::string file() const;
    std::string data_directory() const { return path("postgresql.data_dir"); }
    /// It has postgresql.conf.
    std::string config_directory() const;
    /// Returns SCOPE, or SCOPE/GROUP for a Citus cluster.
    std::string scope() const;
    /// Returns `restapi.connect_address`.
    std::optional<HostPort> api_address() const;
};

/// It is partial if a Patroni could be running with it, and with variables that were not read.
struct FoundConfig {
    Read<MemberConfig> config;
    std::optional<Error> invalid_file = {};  ///< Why it has failed, if a file has an error.
};

/// Returns the configuration of the running Patroni that has the same file as `own`, or else `own`.
FoundConfig local_member_config(HostShell& shell, const client_config::Configuration& own);

/// Searches the running Patronis, the units of systemd and the usual files.
FoundConfig find_member_config(HostShell& shell, const std::string& scope,
                               const MemberHealth& member);

}  // namespace patroni::doctor
