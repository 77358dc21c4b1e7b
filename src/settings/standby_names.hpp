#pragma once

#include <patroni/value.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::settings {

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

/// The text of that parameter for a primary in a dynamic configuration; empty if it is not set.
std::string configured_standbys(const Value& config);

/// The configured standbys if commits wait for them; otherwise none. In synchronous mode, Patroni
/// chooses the standbys itself.
StandbyNames awaited_standbys(const Value& config);

/// True if a name without quotes can begin with this byte.
bool starts_identifier(char c);

/// The length of the name in double quotes with which `text` begins; 0 if they are not closed.
std::size_t quoted_name_length(std::string_view text);

}  // namespace patroni::settings
