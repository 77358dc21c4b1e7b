#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <expected>
#include <string_view>

namespace patctl {

/// A time that a user has typed.
struct GivenTime {
    patroni::WallTime time;
    /// East of UTC: that of the text, otherwise that of the local zone at this time.
    std::chrono::seconds offset{0};
    /// The text has no time of day, so `time` is the beginning of that day.
    bool is_only_date = false;
};

enum class TimeFault {
    unreadable,
    skipped,  ///< The local clock never shows this time, because daylight saving time begins.
};

/// Reads ISO 8601, with or without separators and seconds, and the English output of `date`.
/// Without a zone it is local time, and of a repeated hour the first one. The name of a zone must
/// be UTC, GMT, or that of the local zone at this time, because several zones share each name.
std::expected<GivenTime, TimeFault> parse_time(std::string_view text);

}  // namespace patctl
