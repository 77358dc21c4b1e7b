#include "postmortem/log_scanner.hpp"

#include "base/text.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace patroni::postmortem {
namespace {

/// A longer line loses its middle. In JSON, the time and the level can follow the message.
constexpr std::size_t k_read_of_line = 4096;
constexpr std::size_t k_read_of_line_end = 512;
constexpr std::size_t k_max_logs_in_file = 1000;
/// The limit of a line, of the zeros before a stream, and of text without any time stamp.
constexpr std::uint64_t k_max_useless_bytes = std::uint64_t{64} << 20U;
constexpr std::uint64_t k_max_stream_bytes = std::uint64_t{100} << 30U;

/// People mark the places where they have shortened a log.
bool is_omission(std::string_view line) {
    constexpr std::size_t k_max_size = 12;
    if (line.starts_with("...") || line.ends_with("| ...")) {
        return true;
    }
    return line.size() <= k_max_size &&
           (contains(line, "...") || contains(line, "…") || contains(line, "snip"));
}

void append_shortened(std::string& line, std::string_view more) {
    line += more;
    if (line.size() > k_read_of_line) {
        line.erase(k_read_of_line - k_read_of_line_end, line.size() - k_read_of_line);
    }
}

}  // namespace

bool LogScanner::add(std::string_view part) {
    bytes_ += part.size();
    if (line_number_ == 0 && line_bytes_ == 0) {
        check_beginning(part);
    }
    split_lines(part);
    keep_last_line();
    if (failure_ || !options_.is_stream) {
        return !failure_;
    }
    if (!has_time_ && bytes_ > k_max_useless_bytes) {
        failure_ = Gap{"its first 64 MB have no line with a time stamp", "Pass a text log"};
    } else if (bytes_ > k_max_stream_bytes) {
        failure_ = Gap{"it has not ended after 100 GB", "Pass a shorter period"};
    }
    return !failure_;
}

void LogScanner::check_beginning(std::string_view& part) {
    constexpr std::size_t k_sample = 4096;
    // The option copytruncate of logrotate leaves zeros.
    part.remove_prefix(std::min(part.find_first_not_of('\0'), part.size()));
    if (part.starts_with("\xef\xbb\xbf")) {
        part.remove_prefix(3);
    }
    if (part.starts_with("\xff\xfe") || part.starts_with("\xfe\xff")) {
        failure_ = Gap{"it is UTF-16 text", "Save it as UTF-8"};
    } else if (contains(part.substr(0, 256), std::string_view("\0", 1))) {
        failure_ = Gap{"it is a binary file",
                       "Pass a text log, which only gzip may have compressed. For the journal, "
                       "pass the output of journalctl"};
    }
    const std::string_view sample = part.substr(0, k_sample);
    is_translated_ = !doctor::read_records(sample).empty() && doctor::is_translated(sample);
}

void LogScanner::split_lines(std::string_view part) {
    while (!failure_ && !part.empty()) {
        const std::size_t end = part.find('\n');
        if (end <= k_read_of_line && line_bytes_ == 0) {
            scan_line(part.substr(0, end));
        } else {
            append_shortened(line_, part.substr(0, end));
            line_bytes_ += std::min(end, part.size());
            if (line_bytes_ > k_max_useless_bytes) {
                failure_ =
                    Gap{"line " + std::to_string(line_number_ + 1) + " is longer than 64 MB"};
            } else if (end != std::string_view::npos) {
                scan_line(line_);
                keep_last_line();
                line_.clear();
                line_bytes_ = 0;
            }
        }
        part.remove_prefix(end == std::string_view::npos ? part.size() : end + 1);
    }
}

void LogScanner::keep_last_line() {
    if (!last_line_.empty()) {
        kept_last_line_ = std::exchange(last_line_, {});
    }
}

void LogScanner::scan_line(std::string_view line) {
    ++line_number_;
    if (options_.is_numbered) {
        if (line == k_repeated_lines) {
            for (OpenLog& log : open_) {
                log.runs.allow_silence();
            }
            return;
        }
        const std::string_view number = line.substr(0, line.find(':'));
        line_number_ = parse_integer<std::uint64_t>(number).value_or(0);
        line.remove_prefix(std::min(number.size() + 1, line.size()));
    }
    if (continues_csv_field(line) || repeats_heartbeat(line)) {
        return;
    }
    if (const Message* message = find_message(line)) {
        scan_message(line, *message);
    } else if (is_omission(line)) {
        end_logs();
    } else if (!has_time_) {
        add_edge(line, line_number_);
    } else if (!line.empty() && line.front() != '\t' && line.front() != ' ') {
        last_line_ = line;
        last_line_number_ = line_number_;
    }
}

