#pragma once

#include <patroni/types/timestamp.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patroni::simulation {

/// A requested time, and Python's isoformat() of it.
struct ScheduleTime {
    WallTime time{};
    bool has_zone = false;
    std::string text = {};
};

/// Parses ISO 8601, which Patroni's own client and this library send. The seconds are optional.
/// Returns nullopt for other formats, although a real Patroni accepts all formats of Python's
/// dateutil.
std::optional<ScheduleTime> parse_schedule_time(std::string_view text);

}  // namespace patroni::simulation
