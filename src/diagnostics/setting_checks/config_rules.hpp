#pragma once

#include "setting_checks/config_changes.hpp"

#include <patroni/types/value.hpp>
#include <patroni/types/version.hpp>

#include <compare>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace patroni::setting_checks {

// Checks of a new dynamic configuration. Patroni accepts any configuration: with a `ttl` of "abc"
// it ignores all of it, and it replaces a wrong parameter by its default. Only its log says so.
// Other values reach PostgreSQL, which keeps running with them, but does not start again.

/// A value that is not used as written: {"ttl", "5 is less than 20, ..."}.
struct ConfigFault {
    std::string setting;
    std::string problem;        ///< Escaped.
    bool is_harmless = false;   ///< It has no effect, or depends on the host: no refusal.
    bool is_misplaced = false;  ///< Patroni reads it elsewhere: a refusal, even if it is harmless.

    auto operator<=>(const ConfigFault&) const = default;
};

/// PostgreSQL versions of the members, as `server_version`. Empty: unknown; then a parameter is
/// correct if any version accepts it.
using ServerVersions = std::set<std::int64_t>;

/// The last version in the tables of src/client/cluster_settings.
constexpr std::int64_t k_newest_postgres = 180000;

/// True if all members have a later major version.
inline bool is_newer_than_tables(const ServerVersions& versions) {
    return !versions.empty() && *versions.begin() / 10000 > k_newest_postgres / 10000;
}

/// Returns new faults only, not those that `before` has already.
std::vector<ConfigFault> config_faults(const Value& config, const Value& before,
                                       const ServerVersions& versions = {});

using PatroniVersions = std::set<Version>;

/// Changed settings that some of these versions ignore or interpret differently.
std::vector<ConfigFault> version_faults(const std::vector<ConfigChange>& changes,
                                        const PatroniVersions& versions);

/// Names of the changed parameters that need a restart of PostgreSQL.
std::vector<std::string> settings_for_restart(const std::vector<ConfigChange>& changes,
                                              const ServerVersions& versions = {});

}  // namespace patroni::setting_checks
