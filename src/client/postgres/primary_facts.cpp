#include "postgres/primary_facts.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"

#include <thread>

namespace patroni::postgres {

bool Slot::is_neglected() const {
    // A consumer that is briefly away also leaves WAL behind.
    constexpr std::uint64_t k_min_retained_bytes = std::uint64_t{100} << 20U;
    return !is_active && (is_lost() || retained_bytes >= k_min_retained_bytes);
}

std::string Slot::description() const {
    const std::string slot =
        (is_logical ? "logical replication slot " : "replication slot ") + name;
    if (is_lost()) {
        return "has removed WAL that the " + slot + " needs";
    }
    return "keeps " + byte_size_text(retained_bytes) + " of WAL for the " + slot +
           (is_active ? ", whose consumer is connected but behind" : ", which is inactive");
}

bool Archiver::is_stuck() const {
    return waiting_files > 1 && longest_wait > k_max_archive_wait;
}

bool CommitWait::is_blocked() const {
    constexpr std::chrono::seconds k_min_time{3};
    return longest >= k_min_time;
}

bool lacks_free_connection(std::string_view error) {
    return contains(error, "too many clients already") ||
           contains(error, "remaining connection slots are reserved");
}

/// `wal_status` exists since PostgreSQL 13, and `failover` since 17.
Read<std::vector<Slot>> read_slots(RowReader& reader) {
    return reader.read_all<std::vector<Slot>>(
        "SELECT slot_name, slot_type = 'logical', active, trunc(CASE WHEN pg_is_in_recovery() "
        "THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - restart_lsn), "
        "row_to_json(s) ->> 'wal_status', database, plugin, (row_to_json(s) ->> 'failover')::bool, "
        "trunc(confirmed_flush_lsn - restart_lsn) FROM pg_replication_slots s WHERE NOT temporary",
        9, [](const auto& row) {
            return Slot{.name = text_of(row[0]),
                        .is_logical = is_true(row[1]),
                        .is_active = is_true(row[2]),
                        .retained_bytes = size_of(row[3]),
                        .wal_status = text_of(row[4]),
                        .database = text_of(row[5]),
                        .plugin = text_of(row[6]),
                        .has_failover = is_true(row[7]),
                        .confirmed_bytes = size_of(row[8])};
        });
}

std::optional<Archiver> read_archiver(RowReader& reader) {
    const Rows found = reader.rows(
        "SELECT last_failed_wal, last_failed_time, last_failed_time > "
        "coalesce(last_archived_time, '-infinity') FROM pg_stat_archiver "
        "WHERE current_setting('archive_mode') <> 'off'",
        3);
    if (found.empty()) {
        return std::nullopt;
    }
    Archiver archiver{.failed_file = text_of(found[0][0]),
                      .failed_at = text_of(found[0][1]),
                      .is_failing = is_true(found[0][2])};
    // A refused call would be logged. The function exists since PostgreSQL 12.
    if (reader
            .rows("SELECT 1 FROM pg_proc WHERE proname = 'pg_ls_archive_statusdir' AND "
                  "has_function_privilege(oid, 'EXECUTE')",
                  1)
            .empty()) {
        return archiver;
    }
    for (const auto& row : reader.rows(
             "SELECT count(*), trunc(extract(epoch FROM now() - greatest(min(modification), "
             "(SELECT last_archived_time FROM pg_stat_archiver)))) FROM "
             "pg_ls_archive_statusdir() WHERE name LIKE '%.ready'",
             2)) {
        archiver.waiting_files = integer_of(row[0]);
        archiver.longest_wait = std::chrono::seconds(integer_of(row[1]));
    }
    return archiver;
}

/// The server knows only when a statement began. A long one, or a procedure with many commits, may
/// wait just briefly. So the same transaction must still be waiting a moment later.
CommitWait read_commit_wait(RowReader& reader) {
    constexpr std::chrono::milliseconds k_pause{300};
    const std::string query =
        "SELECT count(*) OVER (), trunc(extract(epoch FROM now() - query_start)), backend_xid "
        "FROM pg_stat_activity WHERE wait_event = 'SyncRep' ORDER BY query_start LIMIT 1";
    const Rows first = reader.rows(query, 3);
    if (first.empty()) {
        return {};
    }
    const CommitWait wait{integer_of(first[0][0]), std::chrono::seconds(integer_of(first[0][1]))};
    if (!wait.is_blocked()) {
        return wait;
    }
    std::this_thread::sleep_for(k_pause);
    const Rows second = reader.rows(query, 3);
    const bool still_waits = !second.empty() && second[0][2] == first[0][2];
    return still_waits ? wait : CommitWait();
}

/// `reserved_connections` exists since PostgreSQL 16.
ConnectionUse read_connections(RowReader& reader) {
    ConnectionUse use;
    for (const auto& row :
         reader.rows("SELECT usename, application_name, coalesce(client_addr::text, 'local'), "
                     "count(*), sum(count(*)) OVER (), current_setting('max_connections')::int - "
                     "current_setting('superuser_reserved_connections')::int - "
                     "coalesce(current_setting('reserved_connections', true), '0')::int FROM "
                     "pg_stat_activity WHERE backend_type = 'client backend' AND pid <> "
                     "pg_backend_pid() GROUP BY 1, 2, 3 ORDER BY 4 DESC LIMIT 1",
                     6)) {
        use.largest_group = {text_of(row[0]), text_of(row[1]), text_of(row[2]), integer_of(row[3])};
        use.used = integer_of(row[4]);
        use.limit = integer_of(row[5]);
    }
    return use;
}

}  // namespace patroni::postgres
