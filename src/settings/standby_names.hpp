#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace patroni::settings {

/// True if PostgreSQL 9.6 or later accepts the text as `synchronous_standby_names`.
bool is_standby_names(std::string_view text, std::int64_t version);

/// True if a name without quotes can begin with this byte.
bool starts_identifier(char c);

/// The length of the name in double quotes with which `text` begins; 0 if they are not closed.
std::size_t quoted_name_length(std::string_view text);

}  // namespace patroni::settings
