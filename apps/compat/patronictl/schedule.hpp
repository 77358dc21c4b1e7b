#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace patronictl {

/// The time of `--scheduled`, for `restart` and `switchover`.
struct Schedule {
    /// "2030-01-01T10:00:00+02:00", for requests.
    std::string iso;
    /// With a blank instead of the T, as Python prints it in the question of `restart`.
    std::string text;
};

/// Reads the forms of `patctl::parse_time`. nullopt for an empty text and "now". Throws Fail.
std::optional<Schedule> parse_schedule(std::string_view text);

/// The time of a DCS key in the format of Python's `isoformat`, without a zone if the key has none.
/// Throws Fail if it is not a time.
std::string iso_of_stored(std::string_view text);

/// "2030-01-01T11:05": one hour from now, the example in the prompt.
std::string next_hour(std::chrono::system_clock::time_point now);

}  // namespace patronictl
