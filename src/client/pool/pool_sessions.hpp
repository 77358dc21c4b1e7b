#pragma once

#include "pool/pool_entry.hpp"

#include <patroni/detail/pool_core.hpp>
#include <patroni/pool_guard.hpp>

#include <exception>
#include <optional>
#include <string>
#include <string_view>

namespace patroni {

/// Finds out what has become of a connection in use, from the driver or else from its socket. It
/// reports to the guard only what concerns the server.
class PoolSessions {
public:
    /// What an error of a statement means.
    enum class Verdict {
        statement,  ///< Only the statement has failed.
        suspect,    ///< The statement has failed, and the session should not be used again.
        lost,       ///< The connection is closed.
        demoted,    ///< The server is no longer the primary.
    };

    PoolSessions(PoolCore::ReadSqlstate sqlstate, PoolCore::SessionFunctions functions,
                 PoolGuard& guard, bool is_for_writes);

    std::optional<std::string> sqlstate(const std::exception& exception) const;
    bool is_for_writes() const noexcept { return is_for_writes_; }
    bool knows_state() const noexcept { return functions_.state != nullptr; }
    bool can_query() const noexcept { return functions_.query_value != nullptr; }
    /// Throws the exceptions of the driver.
    std::string query_value(const PoolEntry& entry, const char* statement) const;
    bool has_on_connect() const noexcept { return functions_.on_connect != nullptr; }
    /// Throws the exceptions of the driver and of the user's function.
    void on_connect(const PoolEntry& entry) const { functions_.on_connect(entry); }

    /// Judges an error after its transaction has ended. It may send statements.
    Verdict judge(const PoolEntry& entry, std::string_view sqlstate) const;
    /// See `PoolGuard::may_commit`.
    bool may_commit(const PoolEntry& entry) const;
    /// For `Lease::report_error`. It sends nothing, because the caller still uses the connection.
    void note_error(PoolEntry& entry, std::string_view sqlstate) const;

    /// It sends nothing. The result is `idle` if the driver has no `state`.
    PoolSessionState known_state(const PoolEntry& entry) const noexcept;
    /// For a connection whose transaction the pool has ended. It sends nothing.
    PoolCloseReason check_after_transaction(const PoolEntry& entry) const noexcept;
    /// For a connection that can be in any state. It may send statements.
    PoolCloseReason check_after_lease(const PoolEntry& entry) const noexcept;

private:
    bool is_closed(const PoolEntry& entry) const;
    PoolSessionState find_state(const PoolEntry& entry) const;
    Verdict judge_read_only(const PoolEntry& entry) const;
    void report(const PoolEntry& entry, std::string_view sqlstate) const;

    const PoolCore::ReadSqlstate sqlstate_;
    const PoolCore::SessionFunctions functions_;
    PoolGuard& guard_;
    const bool is_for_writes_;
};

PoolCloseReason close_reason_of(PoolSessions::Verdict verdict) noexcept;

}  // namespace patroni
