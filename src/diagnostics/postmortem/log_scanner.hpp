#pragma once

#include "base/read.hpp"
#include "postmortem/event_runs.hpp"
#include "postmortem/line_reader.hpp"
#include "postmortem/log.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::postmortem {

/// More events need a shorter period.
inline constexpr std::size_t k_max_events = 500'000;

/// In numbered lines: heartbeats were left out here, which were equal to those before.
inline constexpr std::string_view k_repeated_lines = "0:repeated";

/// Finds the events in one file or stream, which arrives in parts of any size. Its memory does not
/// grow with the heartbeats.
class LogScanner {
public:
    struct Options {
        std::string file;
        Span period = {};          ///< Events far outside are left out.
        WallTime near = {};        ///< For dates that are incomplete: see `find_time`.
        bool is_numbered = false;  ///< The lines are those of `grep -n`.
        bool is_stream = false;    ///< It may never end.
    };

    explicit LogScanner(Options options) : options_(std::move(options)), near_(options_.near) {}

    /// Returns false if this is no log, or is beyond a limit. Then `finish` has the reason.
    bool add(std::string_view part);
    /// Returns a log for each origin and program. Only the events that name their member have one.
    Read<std::vector<Log>> finish();

    /// After `finish`: true if the text has neither a time stamp nor a known message.
    bool is_other_text() const { return is_other_text_; }
    /// After `finish`: true if another `near` could change the result.
    bool lacks_dates() const { return !has_date_ && (has_time_ || has_message_); }

private:
    struct OpenLog {
        std::size_t index;  ///< In `logs_`.
        EventRuns runs = {};
        std::string last_name = {};  ///< Of the last line that has named its member.
    };

    /// The last heartbeat. Most lines of a log differ from it only in their time.
    struct Heartbeat {
        std::string line;
        LogTime time;
        std::string origin;
        Kind kind;
        std::string own_name;
        std::string subject;
        bool is_paused;
    };

    void check_beginning(std::string_view& part);
    void split_lines(std::string_view part);
    void keep_last_line();
    void scan_line(std::string_view line);
    bool continues_csv_field(std::string_view line);
    bool repeats_heartbeat(std::string_view line);
    void scan_message(std::string_view line, const Message& message);
    void add_edge(std::string_view line, std::uint64_t number);
    void end_logs();
    /// Returns nullptr unless the line has become an event of its own.
    Event* add_event(const LogLine& line, Writer writer, const Meaning& meaning,
                     const LogTime& time, std::uint64_t number);
    void note_time(const LogTime& time);
    OpenLog& log_for(std::string_view origin, Program program);
    void leave_out_other_units();
    std::optional<Gap> gap() const;

    Options options_;
    WallTime near_;
    std::optional<LogTime> last_time_;
    std::vector<Log> logs_;
    std::vector<OpenLog> open_;
    std::map<std::string, std::set<std::string, std::less<>>>
        instances_;  ///< By origin: "patroni@15-main".
    std::optional<Gap> failure_;
    std::size_t events_ = 0;
    std::uint64_t bytes_ = 0;

    std::string line_;  ///< An unfinished or long line.
    std::uint64_t line_bytes_ = 0;
    std::uint64_t line_number_ = 0;
    std::string_view last_line_;  ///< The last one that was no event, and no continuation.
    std::uint64_t last_line_number_ = 0;
    std::string kept_last_line_;  ///< Its copy, which outlives the part.
    std::string buffer_;
    std::optional<Heartbeat> heartbeat_;

    std::uint64_t first_not_understood_ = 0;
    std::uint64_t not_understood_ = 0;
    bool has_time_ = false;
    bool has_date_ = false;
    bool has_message_ = false;
    bool is_other_text_ = false;
    bool is_translated_ = false;
    enum class Csv : std::uint8_t { no, between_records, in_field } csv_ = Csv::no;
};

}  // namespace patroni::postmortem
