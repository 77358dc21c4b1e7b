#include "postmortem/line_reader.hpp"

#include "base/text.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <string>

namespace patroni::postmortem {
namespace {

/// PostgreSQL continues a statement with a tab, which syslog writes as #011. Python indents a
/// traceback.
bool is_continuation(std::string_view text, std::string_view before) {
    if (text.starts_with("  ") || text.starts_with("#011")) {
        return true;
    }
    const std::size_t tab = before.find('\t');
    return tab != std::string_view::npos && (tab == 0 || before[tab - 1] == ' ');
}

/// The later lines of a record of Patroni have exceptions, such as "psycopg2.OperationalError: ".
bool continues_record(std::string_view before) {
    const std::string_view name = before.substr(0, before.find(": "));
    return name.size() < before.size() && !contains(name, " ") &&
           std::ranges::any_of(name, [](char c) { return c >= 'a' && c <= 'z'; });
}

/// A client can put the words of any message into a statement, which PostgreSQL then logs.
bool is_in_record_of_postgres(const LogLine& line, std::string_view before) {
    if (line.tag.starts_with("postgres") || line.text.starts_with('{') || is_csv_record(before)) {
        return true;
    }
    return contains(before, ":  ") && !doctor::read_records(line.text).empty();
}

/// With RAISE LOG, a session can log any text. Only a plain log does not name the type of process.
bool is_of_session(const doctor::LogRecord& record, std::string_view before) {
    if (!record.process.empty()) {
        return record.process == "client backend";
    }
    const std::size_t at = before.find('@');
    return at != std::string_view::npos && at > 0 && is_letter(before[at - 1]);
}

std::vector<doctor::LogRecord> records_in(std::string_view text, std::string_view before) {
    auto records = doctor::read_records(text);
    if (records.empty() &&
        (before.ends_with("LOG: ") || before.ends_with("FATAL: ") || before.ends_with("PANIC: "))) {
        // A web page shows the two blanks after the level as one.
        records = doctor::read_records(std::string(text).insert(before.size(), " "));
    }
    return records;
}

Reading::Result check_postgres(std::string_view text, std::string_view before,
                               const Message& message) {
    const auto records = records_in(text, before);
    if (records.empty()) {
        // Patroni quotes errors of PostgreSQL. In JSON, one text has all lines of a traceback.
        const bool is_quoted = writer_of({text}) || continues_record(before) ||
                               contains(before, "\n") || contains(before, "\\n");
        return is_quoted ? Reading::Result::irrelevant : Reading::Result::not_understood;
    }
    const doctor::LogRecord& record = records.front();
    const bool is_of_server = record.severity == "PANIC" ||
                              (message.kind != Kind::disk_full &&
                               (record.severity == "FATAL" ||
                                (record.severity == "LOG" && !is_of_session(record, before))));
    return is_of_server && record.message.starts_with(message.text) ? Reading::Result::event
                                                                    : Reading::Result::irrelevant;
}

/// The message has the zone of the setting `timezone`. The result has that of the log instead, if
/// a recent commit shows which one an ambiguous name means.
std::optional<LogTime> commit_time_in(std::string_view before, std::string_view rest,
                                      WallTime near) {
    constexpr std::chrono::minutes k_recent{5};
    auto commit = find_time(rest, near);
    const auto logged = find_time(before, near);
    if (!commit || !commit->offset || !logged) {
        return commit;
    }
    for (const auto offset : possible_offsets(before.substr(logged->end))) {
        if (std::chrono::abs(logged->time - offset - commit->time) < k_recent) {
            commit->offset = offset;
        }
    }
    return commit;
}

}  // namespace

bool is_csv_record(std::string_view text) {
    constexpr std::ptrdiff_t k_commas_before_message = 13;
    constexpr std::size_t k_least_size = 40;
    return text.size() > k_least_size && is_digit(text.front()) &&
           std::ranges::count(text, ',') >= k_commas_before_message &&
           !doctor::read_records(text).empty();
}

std::optional<Writer> writer_of(const LogLine& line) {
    if (!doctor::read_records(line.text).empty()) {
        return Writer::postgres;
    }
    if (!line.tag.empty() && !line.tag.starts_with("patroni")) {
        return std::nullopt;
    }
    if (contains(line.text, " INFO: ")) {
        return Writer::patroni_info;
    }
    if (contains(line.text, " WARNING: ") || contains(line.text, " ERROR: ")) {
        return Writer::patroni_warning;
    }
    return std::nullopt;
}

Reading read_line(const LogLine& line, const Message& message, WallTime near) {
    const std::size_t position = line.text.find(message.text);
    if (position == std::string_view::npos) {
        return {Reading::Result::irrelevant};
    }
    const std::string_view before = line.text.substr(0, position);
    const std::size_t size =
        message.writer == Writer::systemd ? message.text.find(' ') + 1 : message.text.size();
    const std::string_view rest = line.text.substr(position + size);
    const auto meaning = meaning_of(message, rest);
    if (!meaning || is_continuation(line.text, before)) {
        return {Reading::Result::irrelevant};
    }
    if (message.writer == Writer::postgres) {
        if (const auto result = check_postgres(line.text, before, message);
            result != Reading::Result::event) {
            return {result};
        }
    } else if (before.ends_with('\'') ||
               (continues_record(before) && !before.starts_with("pg_rewind") &&
                !find_time(before, near)) ||
               is_in_record_of_postgres(line, before)) {
        return {Reading::Result::irrelevant};
    }
    // Times after the beginning of a message of PostgreSQL belong to that message.
    LogLine timed = line;
    timed.text = message.writer == Writer::postgres ? before : line.text;
    Reading reading{Reading::Result::event, *meaning, time_of(timed, position, near)};
    reading.meaning.is_paused = contains(before, "PAUSE: ") || meaning->kind == Kind::paused ||
                                meaning->kind == Kind::leaves_postgres;
    if (!reading.time || reading.time->date == LogTime::Date::ambiguous) {
        reading.result = Reading::Result::not_understood;
    }
    if (meaning->kind == Kind::last_commit) {
        reading.commit_time = commit_time_in(before, rest, near);
    }
    return reading;
}

}  // namespace patroni::postmortem
