#pragma once

#include <patroni/types/value.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::cluster_settings {

/// A value of `synchronous_standby_names`.
struct StandbyNames {
    std::size_t needed = 0;  ///< How many of these standbys must confirm a commit.
    std::vector<std::string> names;

    /// True if a standby with this `application_name` can confirm commits.
    bool includes(std::string_view name) const;
    bool operator==(const StandbyNames&) const = default;
};

/// nullopt if PostgreSQL 9.6 or later does not accept the text.
std::optional<StandbyNames> parse_standby_names(std::string_view text, std::int64_t version);

/// The standbys in a dynamic configuration for which the commits of a primary wait. There are none
/// in synchronous mode, where Patroni chooses them, or if the version of its Patroni is unknown.
StandbyNames awaited_standbys(const Value& config, std::string_view patroni_version);

/// True if a name without quotes can begin with this byte.
bool starts_identifier(char c);

/// The length of the name in double quotes with which `text` begins; 0 if they are not closed.
std::size_t quoted_name_length(std::string_view text);

}  // namespace patroni::cluster_settings
