#include "pool/pool_identity.hpp"

#include "base/clock.hpp"
#include "base/text.hpp"
#include "monitor/blocked_call.hpp"
#include "monitor/monitor_impl.hpp"
#include "pool/pool_call.hpp"

#include <algorithm>

namespace patroni {
namespace {

/// A connection that is too late for its call still serves the next one.
constexpr std::chrono::seconds k_min_time_for_identifier{2};

/// PgBouncer passes the parameters of a login to the server only with the first query.
bool is_late_rejection_of_login(std::string_view message) {
    const std::string_view line = message.substr(0, message.find('\n'));
    const std::size_t colon = line.find(':');  // After the severity.
    const auto sqlstate = colon == std::string_view::npos
                              ? std::nullopt
                              : detail::sqlstate_of_pooler_login(trim(line.substr(colon + 1)));
    return sqlstate == "22023";  // invalid_parameter_value
}

}  // namespace

Result<void> PoolIdentity::check(PoolEntry& entry, Time deadline,
                                 const std::stop_token& stop) const {
    const auto verdict = std::make_shared<BlockedCall<void>>();
    const std::stop_callback on_stop(stop, [&] {
        entry.shut_down(PoolEntry::Cut::cancelled);
        verdict->end(Error{.kind = ErrorKind::cancelled, .message = "the pool has ended"});
    });
    connections_.set_deadline(entry, std::max(deadline, steady_now() + k_min_time_for_identifier));
    auto identifier = read_identifier(entry);
    connections_.clear_deadline(entry);
    if (!identifier) {
        return std::move(identifier).error();
    }
    // PostgreSQL shows the unsigned number as a bigint.
    entry.system_identifier =
        static_cast<std::uint64_t>(parse_integer<std::int64_t>(*identifier).value_or(0));
    monitor_.start_identity_check(
        {pool_, entry.endpoint, *std::move(identifier)},
        [verdict](Result<void> result) { verdict->end(std::move(result)); });
    return verdict->wait();
}

/// Returns an empty text if the driver cannot query, or the server refuses, as PostgreSQL 9.5 does.
Result<std::string> PoolIdentity::read_identifier(const PoolEntry& entry) const {
    if (!sessions_.can_query()) {
        return std::string();
    }
    try {
        return sessions_.query_value(
            entry, "SELECT system_identifier FROM pg_catalog.pg_control_system()");
    } catch (const std::exception& exception) {
        if (is_late_rejection_of_login(exception.what())) {
            throw;
        }
        const std::string sqlstate = sessions_.sqlstate(exception).value_or("");
        if (sessions_.judge(entry, sqlstate) == PoolSessions::Verdict::statement) {
            return std::string();
        }
        return pool_driver_error(ErrorKind::timeout,
                                 "a new connection got no response to its first query. Check the "
                                 "load and the log of this server",
                                 entry.endpoint, exception);
    }
}

}  // namespace patroni
