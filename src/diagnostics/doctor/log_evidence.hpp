// The deciding lines of a log, for failures without a known error. The results are escaped, have no
// password, and are empty if there is no such line. `file` is the name of the log in them.
// The times of Patroni have no zone, so `zone` is added to them.
#pragma once

#include "doctor/log_records.hpp"

#include <string>
#include <string_view>

namespace patroni::doctor {

/// Returns the whole record with its DETAIL and HINT, and without its time.
std::string record_text(const LogRecord& record);
/// Returns "FILE TIME ZONE: TEXT" for an escaped text. The time and the zone can be empty.
std::string quoted(std::string_view file, const std::string& time, std::string_view zone,
                   const std::string& text);

/// True for the usual reasons for which a server refuses or ends one session.
bool is_about_one_session(std::string_view error);

/// True for a message of a WAL sender or receiver, or about the login of a standby.
bool is_about_replication(const LogRecord& record);

/// Returns the last FATAL or PANIC of the postmaster, the startup process or the WAL receiver,
/// unless the server has recovered since. Without one, it is that of an unknown process.
/// `has_sessions` is false if the log cannot have any.
std::string postgres_evidence(std::string_view log, std::string_view file,
                              bool has_sessions = true);
/// Returns the last other messages of these processes since the server has recovered.
std::string postgres_context(std::string_view log, std::string_view file);
/// Returns the last line that a command such as `archive_command` has printed into a plain log.
std::string command_output(std::string_view log, std::string_view file);

/// Returns Patroni's last ERROR or CRITICAL with its exception, if it is near the end of the log.
std::string patroni_evidence(std::string_view log, std::string_view file,
                             std::string_view zone = {});
/// The same if each of the last two HA loops has logged it.
std::string repeated_error(std::string_view log, std::string_view file, std::string_view zone = {});
/// Returns the last error of a program such as pg_basebackup, or the exception that ended Patroni.
std::string program_evidence(std::string_view log, std::string_view file);
/// Returns Patroni's last other messages, unless they are routine.
std::string patroni_context(std::string_view log, std::string_view file,
                            std::string_view zone = {});

}  // namespace patroni::doctor
