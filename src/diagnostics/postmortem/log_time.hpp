#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace patroni::postmortem {

struct LogTime {
    enum class Date : std::uint8_t {
        complete,
        without_year,  ///< "Dec 26": it is the last such day, at most a month after `near`.
        ambiguous,     ///< "03/10/2030", and neither reading is within days of `near`.
    };

    WallTime time;
    /// What was subtracted to get UTC; nullopt without a zone, or with an ambiguous one such as
    /// CST.
    std::optional<std::chrono::minutes> offset = {};
    Date date = Date::complete;
    std::size_t begin = 0;  ///< Its place in the text.
    std::size_t end = 0;
};

/// Returns the first date and time in a text, or the Unix time at its beginning.
std::optional<LogTime> find_time(std::string_view text, WallTime near);

/// Returns the offsets that an ambiguous zone at the beginning of the text can have: " IST".
std::vector<std::chrono::minutes> possible_offsets(std::string_view text);

/// Gives a time the year that a date without one would get.
WallTime in_year_of(WallTime time, WallTime near);

/// All zones differ from UTC by a multiple of this.
using ZoneStep = std::chrono::duration<std::int64_t, std::ratio<15 * 60>>;
inline constexpr std::chrono::hours k_max_zone{14};

}  // namespace patroni::postmortem
