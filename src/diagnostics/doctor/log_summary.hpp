// What the end of a log shows.
#pragma once

#include "base/read.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

struct KnownError;

/// A known error in the log of PostgreSQL or Patroni.
struct LogError {
    const KnownError* known;  ///< Never nullptr.
    /// Values in the message, such as a user name. Untrusted.
    std::vector<std::string> values = {};
    std::string time = {};  ///< As in the log; empty if the line does not begin with one.
    std::string zone = {};
    std::string text = {};  ///< The whole record, escaped and without secrets.
};

/// The texts are escaped; see log_evidence.hpp.
struct LogSummary {
    std::vector<LogError> known = {};       ///< The newest first.
    std::vector<std::string> errors = {};   ///< The last errors.
    std::vector<std::string> context = {};  ///< The last other messages.
    std::string command_output = {};        ///< Of `archive_command` or `restore_command`.
    std::string repeated_error = {};        ///< Patroni has logged it in each of its last HA loops.
    std::string paused_since = {};
    /// Only for `count_errors`, which needs a setting of the server. Never show it.
    std::string raw_text = {};
};

/// The last `k_log_bytes` of a log.
struct LogText {
    std::string name;
    std::string text;
    bool has_line_limit = false;  ///< Its source returns `k_log_lines` at most.
};

// These two are partial if the log is translated, or so busy that its end covers less than a
// minute.

/// `has_sessions` is false if the log cannot have lines of client sessions.
Read<LogSummary> summarize_postgres(const LogText& log, bool has_sessions = true);
/// `zone` is that of its times.
Read<LogSummary> summarize_patroni(const LogText& log, const std::string& zone = {});

/// Joins two logs of one program. The result has the gap of `main`.
Read<LogSummary> joined_logs(const Read<LogSummary>& side, const Read<LogSummary>& main);

}  // namespace patroni::doctor
