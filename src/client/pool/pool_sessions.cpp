#include "pool/pool_sessions.hpp"

#include "pool/pool_sqlstate.hpp"

#include <utility>

namespace patroni {
namespace {

PoolCloseReason reason_of_state(PoolSessionState state) {
    switch (state) {
        case PoolSessionState::idle:
            return nullptr;
        case PoolSessionState::busy:
            return &PoolStatistics::Closed::unclean;
        case PoolSessionState::closed:
            break;
    }
    return &PoolStatistics::Closed::broken;
}

}  // namespace

PoolCloseReason close_reason_of(PoolSessions::Verdict verdict) noexcept {
    switch (verdict) {
        case PoolSessions::Verdict::statement:
            return nullptr;
        case PoolSessions::Verdict::suspect:
            return &PoolStatistics::Closed::unclean;
        case PoolSessions::Verdict::demoted:
            return &PoolStatistics::Closed::stale;
        case PoolSessions::Verdict::lost:
            break;
    }
    return &PoolStatistics::Closed::broken;
}

PoolSessions::PoolSessions(PoolCore::ReadSqlstate sqlstate, PoolCore::SessionFunctions functions,
                           PoolGuard& guard, bool is_for_writes)
    : sqlstate_(std::move(sqlstate)),
      functions_(std::move(functions)),
      guard_(guard),
      is_for_writes_(is_for_writes) {}

std::optional<std::string> PoolSessions::sqlstate(const std::exception& exception) const {
    return sqlstate_(exception);
}

std::string PoolSessions::query_value(const PoolEntry& entry, const char* statement) const {
    return functions_.query_value(entry, statement);
}

PoolSessions::Verdict PoolSessions::judge(const PoolEntry& entry, std::string_view sqlstate) const {
    // The last message of a server can arrive before the end of its connection.
    if (is_closed(entry) ||
        (may_end_session(sqlstate) && find_state(entry) == PoolSessionState::closed)) {
        report(entry, sqlstate);
        return Verdict::lost;
    }
    if (sqlstate == k_read_only_transaction && is_for_writes_) {
        return judge_read_only(entry);
    }
    return Verdict::statement;
}

bool PoolSessions::may_commit(const PoolEntry& entry) const {
    return guard_.may_commit(entry.endpoint, entry.generation);
}

void PoolSessions::note_error(PoolEntry& entry, std::string_view sqlstate) const {
    if (is_closed(entry)) {
        report(entry, sqlstate);
    } else if (may_end_session(sqlstate) ||
               (sqlstate == k_read_only_transaction && is_for_writes_)) {
        entry.reported = sqlstate;
    }
}

PoolSessionState PoolSessions::known_state(const PoolEntry& entry) const noexcept {
    try {
        return functions_.state ? functions_.state(entry) : PoolSessionState::idle;
    } catch (...) {
        return PoolSessionState::closed;
    }
}

PoolCloseReason PoolSessions::check_after_transaction(const PoolEntry& entry) const noexcept {
    return reason_of_state(known_state(entry));
}

PoolCloseReason PoolSessions::check_after_lease(const PoolEntry& entry) const noexcept {
    try {
        if (!functions_.state && !guard_.is_current(entry.endpoint, entry.generation)) {
            return &PoolStatistics::Closed::stale;  // A rollback could wait for a failed server.
        }
        if (!entry.reported) {
            return reason_of_state(find_state(entry));
        }
        if (const PoolCloseReason reason = close_reason_of(judge(entry, *entry.reported))) {
            return reason;
        }
        return &PoolStatistics::Closed::broken;  // The caller does not trust it.
    } catch (...) {
        return &PoolStatistics::Closed::broken;
    }
}

/// Sends nothing. A client library can give up a connection whose socket is intact.
bool PoolSessions::is_closed(const PoolEntry& entry) const {
    if (entry.cut != PoolEntry::Cut::none || entry.has_hung_up()) {
        return true;
    }
    if (functions_.state) {
        return functions_.state(entry) == PoolSessionState::closed;
    }
    return functions_.socket && functions_.socket(entry) < 0;
}

/// PostgreSQL ignores a BEGIN within a transaction, so the rollback ends that transaction too. In
/// a failed transaction, BEGIN fails.
PoolSessionState PoolSessions::find_state(const PoolEntry& entry) const {
    if (functions_.state) {
        return functions_.state(entry);
    }
    auto state = PoolSessionState::idle;
    try {
        if (functions_.begin_and_roll_back && !is_closed(entry)) {
            functions_.begin_and_roll_back(entry);
        }
    } catch (const std::exception&) {
        state = PoolSessionState::busy;
    }
    return is_closed(entry) ? PoolSessionState::closed : state;
}

/// A write fails in the same way on a replica and in a read-only transaction.
PoolSessions::Verdict PoolSessions::judge_read_only(const PoolEntry& entry) const {
    if (!guard_.is_current(entry.endpoint, entry.generation)) {
        return Verdict::demoted;
    }
    if (!can_query()) {
        // Without a generation, the Monitor only queries the member, and no connection is closed.
        guard_.report_error(entry.endpoint, 0, k_read_only_transaction);
        return Verdict::suspect;
    }
    try {
        if (query_value(entry, "SELECT pg_catalog.pg_is_in_recovery()") != "t") {
            return Verdict::statement;
        }
    } catch (const std::exception&) {
        return Verdict::suspect;
    }
    report(entry, k_read_only_transaction);
    return Verdict::demoted;
}

/// A connection that the pool has cut says nothing about the server.
void PoolSessions::report(const PoolEntry& entry, std::string_view sqlstate) const {
    if (entry.cut == PoolEntry::Cut::none) {
        guard_.report_error(entry.endpoint, entry.generation, sqlstate);
    }
}

}  // namespace patroni
