#include "pool/pool_transaction.hpp"

#include "pool/pool_position.hpp"
#include "pool/pool_sqlstate.hpp"

#include <stdexcept>

namespace patroni {
namespace {

/// Prevents a commit whose result would be unknown.
struct CutBeforeCommit : std::runtime_error {
    CutBeforeCommit() : std::runtime_error("the pool has closed the connection") {}
};

constexpr const char* k_unknown_commit =
    "the result of the commit is unknown. Look for its changes on the primary before you repeat "
    "the transaction";
constexpr const char* k_own_commit =
    "the function has ended its transaction, so its changes may be committed. Look for them on the "
    "primary, and leave COMMIT and ROLLBACK to the pool";

constexpr const char* k_nested_commit =
    "the transaction was rolled back, but its function has run another transaction, which may be "
    "committed. Look for its changes on the primary before you repeat the function";

/// The attempts of this thread that may have committed on a primary, in any pool.
thread_local std::uint64_t commits_of_thread = 0;

Error unknown_commit(const char* message, const PoolEntry& entry, const std::exception& cause) {
    Error error = pool_driver_error(ErrorKind::reset, message, entry.endpoint, cause);
    if (entry.cut == PoolEntry::Cut::cancelled) {
        error.kind = ErrorKind::cancelled;
    } else if (entry.cut == PoolEntry::Cut::overdue) {
        error.kind = ErrorKind::timeout;
    }
    error.delivery = Delivery::may_have_been_sent;
    return error;
}

}  // namespace

PoolTransaction::PoolTransaction(PoolSupply& supply, PoolCall& call, PoolEntry& entry)
    : supply_(supply),
      sessions_(supply.sessions()),
      call_(call),
      entry_(entry),
      use_(supply.connections(), entry, call, call.options().stop),
      earlier_commits_(commits_of_thread) {}

PoolTransaction::~PoolTransaction() {
    if (stage_ != Stage::working && sessions_.is_for_writes()) {
        ++commits_of_thread;
    }
}

bool PoolTransaction::run(const PoolCore::Attempt& attempt, bool is_last,
                          CommitPosition* position) {
    *entry_.has_skipped_standby = false;
    try {
        attempt(entry_, stage_);
    } catch (const std::exception& exception) {
        const HostPort endpoint = entry_.endpoint;  // `may_repeat` releases the entry.
        if (!may_repeat(exception, is_last)) {
            throw;
        }
        if (commits_of_thread != earlier_commits_) {
            Error error = pool_driver_error(ErrorKind::reset, k_nested_commit, endpoint, exception);
            error.delivery = Delivery::may_have_been_sent;
            throw Failure(std::move(error));
        }
        return false;
    }
    if (entry_.has_cancel_request || *entry_.has_skipped_standby) {
        // PostgreSQL confirms a commit that was cancelled while it waited for its standby.
        const std::runtime_error cause("COMMIT was confirmed after a cancel request");
        throw Failure(unknown_commit(k_unknown_commit, entry_, cause));
    }
    if (position != nullptr) {
        complete(*position);
    }
    use_.release(sessions_.check_after_transaction(entry_));
    return true;
}

void PoolTransaction::prepare_commit(const PoolSessions& sessions, PoolEntry& entry,
                                     CommitPosition* position) {
    if (position != nullptr) {
        const std::string response = sessions.query_value(entry, k_query_before_commit);
        const std::optional<CommitPosition> before = position_before_commit(response);
        if (!before) {
            throw Failure(Error{.kind = ErrorKind::decode,
                                .message = "the server has reported no WAL position, so the "
                                           "transaction was rolled back. Check the driver",
                                .endpoint = entry.endpoint.text()});
        }
        *position = *before;
        position->system_identifier = entry.system_identifier;
    }
    if (entry.cut == PoolEntry::Cut::none && !sessions.may_commit(entry)) {
        entry.shut_down(PoolEntry::Cut::stale);
    }
    if (entry.cut != PoolEntry::Cut::none) {
        throw CutBeforeCommit();
    }
}

/// Releases the connection. Returns false if the exception is for the caller, and throws Failure
/// if another one is.
bool PoolTransaction::may_repeat(const std::exception& exception, bool is_last) {
    using SessionVerdict = PoolSessions::Verdict;
    const bool is_cut = dynamic_cast<const CutBeforeCommit*>(&exception) != nullptr;
    const std::optional<std::string> sqlstate = is_cut ? "" : sessions_.sqlstate(exception);
    // An unknown exception of `commit` does not show that the server has rejected it.
    const bool is_rejected = sqlstate && rejects_commit(*sqlstate);
    std::optional<Error> unknown;
    if (stage_ == Stage::committed_by_work) {
        unknown = unknown_commit(k_own_commit, entry_, exception);
    } else if (stage_ == Stage::committing && !is_rejected) {
        unknown = unknown_commit(k_unknown_commit, entry_, exception);
    }
    SessionVerdict verdict = SessionVerdict::statement;
    if (is_cut) {
        verdict = SessionVerdict::lost;
    } else if (sqlstate) {
        verdict = sessions_.judge(entry_, *sqlstate);
    } else if (stage_ != Stage::working) {
        verdict = SessionVerdict::suspect;
    }
    const HostPort endpoint = entry_.endpoint;
    const PoolCloseReason reason = close_reason_of(verdict);
    use_.release(reason != nullptr ? reason : sessions_.check_after_transaction(entry_));

    if (unknown) {
        throw Failure(*std::move(unknown));
    }
    if (verdict == SessionVerdict::statement || verdict == SessionVerdict::suspect) {
        return !is_last && sqlstate && is_conflict(*sqlstate);
    }
    call_.throw_if_cancelled();
    if (call_.is_overdue()) {
        throw Failure(supply_.with_statistics(
            Error{.kind = ErrorKind::timeout,
                  .message = "the transaction did not end in time, and was not "
                             "committed. Check the server, or raise the timeout",
                  .endpoint = endpoint.text()}));
    }
    if (is_last && verdict == SessionVerdict::lost) {
        throw Failure(pool_driver_error(ErrorKind::reset,
                                        "the transaction was rolled back in each attempt. Check "
                                        "the log of PostgreSQL",
                                        endpoint, exception));
    }
    return !is_last;
}

/// The commit is confirmed, so no error may reach the caller.
void PoolTransaction::complete(CommitPosition& position) noexcept {
    try {
        const char* query = position.lower ? k_query_after_commit : k_query_after_empty_commit;
        position.upper = upper_bound_of_commit(sessions_.query_value(entry_, query));
    } catch (...) {
        position.upper.reset();
    }
}

}  // namespace patroni
