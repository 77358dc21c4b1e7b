// What keeps clients from writing to a primary, or fills its disk. `status` and `doctor` share
// these queries and rules. They need PostgreSQL 10 or later.
#pragma once

#include "postgres/row_reader.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::postgres {

inline constexpr std::chrono::minutes k_max_archive_wait{2};

struct Slot {
    std::string name = {};
    bool is_logical = false;
    bool is_active = false;
    std::uint64_t retained_bytes = 0;  ///< WAL that the server keeps for it.
    std::string wal_status = {};       ///< "reserved", "lost"; empty before PostgreSQL 13.
    std::string database = {};         ///< Of a logical slot.
    std::string plugin = {};
    bool has_failover = false;  ///< PostgreSQL itself copies it to the standbys.
    /// The part of `retained_bytes` that its consumer has confirmed. Open transactions need it.
    std::uint64_t confirmed_bytes = 0;

    bool is_lost() const { return wal_status == "lost"; }
    /// True if it has no consumer, and keeps much WAL or has lost it.
    bool is_neglected() const;
    /// "keeps 2 GB of WAL for the replication slot feed, which is inactive". Not escaped.
    std::string description() const;
};

struct Archiver {
    std::string failed_file = {};
    std::string failed_at = {};  ///< Empty if it never failed.
    std::int64_t waiting_files = 0;
    std::chrono::seconds longest_wait{0};  ///< Without progress. A hung command does not fail.
    bool is_failing = false;               ///< The last attempt failed.
    std::string command = {};  ///< `archive_command`. Untrusted, and may contain a password.

    /// True if files have been waiting for `k_max_archive_wait`.
    bool is_stuck() const;
};

/// Commits that wait for a synchronous standby.
struct CommitWait {
    std::int64_t sessions = 0;
    std::chrono::seconds longest{0};

    bool is_blocked() const;
};

/// The connections of one application.
struct ClientGroup {
    std::string user = {};
    std::string application = {};
    std::string host = {};
    std::int64_t connections = 0;
};

struct ConnectionUse {
    std::int64_t used = 0;   ///< Without the connection that has asked.
    std::int64_t limit = 0;  ///< Without those that are reserved for superusers. 0: none is used.
    ClientGroup largest_group = {};

    bool is_exhausted() const { return limit > 0 && used >= limit; }
};

/// True for the error of a login to a server without a free connection.
bool lacks_free_connection(std::string_view error);

Read<std::vector<Slot>> read_slots(RowReader& reader);
/// nullopt if archiving is off. Without pg_monitor, no file is seen to wait. `command` is not set.
std::optional<Archiver> read_archiver(RowReader& reader);

// Without pg_monitor, these two see only the sessions of the same role.
CommitWait read_commit_wait(RowReader& reader);
ConnectionUse read_connections(RowReader& reader);

}  // namespace patroni::postgres
