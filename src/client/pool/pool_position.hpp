#pragma once

// The statements and the rules for a CommitPosition, without I/O. Every user may run these
// statements. Each returns one value.

#include <patroni/types/commit_position.hpp>
#include <patroni/types/history.hpp>

#include <cstdint>
#include <optional>
#include <string_view>

namespace patroni {

/// The last statement of a transaction. See `position_before_commit`.
constexpr const char* k_query_before_commit =
    "SELECT pg_catalog.concat(pg_catalog.pg_walfile_name(lsn), ' ', "
    "CASE WHEN pg_catalog.txid_current_if_assigned() IS NOT NULL THEN lsn END) "
    "FROM pg_catalog.pg_current_wal_insert_lsn() AS lsn";
/// The insert position, because a commit is not written yet if `synchronous_commit` is off.
constexpr const char* k_query_after_commit = "SELECT pg_catalog.pg_current_wal_insert_lsn()";
/// Instead of that, if the transaction wrote nothing. It has then flushed nothing either, and WAL
/// that is not flushed is not sent. The result still includes the earlier commits.
constexpr const char* k_query_after_empty_commit =
    "SELECT CASE pg_catalog.current_setting('synchronous_commit') "
    "WHEN 'off' THEN pg_catalog.pg_current_wal_insert_lsn() "
    "ELSE pg_catalog.pg_current_wal_flush_lsn() END";
/// The name of a WAL file. NULL on a replica.
constexpr const char* k_query_primary_timeline =
    "SELECT CASE WHEN NOT pg_catalog.pg_is_in_recovery() "
    "THEN pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_insert_lsn()) END";
/// NULL on a primary.
constexpr const char* k_query_replayed =
    "SELECT CASE WHEN pg_catalog.pg_is_in_recovery() THEN pg_catalog.pg_last_wal_replay_lsn() END";

std::optional<std::int64_t> timeline_of_wal_file(std::string_view name);
/// The result has no `upper`.
std::optional<CommitPosition> position_before_commit(std::string_view response);
std::optional<Lsn> upper_bound_of_commit(std::string_view response);

enum class CommitFate {
    kept,
    discarded,
    uncertain,  ///< No later history can decide it.
};

/// True if `history` leads to this timeline. Patroni writes it some time after a promotion.
bool is_history_of(const History& history, std::int64_t timeline);
/// `history` is that of a later timeline than the position's.
CommitFate fate_of_commit(const CommitPosition& position, const History& history);

}  // namespace patroni
