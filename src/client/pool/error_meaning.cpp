#include "pool/error_meaning.hpp"

#include "pool/pool_sqlstate.hpp"

namespace patroni {

/// A write in a read-only transaction also fails with 25006. So that error closes no session in
/// use: a read-only session cannot lose writes.
ErrorMeaning meaning_of(std::uint64_t generation, std::string_view sqlstate, bool is_for_writes) {
    if (sqlstate == "25006") {
        return is_for_writes ? ErrorMeaning::lost : ErrorMeaning::nothing;
    }
    if (is_server_full(sqlstate)) {
        return generation == 0 && !is_for_writes ? ErrorMeaning::full : ErrorMeaning::nothing;
    }
    // idle_in_transaction_session_timeout, transaction_timeout, database_dropped,
    // idle_session_timeout
    if (sqlstate == "25P03" || sqlstate == "25P04" || sqlstate == "57P04" || sqlstate == "57P05") {
        return ErrorMeaning::session_ended;
    }
    // 57P01 admin_shutdown, 57P02 crash_shutdown, 57P03 cannot_connect_now; 08: connections.
    const bool is_connection = sqlstate.empty() || sqlstate.starts_with("08");
    const bool is_shutdown = sqlstate == "57P01" || sqlstate == "57P02" || sqlstate == "57P03";
    if (!is_connection && !is_shutdown) {
        return ErrorMeaning::nothing;
    }
    if (generation == 0) {
        return ErrorMeaning::cannot_connect;
    }
    return sqlstate == "57P01" ? ErrorMeaning::terminated : ErrorMeaning::lost;
}

}  // namespace patroni
