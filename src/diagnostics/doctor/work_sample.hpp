// Compares the repeated errors of a server with the work that succeeds beside them.
#pragma once

#include "doctor/repeated_errors.hpp"
#include "postgres/row_reader.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::doctor {

struct ServerFacts;

/// What has succeeded while `doctor` was watching.
struct WorkSample {
    struct Database {
        std::int64_t rows = 0;  ///< Inserted, updated or deleted, even by statements that failed.
        std::int64_t commits = 0;    ///< Also of reads and of logins.
        std::int64_t rollbacks = 0;  ///< Also of reads.
        std::int64_t sessions = 0;
        std::optional<std::int64_t> sessions_ever = {};  ///< Since PostgreSQL 14.
    };
    /// The newest session of a role in a database.
    struct Session {
        std::string user;
        std::string database;
        std::string started_at;   ///< In the time zone of the log.
        bool is_of_tool = false;  ///< Of Patroni or of patctl.
    };

    std::chrono::milliseconds duration{0};  ///< Of the counts. 0 if they were not read.
    /// Transactions of the whole server that have written. Unlike statistics, these are never late.
    std::int64_t commits = 0;
    std::int64_t aborts = 0;
    std::map<std::string, Database> databases = {};  ///< By name. "" is the whole server.
    std::optional<std::vector<Session>> sessions = {};
};

enum class Outcome {
    ignored,   ///< The errors are too old for a finding, or are those of our own test logins.
    harmless,  ///< They cannot show that the primary or a login is broken.
    stopped,   ///< They have stopped.
    works,     ///< Other writes, or later logins, have succeeded.
    unknown,
    fails,
};

Outcome outcome_of(const RepeatedErrors& errors, const ServerFacts& server);

/// Fills `server.work`. It sends no query if no outcome needs one. It watches only while it has
/// seen too little work, and at most until `end`.
void sample_work(postgres::RowReader& reader, const std::vector<RepeatedErrors>& errors,
                 std::chrono::steady_clock::time_point end, ServerFacts& server);

}  // namespace patroni::doctor
