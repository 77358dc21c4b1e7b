#include "doctor/log_evidence.hpp"

#include "base/text.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <set>
#include <span>
#include <utility>

namespace patroni::doctor {
namespace {

using Beginnings = std::span<const std::string_view>;

/// Only the postmaster and the startup process log these. They explain no failure.
constexpr std::array<std::string_view, 18> k_routine = {
    "aborting any active",       "terminating any other",  "background worker \"logical",
    "starting PostgreSQL ",      "listening on ",          "database system was ",
    "database system is ",       "entering standby mode",  "redo starts at ",
    "aborting startup ",         "redirecting log output", "ending log output",
    "consistent recovery state", "received SIGHUP",        "restored log file",
    "shutting down due to",      "parameter \"",           "startup process (PID"};
/// The startup process logs these while it makes no progress.
constexpr std::array<std::string_view, 9> k_of_recovery = {"waiting for WAL to become",
                                                           "invalid record length",
                                                           "record with incorrect prev-link",
                                                           "incorrect resource manager data",
                                                           "invalid magic number",
                                                           "recovery stopping ",
                                                           "recovery has paused",
                                                           "pausing at the end of recovery",
                                                           "invalid resource manager ID"};
/// A WAL receiver can fail with its first message.
constexpr std::array<std::string_view, 7> k_of_receiver = {
    "could not connect to the primary server", "streaming replication receiver ",
    "could not start WAL streaming",           "could not receive data from WAL stream",
    "terminating walreceiver due to timeout",  "highest timeline ",
    "database system identifier differs"};
constexpr std::array<std::string_view, 3> k_recovered = {
    "started streaming WAL", "database system is ready to accept", "redirecting log output"};
/// Patroni logs these while it is healthy, or beside each error of the DCS.
constexpr std::array<std::string_view, 9> k_heartbeats = {
    "Retrying (Retry(",           "Loop time exceeded",
    "watchprefix failed",         "no action.",
    "PAUSE: no action",           "Lock owner: ",
    "establishing a new patroni", "Got response from",
    "closed patroni connection"};

bool begins_with(std::string_view message, Beginnings beginnings) {
    return std::ranges::any_of(beginnings,
                               [&](std::string_view one) { return message.starts_with(one); });
}

std::set<std::int64_t> server_processes(const std::vector<LogRecord>& records) {
    std::set<std::int64_t> pids;
    for (const LogRecord& record : records) {
        if (record.severity == "LOG" && record.pid != 0 &&
            (begins_with(record.message, k_routine) ||
             begins_with(record.message, k_of_recovery))) {
            pids.insert(record.pid);
        }
    }
    return pids;
}

bool is_of_server(const LogRecord& record, const std::set<std::int64_t>& pids) {
    if (!record.process.empty()) {
        return record.process == "postmaster" || record.process == "startup" ||
               record.process == "walreceiver";
    }
    return pids.contains(record.pid) || begins_with(record.message, k_of_receiver);
}

/// Masks the rest of the line after `password=` and the like, because a value can contain spaces.
std::string without_secrets(std::string_view text) {
    const std::string lower = to_lower(text);
    std::size_t end = std::string::npos;
    for (const std::string_view name :
         {"password", "passwd", "secret", "secrets", "token", "key"}) {
        for (const std::string_view sign : {"=", " = ", "': ", "\": "}) {
            const std::string before = std::string(name).append(sign);
            if (const std::size_t found = lower.find(before); found != std::string::npos) {
                end = std::min(end, found + before.size());
            }
        }
    }
    for (const std::string_view before : {"--password ", "password: ", "password '", "token: "}) {
        if (const std::size_t found = lower.find(before); found != std::string::npos) {
            end = std::min(end, found + before.size());
        }
    }
    return without_userinfo(text.substr(0, end)) + (end == std::string::npos ? "" : "***");
}

/// `text` has no secrets.
std::string escaped(const std::string& text) {
    constexpr std::size_t k_max_text = 600;
    return escape_untrusted(text, k_max_text);
}

using Records = std::span<const LogRecord>;

Records since_recovery(Records records) {
    const auto last = std::find_if(records.rbegin(), records.rend(), [](const LogRecord& record) {
        return record.severity == "LOG" && begins_with(record.message, k_recovered);
    });
    return {last.base(), records.end()};
}

/// After a crash, the DETAIL has the statement of a client.
std::string text_of(const LogRecord& record) {
    std::string text = record.severity + ": " + without_secrets(record.message);
    const auto add = [&text](const char* label, const std::string& part) {
        if (!part.empty()) {
            text += (text.ends_with('.') || text.ends_with('?') ? " " : ". ") +
                    (label + without_secrets(part));
        }
    };
    add("", record.further_lines);
    add("DETAIL: ", record.detail.starts_with("Failed process was running") ? "" : record.detail);
    add("HINT: ", record.hint);
    return text;
}

/// One quotation has one time, so an older record must not be part of it.
bool belong_together(const LogRecord& earlier, const LogRecord& later) {
    constexpr std::chrono::seconds k_max_pause{10};
    const auto pause = time_between(earlier.time, later.time);
    return !pause || *pause <= k_max_pause;
}

bool is_fatal(const LogRecord& record) {
    return (record.severity == "FATAL" || record.severity == "PANIC") &&
           !record.message.ends_with("due to administrator command");
}

/// Without %p in `log_line_prefix`, only the next message shows whose error it was.
bool ends_server(const LogRecord& fatal, Records records) {
    constexpr std::array<std::string_view, 2> k_ends = {"startup process (PID",
                                                        "database system is shut down"};
    const auto later = records.subspan(static_cast<std::size_t>(&fatal - records.data()) + 1);
    const auto next = std::ranges::find_if(
        later, [](const LogRecord& one) { return one.severity == "LOG" || is_fatal(one); });
    return fatal.pid == 0 && next != later.end() && begins_with(next->message, k_ends);
}

/// A plain log does not name the process, and a WAL receiver can fail with any first message.
bool may_be_of_server(const LogRecord& record) {
    return is_fatal(record) && record.process.empty() && record.statement.empty() &&
           !is_about_one_session(record.message);
}

/// Returns where the first exception of Python begins: "MaxRetryError(...".
std::size_t exception_in(std::string_view text) {
    std::size_t end = std::string_view::npos;
    for (const std::string_view suffix : {"Error(", "Exception(", "Failed(", "TimedOut("}) {
        end = std::min(end, text.find(suffix));
    }
    if (end == std::string_view::npos) {
        return end;
    }
    const std::size_t blank = text.rfind(' ', end);
    return blank == std::string_view::npos ? 0 : blank + 1;
}

/// The libraries of Patroni wrap one exception in the next. Only the innermost one has the reason:
/// an error of the system or of TLS, or else the last quoted text.
std::string with_innermost_reason(std::string_view text) {
    const std::size_t begin = exception_in(text);
    if (begin == std::string_view::npos) {
        return std::string(text);
    }
    std::string_view reason = text.substr(begin);
    const std::size_t code = std::min(reason.rfind("[Errno "), reason.rfind("[SSL"));
    if (const std::size_t after = reason.find("] ", code); after != std::string_view::npos) {
        reason.remove_prefix(after + 2);
        reason = reason.substr(0, std::min(reason.find_first_of("'\"\\"), reason.find(" (_ssl")));
        return std::string(text.substr(0, begin)) + std::string(reason);
    }
    const std::size_t close = reason.find_first_of("'\"", reason.find_last_not_of("'\"\\)"));
    if (close != std::string_view::npos && close > 0) {
        const std::size_t open = reason.rfind(reason[close], close - 1);
        reason =
            open == std::string_view::npos ? reason : reason.substr(open + 1, close - open - 1);
    }
    return std::string(text.substr(0, begin)) + std::string(reason);
}

/// A record of Patroni's log.
struct PatroniRecord {
    std::string time;
    std::string_view level;
    std::string_view message;
    std::string_view last_line =
        {};  ///< Of the lines that follow it: the exception of a traceback.

