#pragma once

#include <string_view>

namespace patroni {

constexpr std::string_view k_read_only_transaction = "25006";

/// statement_completion_unknown and transaction_resolution_unknown, even if the session continues.
constexpr bool is_in_doubt(std::string_view sqlstate) {
    return sqlstate == "40003" || sqlstate == "08007";
}

/// PostgreSQL ends a session with these SQLSTATEs. But statements fail with them too, for example
/// for an unreachable foreign server. 08 are connection exceptions, and 57P shutdowns. 25P03 and
/// 25P04 are timeouts of a transaction.
constexpr bool may_end_session(std::string_view sqlstate) {
    return sqlstate.empty() || sqlstate.starts_with("08") || sqlstate.starts_with("57P") ||
           sqlstate == "25P03" || sqlstate == "25P04";
}

/// A login has failed for lack of resources, usually with 53300 (too_many_connections).
constexpr bool is_server_full(std::string_view sqlstate) {
    return sqlstate.starts_with("53");
}

/// A full disk (53), an I/O error (58) or an internal error (XX) can be a PANIC while the commit
/// record is written, which recovery may still replay.
constexpr bool always_rejects_commit(std::string_view sqlstate) {
    return !may_end_session(sqlstate) && !sqlstate.starts_with("53") &&
           !sqlstate.starts_with("58") && !sqlstate.starts_with("XX");
}

}  // namespace patroni
