// A line as a program has written it, and what others have put around it.
#pragma once

#include "postmortem/log_time.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace patroni::postmortem {

/// The texts are parts of the line, or of `buffer`.
struct LogLine {
    std::string_view text;
    std::string_view origin = {};  ///< A host, a container or a pod; empty without such a prefix.
    std::string_view tag = {};     ///< The name of the program in syslog or the journal.
    std::optional<LogTime> stamp = {};  ///< Of syslog, the journal, Docker, or a JSON object.
};

/// Removes the prefixes of syslog, the journal, Docker, Compose, kubectl and stern, and JSON around
/// the text. `message` is a part of `line` that tells which field of JSON has the text; it can be
/// empty. A record of PostgreSQL's jsonlog stays as it is.
LogLine unwrap(std::string_view line, std::string_view message, WallTime near, std::string& buffer);

/// Returns the time of the program, which is more exact, in the zone that the stamp shows.
std::optional<LogTime> time_of(const LogLine& line, std::size_t message_position, WallTime near);

/// Removes the colours of Compose and stern.
std::string without_colours(std::string_view line);

}  // namespace patroni::postmortem
