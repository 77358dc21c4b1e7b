#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

/// One message in the log of PostgreSQL. All texts are untrusted.
struct LogRecord {
    std::string severity;      ///< "LOG", "FATAL"; "DETAIL" and the like if its message is missing.
    std::string message;       ///< Its first line, without the SQLSTATE of a verbose log.
    std::string time = {};     ///< As in the log; empty if the line does not begin with one.
    std::int64_t pid = 0;      ///< 0 if the line has none.
    std::string process = {};  ///< "startup", "client backend"; only in csvlog and jsonlog.
    std::string detail = {};
    std::string hint = {};
    std::string further_lines = {};  ///< Of the message.
    std::string zone = {};           ///< Of `time`: "UTC", "-03"; can be empty.
    bool is_of_wal_sender = false;   ///< Known by its process, or by its statement.
    std::string user = {};           ///< Empty if `log_line_prefix` lacks it, as is `database`.
    std::string database = {};
    std::string statement = {};  ///< Has data of customers, as has `context`. Never show them.
    std::string context = {};
};

/// Reads stderr with any `log_line_prefix`, csvlog and jsonlog. Other lines are left out.
/// With that setting in `line_prefix`, the user and the database are found in any place.
std::vector<LogRecord> read_records(std::string_view log, std::string_view line_prefix = {});

/// True if the lines have the form of PostgreSQL's messages, but the levels of another language.
bool is_translated(std::string_view log);

/// Converts the lines of `log.type: json` to Patroni's usual form. Other lines are unchanged.
std::string plain_patroni_log(std::string_view log);

/// Returns "2026-12-23 05:08:01" or "05:08:01.123" at the beginning of a line, without the rest.
std::string time_of(std::string_view line);

/// For two results of `time_of` in one zone; nullopt if one of them has no date.
std::optional<std::chrono::microseconds> time_between(const std::string& first,
                                                      const std::string& last);

}  // namespace patroni::doctor
