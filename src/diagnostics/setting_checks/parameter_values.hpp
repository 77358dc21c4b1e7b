// The values that PostgreSQL accepts for one parameter. A running server only logs any other value,
// but does not start with it. Each function returns an escaped text; empty: no fault is known.
// `version` is a `server_version`. Names are compared without case.
#pragma once

#include "cluster_settings/postgres_settings.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace patroni::setting_checks {

/// Finds a name or a value that makes its line in postgresql.conf a syntax error.
std::string parameter_line_fault(std::string_view name, std::string_view value);

/// Checks the unit and the range of a number.
std::string parameter_number_fault(std::string_view name, const cluster_settings::SettingRule& rule,
                                   std::string_view value, std::int64_t version);

/// Checks a text with a syntax of its own, such as a list of words or a time zone.
std::string parameter_text_fault(std::string_view name, std::string_view value,
                                 std::int64_t version);

}  // namespace patroni::setting_checks
