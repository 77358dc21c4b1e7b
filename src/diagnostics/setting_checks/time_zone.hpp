#pragma once

#include <string_view>

namespace patroni::setting_checks {

/// True for a name of the IANA database in any case, or a POSIX zone such as "UTC+2" or
/// "CET-1CEST". Most abbreviations, such as "CEST", are neither.
bool is_time_zone(std::string_view text);

/// The name that was probably meant, or empty.
std::string_view similar_time_zone(std::string_view text);

}  // namespace patroni::setting_checks
