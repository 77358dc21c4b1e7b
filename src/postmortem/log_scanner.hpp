#pragma once

#include "postmortem/event.hpp"

#include <patroni/result.hpp>

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::postmortem {

/// More events need a shorter period.
inline constexpr std::size_t k_max_events = 100'000;

struct Period {
    WallTime since = WallTime::min();
    WallTime until = WallTime::max();
};

Error unreadable_log(const std::string& file, const std::string& reason);

/// Finds the events in one log of Patroni, PostgreSQL or both, which arrives in parts of any size.
/// Of equal events in a row it keeps the first and the last, so memory does not grow with the log.
class LogScanner {
public:
    struct Options {
        std::string file;
        /// Events far outside are left out. A time without a year is the last one before `now`.
        Period period = {};
        WallTime now = {};
        bool is_numbered = false;  ///< The lines are those of `grep -n`.
    };

    explicit LogScanner(Options options) : options_(std::move(options)) {}

    /// Returns false if this is no log, or is beyond a limit. Then `finish` has the error.
    bool add(std::string_view part);
    /// The member of the events is empty if the log does not name it. The error is not_found for
    /// a text that has neither a time stamp nor a known message.
    Result<Events> finish();

private:
    void read_line(std::string_view line);
    void read_message(std::string_view line, std::size_t position, const Message& message);
    bool is_kept(Kind kind, WallTime time, std::string_view subject);

    Options options_;
    Events events_;
    std::string error_;
    std::string member_;
    std::string line_;  ///< The beginning of an unfinished line.
    std::uint64_t line_bytes_ = 0;
    std::uint64_t line_number_ = 0;
    std::optional<WallTime> last_time_;
    std::array<std::size_t, 64> last_of_kind_ = {};  ///< Positions in `events_`, from 1.
    bool has_message_ = false;
    bool is_csv_ = false;
    bool is_in_field_ = false;  ///< A field of csvlog can have several lines.
};

}  // namespace patroni::postmortem
