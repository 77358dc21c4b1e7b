#pragma once

#include <patroni/doctor.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// A leader change, or a time without a primary. Sentences are escaped, and quote no log.
struct Incident {
    /// An event in the timeline.
    struct Step {
        WallTime time;           ///< After the clocks were aligned.
        std::string member;      ///< Untrusted.
        std::string text;        ///< Continues the name of the member.
        std::string file;        ///< The log that shows it. Untrusted.
        std::uint64_t line = 0;  ///< In that log, from 1.
    };

    WallTime began = {};  ///< When writes stopped, or else when the leader changed.
    /// The most likely cause, or "unknown". docs/reference/causes.md has the identifiers.
    std::string cause = "unknown";
    std::vector<std::string> other_causes = {};  ///< The logs fit these too.
    std::optional<std::string> old_leader = {};  ///< nullopt if it is unknown.
    std::optional<std::string> new_leader =
        {};  ///< nullopt unless another member is known to have taken over.
    /// The time in which no member accepted writes; nullopt if it is unknown.
    std::optional<std::chrono::milliseconds> writes_down = {};
    /// The logs lack the beginning or the end of that time, so `writes_down` is an upper limit.
    bool is_estimate = false;
    bool has_ended = true;  ///< False if the logs end before they show a primary.
    /// The time with two primaries; nullopt if it is unknown, or lasts until the end of the logs.
    std::optional<std::chrono::milliseconds> two_primaries = {};
    /// The old leader had WAL that was then removed; nullopt if it is unknown.
    std::optional<bool> wal_discarded = {};
    std::string explanation = {};                 ///< The cause, in words.
    std::string data = {};                        ///< What happened to commits.
    std::vector<std::string> prevention = {};     ///< One sentence for each measure.
    std::vector<Step> timeline = {};              ///< The oldest first.
    std::string summary = {};                     ///< "failover from db1 to db2".
    std::optional<bool> has_leader_changed = {};  ///< nullopt if it is unknown.
    /// What the logs of this incident lack, in sentences. Unless it is empty, `cause` is only
    /// probable, and `wal_discarded` is never false.
    std::vector<std::string> missing = {};
};

/// What was read of one program on one member.
struct LogCoverage {
    std::string member;      ///< Untrusted.
    std::string program;     ///< "patroni", "postgresql" or "systemd".
    std::string level = {};  ///< For Patroni, "INFO" or "WARNING": the lowest level of its lines.
    std::optional<ValidityPeriod> period = {};  ///< Its first and last line; nullopt without any.
    std::uint64_t lines_not_understood = 0;     ///< Known messages in an unknown form.
};

/// The result of `run_postmortem`.
struct PostmortemReport {
    std::vector<Incident> incidents = {};   ///< The oldest first.
    std::vector<std::string> members = {};  ///< Those whose logs have an event.
    /// The first and the last event in the logs; nullopt without any.
    std::optional<ValidityPeriod> covered = {};
    bool is_utc = true;  ///< False if the zone of a time is unknown. Then it is that of a log.
    std::vector<std::string> notes = {};   ///< Clocks that were corrected, and copied logs.
    std::vector<std::string> unread = {};  ///< Logs and hosts that were left out, with the reason.
    std::vector<LogCoverage> logs = {};    ///< The times that the logs of each member cover.
    /// Logs and times that are missing. Only without any is an empty `incidents` a proof.
    std::vector<std::string> missing = {};
};

/// Options of `run_postmortem`.
struct PostmortemOptions {
    /// Files, directories, or "-" for standard input. If it is empty, the hosts are read.
    std::vector<std::string> logs = {};
    std::optional<Seeds> seeds = {};  ///< One cluster, for its history and its hosts.
    DoctorOptions access = {};        ///< How they are reached. A host gets 24 times the timeout.
    std::optional<WallTime> since = {};  ///< Leaves out incidents that ended earlier.
    std::optional<WallTime> until = {};  ///< Leaves out incidents that began later.
};

/// Explains past failovers and outages, as `patctl postmortem` does. It changes nothing.
///
/// Throws Failure if a file in `logs` is no log, or if there are neither logs nor a history.
PostmortemReport run_postmortem(const PostmortemOptions& options);

}  // namespace patroni