bool LogScanner::continues_csv_field(std::string_view line) {
    if (csv_ == Csv::no && (has_time_ || options_.is_numbered || !is_csv_record(line))) {
        return false;
    }
    const bool was_in_field = csv_ == Csv::in_field;
    const bool has_odd_quotes = std::ranges::count(line, '"') % 2 == 1;
    // A long line was not read completely. It usually closes its field.
    const bool is_in_field = line.size() < k_read_of_line && was_in_field != has_odd_quotes;
    csv_ = is_in_field ? Csv::in_field : Csv::between_records;
    return was_in_field;
}

bool LogScanner::repeats_heartbeat(std::string_view line) {
    if (!heartbeat_ || line.size() != heartbeat_->line.size()) {
        return false;
    }
    const std::string_view known = heartbeat_->line;
    const std::size_t end = heartbeat_->time.end;
    if (line.substr(end) != known.substr(end) ||
        !line.starts_with(known.substr(0, heartbeat_->time.begin))) {
        return false;
    }
    const auto time = find_time(line.substr(0, end), near_);
    if (!time || time->date != LogTime::Date::complete) {
        return false;
    }
    add_event({line, heartbeat_->origin}, Writer::patroni_info,
              {.kind = heartbeat_->kind,
               .own_name = heartbeat_->own_name,
               .subject = heartbeat_->subject,
               .is_paused = heartbeat_->is_paused},
              *time, line_number_);
    return true;
}

void LogScanner::scan_message(std::string_view raw_line, const Message& message) {
    std::string plain;
    if (raw_line.starts_with('\x1b')) {
        plain = without_colours(raw_line);
        raw_line = plain;
    }
    const LogLine line = unwrap(raw_line, message.text, near_, buffer_);
    Reading reading = read_line(line, message, near_);
    if (reading.result == Reading::Result::irrelevant) {
        if (!has_time_) {
            add_edge(raw_line, line_number_);
        }
        return;
    }
    has_message_ = true;
    if (!reading.time && reading.meaning.kind == Kind::rewind_needless && last_time_) {
        reading = {Reading::Result::event, reading.meaning,
                   last_time_};  // A later line of a record.
    }
    if (reading.result == Reading::Result::not_understood) {
        first_not_understood_ = not_understood_ == 0 ? line_number_ : first_not_understood_;
        ++not_understood_;
        return;
    }
    if (line.tag.starts_with("patroni@") &&
        !instances_[std::string(line.origin)].contains(line.tag)) {
        instances_[std::string(line.origin)].emplace(line.tag);
    }
    if (const Meaning& meaning = reading.meaning;
        meaning.kind == Kind::leads || meaning.kind == Kind::follows) {
        const auto time = line.stamp ? std::nullopt : find_time(raw_line, near_);
        if (time && time->time == reading.time->time) {
            heartbeat_ = {std::string(raw_line),
                          *time,
                          std::string(line.origin),
                          meaning.kind,
                          std::string(meaning.own_name),
                          std::string(meaning.subject),
                          meaning.is_paused};
        }
    }
    Event* event = add_event(line, message.writer, reading.meaning, *reading.time, line_number_);
    if (event != nullptr && reading.commit_time && reading.commit_time->offset) {
        event->commit_time = reading.commit_time->time;
        event->commit_offset = *reading.commit_time->offset;
    }
}

/// A line without a known message still shows that its log covers that time.
void LogScanner::add_edge(std::string_view raw_line, std::uint64_t number) {
    const LogLine line = unwrap(raw_line, {}, near_, buffer_);
    const auto time = time_of(line, line.text.size(), near_);
    if (!time || time->date == LogTime::Date::ambiguous) {
        return;
    }
    note_time(*time);
    if (const auto writer = writer_of(line)) {
        add_event(line, *writer, {Kind::line}, *time, number);
    }
}

void LogScanner::end_logs() {
    keep_last_line();
    if (!kept_last_line_.empty()) {
        add_edge(std::exchange(kept_last_line_, {}), last_line_number_);
    }
    open_.clear();
}

