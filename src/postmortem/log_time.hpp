#pragma once

#include <patroni/timestamp.hpp>

#include <optional>
#include <string_view>

namespace patroni::postmortem {

struct LogTime {
    WallTime time;
    bool has_zone = false;  ///< An abbreviation such as "CST" is ambiguous, and does not count.
};

/// Returns the first date and time in a line, or the Unix time at its beginning. Without one, the
/// line can begin like those of syslog and the journal, with "Dec 26 06:47:29". That is the day
/// which is next to `near`.
std::optional<LogTime> find_time(std::string_view line, WallTime near);

}  // namespace patroni::postmortem
