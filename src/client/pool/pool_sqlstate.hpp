#pragma once

#include <initializer_list>
#include <string_view>

namespace patroni {

constexpr std::string_view k_read_only_transaction = "25006";

/// serialization_failure and deadlock_detected. Another attempt may succeed.
constexpr bool is_conflict(std::string_view sqlstate) {
    return sqlstate == "40001" || sqlstate == "40P01";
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

/// True if this error of a COMMIT proves that nothing was committed (conformance/sqlstates.txt).
/// The others can come from a foreign server that has committed, or be a PANIC while the commit
/// record is written, which recovery may still replay.
constexpr bool rejects_commit(std::string_view sqlstate) {
    for (const std::string_view unknown :
         {"08", "53", "57", "58", "HV", "XX", "25P03", "25P04", "40003"}) {
        if (sqlstate.starts_with(unknown)) {
            return false;
        }
    }
    return !sqlstate.empty();
}

}  // namespace patroni