void LogScanner::note_time(const LogTime& time) {
    has_time_ = true;
    last_time_ = time;
    if (time.date != LogTime::Date::complete) {
        return;
    }
    near_ = time.time;
    if (std::exchange(has_date_, true)) {
        return;
    }
    for (Log& log : logs_) {
        for (Event& event : log.events) {
            event.time = in_year_of(event.time, near_);
        }
    }
}

LogScanner::OpenLog& LogScanner::log_for(std::string_view origin, Program program) {
    for (OpenLog& log : open_) {
        if (logs_[log.index].program == program && logs_[log.index].origin == origin) {
            return log;
        }
    }
    if (logs_.size() >= k_max_logs_in_file) {
        failure_ =
            Gap{"it has more than 1,000 hosts or omissions", "Pass the lines of one cluster"};
    }
    logs_.push_back({.file = options_.file, .origin = std::string(origin), .program = program});
    return open_.emplace_back(OpenLog{logs_.size() - 1});
}

Event* LogScanner::add_event(const LogLine& line, Writer writer, const Meaning& meaning,
                             const LogTime& time, std::uint64_t number) {
    note_time(time);
    OpenLog& open = log_for(line.origin, program_of(writer));
    Log& log = logs_[open.index];
    log.has_info = log.has_info || writer == Writer::patroni_info;
    const bool is_far = time.time + k_max_zone < options_.period.begin ||
                        time.time - k_max_zone > options_.period.end;
    if (is_far && has_date_) {
        return nullptr;
    }
    if (!meaning.own_name.empty() && meaning.own_name != open.last_name) {
        open.last_name = meaning.own_name;
        open.runs = {};
    }
    const std::size_t before = log.events.size();
    if (open.runs.extend(meaning, time.time, number, log.events)) {
        events_ += log.events.size() - before;
        return nullptr;
    }
    log.events.push_back({.kind = meaning.kind,
                          .time = time.time,
                          .has_zone = time.offset.has_value(),
                          .is_paused = meaning.is_paused,
                          .member = std::string(meaning.own_name),
                          .subject = std::string(meaning.subject),
                          .timeline = meaning.timeline,
                          .line = number,
                          .fingerprint = std::hash<std::string_view>()(trim(line.text))});
    open.runs.begin(log.events);
    if (++events_ > k_max_events) {
        failure_ = Gap{"it has more than 500,000 events", "Select a shorter period"};
    }
    return &log.events.back();
}

/// The journal of a host can have the units of several clusters.
void LogScanner::leave_out_other_units() {
    for (Log& log : logs_) {
        const auto own = instances_.find(log.origin);
        if (own == instances_.end()) {
            continue;
        }
        if (own->second.size() > 1) {
            failure_ =
                Gap{"it has the lines of " + escape_untrusted(joined(own->second, " and "), 200),
                    "Select one unit with journalctl -u"};
        }
        std::erase_if(log.events, [&](const Event& event) {
            return log.program == Program::systemd && !event.subject.empty() &&
                   !own->second.contains(event.subject);
        });
    }
}

std::optional<Gap> LogScanner::gap() const {
    if (is_translated_) {
        return Gap{"it is translated, and only English is understood", "Set lc_messages to C"};
    }
    if (not_understood_ == 0) {
        return std::nullopt;
    }
    return Gap{std::to_string(not_understood_) +
                   " of its messages have an unknown form or time, the first one in line " +
                   std::to_string(first_not_understood_),
               "Use a log.dateformat and a log_line_prefix with year, month, day and time"};
}

Read<std::vector<Log>> LogScanner::finish() {
    if (!failure_ && line_bytes_ > 0) {
        split_lines("\n");
    }
    end_logs();
    leave_out_other_units();
    if (!failure_ && line_number_ > 0 && !has_time_) {
        is_other_text_ = !has_message_;
        failure_ = Gap{"it has no time stamps with a clear date",
                       "Add %(asctime)s to log.format of Patroni, and %m to log_line_prefix"};
    }
    if (failure_) {
        return *failure_;
    }
    for (Log& log : logs_) {
        log.is_whole = !gap();
        std::ranges::stable_sort(log.events, {}, &Event::line);
    }
    if (!logs_.empty()) {
        logs_.front().lines_not_understood = not_understood_;
    }
    return {std::move(logs_), gap()};
}

}  // namespace patroni::postmortem
