#pragma once

#include "doctor/log_summary.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

/// A later message can show that the errors of an area are over.
enum class LogArea {
    replication,  ///< A standby receives no WAL.
    client,       ///< A server has refused a connection, perhaps that of a standby.
    sender,       ///< Any other error of a WAL sender. Its standby or backup is unknown.
    damage,       ///< A page has a wrong checksum.
    startup,      ///< PostgreSQL does not start.
    disk,         ///< No message shows that this is over.
    crash,        ///< PostgreSQL has restarted all its processes.
    archive,      ///< The archiver has ended.
    patroni,      ///< In the log of Patroni: it does not start PostgreSQL.
    rewind,       ///< In the log of Patroni. Matters only while the member has diverged.
    failsafe,     ///< In the log of Patroni: another member has refused its request.
};

/// What the advice for an error is, besides its text.
enum class Repair {
    by_hand,
    copy,            ///< `patctl reinit`.
    copy_with_loss,  ///< The same for a member that can have the only copy of commits.
};

/// An error that PostgreSQL or Patroni logs, with its meaning. In the texts, {1} and {2} are the
/// values in the message, {member} is the affected member, {upstream} the server from which it
/// replicates, {size} the size of its data, and {file} the configuration file of its Patroni.
struct KnownError {
    std::string_view kind;  ///< A stable identifier: docs/operations/doctor.md.
    LogArea area;
    std::string_view pattern;  ///< The beginning of a message. {} is any text, which is a value.
    std::string_view cause;    ///< Continues a sentence about the member.
    std::string_view remedy;
    Repair repair = Repair::by_hand;
    /// An upstream that is itself a standby can be behind, and then sends this message too.
    bool needs_primary = false;
};

/// Only this much of the end of a log is read.
inline constexpr std::size_t k_log_bytes = std::size_t{256} * 1024;
/// The same for the journal and for a pod.
inline constexpr std::ptrdiff_t k_log_lines = 1000;

/// Finds the known errors in the log of PostgreSQL, the newest first, each kind once. Errors that
/// a later message shows to be over are left out.
std::vector<LogError> find_errors(std::string_view log);
/// The same for the log of Patroni.
std::vector<LogError> find_patroni_errors(std::string_view log);

/// Returns the time since which the log of a Patroni reports that the cluster is paused; empty if
/// it does not.
std::string paused_since(std::string_view log);

}  // namespace patroni::doctor
