#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <optional>
#include <string>

namespace patctl {

/// From 10 ms to 24 h.
std::optional<std::chrono::milliseconds> parse_timeout(const std::string& value);
/// As `parse_time`. A date is its beginning in local time.
std::optional<patroni::WallTime> parse_time_or_date(const std::string& text);

/// Each returns what is wrong with a value, or an empty text.
std::string time_problem(const std::string& value);
/// Also accepts the past, and a date.
std::string any_time_problem(const std::string& value);
std::string group_problem(const std::string& value);
std::string port_problem(const std::string& value);
std::string timeout_problem(const std::string& value);
/// The unit is required, because "10" rarely means seconds here.
std::string silence_problem(const std::string& value);
std::string empty_problem(const std::string& value);
std::string count_problem(const std::string& value);
std::string file_problem(const std::string& value);
std::string setting_problem(const std::string& value);
std::string address_problem(const std::string& value);
std::string awaited_problem(const std::string& value);

}  // namespace patctl