    /// A watch of etcd ends in this way whenever Patroni cancels it.
    bool is_error() const {
        return (level == "ERROR" || level == "CRITICAL") &&
               !message.starts_with("watchprefix failed");
    }
    bool ends_loop() const { return contains(message, "no action."); }
    std::string text() const {
        return std::string(level) + ": " +
               with_innermost_reason(
                   without_secrets(message.substr(0, message.find_last_not_of('.') + 1))) +
               (last_line.empty() ? "" : ". " + with_innermost_reason(without_secrets(last_line)));
    }
};

bool is_exception(std::string_view line) {
    const std::string_view name = line.substr(0, line.find(':'));
    return !contains(name, " ") && (contains(name, "Error") || contains(name, "Exception") ||
                                    contains(name, "exceptions."));
}

/// The output of Patroni can include the log of PostgreSQL. There a tab continues a statement.
std::vector<std::string_view> own_lines(std::string_view log) {
    auto lines = split(log, '\n');
    std::erase_if(lines, [](std::string_view line) { return line.starts_with('\t'); });
    return lines;
}

/// Returns the last records, the newest first. These are about five minutes of heartbeats. Messages
/// of PostgreSQL have two blanks after their level.
std::vector<PatroniRecord> last_records(std::string_view log) {
    constexpr std::size_t k_max_records = 30;
    const auto lines = own_lines(log);
    std::vector<PatroniRecord> records;
    std::string_view exception;
    for (auto line = lines.rbegin(); line != lines.rend() && records.size() <= k_max_records;
         ++line) {
        const std::size_t end = line->find(": ");
        const std::string_view prefix = line->substr(0, end);
        const std::string_view level = prefix.substr(prefix.rfind(' ') + 1);
        const bool has_level =
            level == "INFO" || level == "WARNING" || level == "ERROR" || level == "CRITICAL";
        if (end != std::string_view::npos && has_level && !line->substr(end).starts_with(":  ")) {
            records.push_back(
                {time_of(*line), level, line->substr(end + 2), std::exchange(exception, {})});
        } else if (exception.empty() && is_exception(*line)) {
            exception = trim(*line);
        }
    }
    return records;
}

}  // namespace

bool is_about_one_session(std::string_view error) {
    constexpr auto k_parts = std::to_array<std::string_view>(
        {"pg_hba.conf", "authentication", "password", "does not exist", "permitted to log in",
         "permission denied", "certificate", "the database system is", "too many",
         "connection slots", "startup pa", "terminating ", "connection to client lost",
         "frontend "});
    return std::ranges::any_of(k_parts,
                               [&](std::string_view part) { return contains(error, part); });
}

bool is_about_replication(const LogRecord& record) {
    return record.is_of_wal_sender || begins_with(record.message, k_of_receiver) ||
           contains(record.message, "replication connection");
}

std::string record_text(const LogRecord& record) {
    return escaped(text_of(record));
}

std::string quoted(std::string_view file, const std::string& time, std::string_view zone,
                   const std::string& text) {
    std::string place = escape_untrusted(file);
    if (!time.empty()) {
        place += " " + time + (zone.empty() ? "" : " " + escape_untrusted(zone, 40));
    }
    return place + ": " + text;
}

std::string postgres_evidence(std::string_view log, std::string_view file, bool has_sessions) {
    const std::vector<LogRecord> all = read_records(log);
    const std::set<std::int64_t> pids = server_processes(all);
    const Records records = since_recovery(all);
    auto last = std::find_if(records.rbegin(), records.rend(), [&](const LogRecord& record) {
        return is_fatal(record) && (!has_sessions || record.severity == "PANIC" ||
                                    is_of_server(record, pids) || ends_server(record, records));
    });
    if (last == records.rend()) {
        last = std::find_if(records.rbegin(), records.rend(), &may_be_of_server);
    }
    if (last == records.rend()) {
        return {};
    }
    // The message before it often has the reason: "configuration file ... contains errors".
    const auto reason = std::ranges::find(last + 1, records.rend(), last->pid, &LogRecord::pid);
    const bool has_reason = reason != records.rend() && (last->pid != 0 || !has_sessions) &&
                            belong_together(*reason, *last) && reason->severity == "LOG" &&
                            reason->statement.empty() && !begins_with(reason->message, k_routine);
    return quoted(file, last->time, last->zone,
                  (has_reason ? record_text(*reason) + ". " : "") + record_text(*last));
}

std::string postgres_context(std::string_view log, std::string_view file) {
    constexpr std::size_t k_max_messages = 2;
    const std::vector<LogRecord> all = read_records(log);
    const std::set<std::int64_t> pids = server_processes(all);
    const Records records = since_recovery(all);
    std::vector<std::string> texts;
    const LogRecord* last = nullptr;
    for (auto record = records.rbegin(); record != records.rend() && texts.size() < k_max_messages;
         ++record) {
        if ((record->severity == "LOG" || record->severity == "WARNING") &&
            is_of_server(*record, pids) && !begins_with(record->message, k_routine) &&
            std::ranges::count(texts, text_of(*record)) == 0 &&
            (last == nullptr || belong_together(*record, *last))) {
            last = texts.empty() ? &*record : last;
            texts.insert(texts.begin(), text_of(*record));
        }
    }
    return last == nullptr ? ""
                           : quoted(file, last->time, last->zone, escaped(joined(texts, ". ")));
}

std::string command_output(std::string_view log, std::string_view file) {
    constexpr std::ptrdiff_t k_max_lines = 20;
    // The first line can be the end of a statement, because only the end of a file is read.
    const auto lines = own_lines(log.substr(std::min(log.find('\n'), log.size())));
    const auto end = lines.rbegin() + std::min(std::ssize(lines), k_max_lines);
    const auto found = std::find_if(lines.rbegin(), end, [](std::string_view line) {
        return !trim(line).empty() && !contains(line, ":  ");
    });
    return found == end ? "" : quoted(file, "", "", escaped(without_secrets(trim(*found))));
}

std::string patroni_evidence(std::string_view log, std::string_view file, std::string_view zone) {
    const auto records = last_records(log);
    const auto last = std::ranges::find_if(records, &PatroniRecord::is_error);
    if (last == records.end()) {
        return {};
    }
    // One failure can cause several errors, and the first one has the reason.
    auto first = last;
    while (first + 1 != records.end() && (first + 1)->is_error() && first - last < 2) {
        ++first;
    }
    const bool has_reason = first->message != last->message;
    return quoted(file, last->time, zone,
                  escaped((has_reason ? first->text() + ". " : "") + last->text()));
}

std::string repeated_error(std::string_view log, std::string_view file, std::string_view zone) {
    const auto records = last_records(log);
    const auto end = std::ranges::find_if(records, &PatroniRecord::ends_loop);
    if (end == records.end()) {
        return {};
    }
    const auto middle =
        std::find_if(end + 1, records.end(), std::mem_fn(&PatroniRecord::ends_loop));
    const auto error = std::find_if(end + 1, middle, std::mem_fn(&PatroniRecord::is_error));
    if (error == middle || middle == records.end()) {
        return {};
    }
    const auto begin =
        std::find_if(middle + 1, records.end(), std::mem_fn(&PatroniRecord::ends_loop));
    const bool is_repeated = std::any_of(middle, begin, [&](const PatroniRecord& earlier) {
        return earlier.message == error->message;
    });
    return is_repeated ? quoted(file, error->time, zone, escaped(error->text())) : "";
}

std::string program_evidence(std::string_view log, std::string_view file) {
    constexpr std::ptrdiff_t k_max_lines = 60;
    const auto lines = own_lines(log);
    const auto end = lines.rbegin() + std::min(std::ssize(lines), k_max_lines);
    bool is_after_last_record = true;
    for (auto line = lines.rbegin(); line != end && !contains(*line, "no action."); ++line) {
        const std::size_t begin = std::min(line->find("pg_"), line->find("initdb"));
        std::string_view text = line->substr(std::min(begin, line->size()));
        // With --progress, Patroni 5.0 logs each line after the name of its program.
        const std::string prefix = std::string(text.substr(0, text.find(':'))) + ": ";
        const bool is_relayed = text.starts_with(prefix + prefix);
        text.remove_prefix(is_relayed ? prefix.size() : 0);
        const std::string_view after_name = text.substr(std::min(text.find(':'), text.size()));
        const bool is_of_program =
            (begin == 0 || is_relayed || contains(*line, "stderr=")) &&
            (after_name.starts_with(": error: ") || after_name.starts_with(": fatal: "));
        if (is_of_program || (is_after_last_record && is_exception(*line))) {
            return quoted(file, "", "", escaped(without_secrets(is_of_program ? text : *line)));
        }
        is_after_last_record = is_after_last_record && time_of(*line).empty();
    }
    return {};
}

std::string patroni_context(std::string_view log, std::string_view file, std::string_view zone) {
    constexpr std::size_t k_max_messages = 3;
    constexpr int k_max_loops = 2;
    std::vector<std::string> texts;
    std::string time;
    int loops = 0;
    for (const PatroniRecord& record : last_records(log)) {
        loops += record.ends_loop() ? 1 : 0;
        if (loops == k_max_loops || texts.size() == k_max_messages) {
            break;
        }
        if (!record.is_error() && !begins_with(record.message, k_heartbeats) &&
            std::ranges::count(texts, record.text()) == 0) {
            time = texts.empty() ? record.time : time;
            texts.insert(texts.begin(), record.text());
        }
    }
    return texts.empty() ? "" : quoted(file, time, zone, escaped(joined(texts, ". ")));
}

}  // namespace patroni::doctor
