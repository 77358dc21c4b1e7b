#include "pool/pool_opener.hpp"

#include "base/clock.hpp"
#include "base/start_thread.hpp"
#include "monitor/blocked_call.hpp"
#include "monitor/monitor_impl.hpp"
#include "pool/pool_guard_access.hpp"
#include "pool/pool_sqlstate.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

/// Generous, because a server without a response is withdrawn from all callers.
constexpr std::chrono::milliseconds k_port_timeout_after_failure{1000};
/// A connection that is too late for its call still serves the next one.
constexpr std::chrono::seconds k_min_time_for_on_connect{2};
/// For `PoolGuard::report_error`.
constexpr std::string_view k_server_not_responding = "08001";

/// Each thread of a PoolOpener calls the driver's `connect` once, and then ends.
thread_local monitor::NoticeRoute* route_of_new_connection = nullptr;

}  // namespace

void* detail::notice_key_of_new_connection() noexcept {
    return route_of_new_connection;
}

void detail::log_notice(const void* key, std::string_view severity, std::string_view sqlstate,
                        std::string_view message, std::string_view routine) noexcept {
    try {
        // That warning has no SQLSTATE of its own, and its text can be translated.
        const bool ends_wait = routine == "SyncRepWaitForLSN" && severity == "WARNING";
        monitor::NoticeRoute::deliver(
            key, {std::string(severity), std::string(sqlstate), std::string(message), ends_wait});
    } catch (const std::exception&) {
        return;  // Without memory, the notice is lost. No exception may pass through libpq.
    }
}

PoolOpener::PoolOpener(Monitor::Impl& monitor, PoolCore::Connect connect,
                       const PoolSessions& sessions, PoolConnections& connections, PoolGuard& guard,
                       PoolIdentity identity)
    : monitor_(monitor),
      connect_(std::move(connect)),
      sessions_(sessions),
      connections_(connections),
      guard_(guard),
      identity_(std::move(identity)) {}

PoolOpener::~PoolOpener() {
    destroyed_.request_stop();
    std::list<Opening> all;
    {
        const std::lock_guard lock(mutex_);
        all.swap(openings_);
    }
    for (Opening& opening : all) {
        opening.thread.join();
    }
}

PoolEntry* PoolOpener::open(PoolCall& call, const Selector& selector, const Selection& selection,
                            PoolQueue::Turn& turn) {
    using State = Opening::State;
    const HostPort& endpoint = selection.postgres;
    const std::stop_token cancellation = call.cancellation();
    std::unique_lock lock(mutex_);
    // With the mutex, so that `on_clear` finds every attempt that was current before it.
    const std::uint64_t generation = PoolGuardAccess::generation(guard_, endpoint, selector);
    if (generation == 0) {
        return nullptr;
    }
    Opening& opening = start(selection, generation, call.wait_deadline());
    const auto has_changed = [&] { return opening.state != State::awaited; };
    if (const auto deadline = call.deadline()) {
        changed_.wait_until(lock, cancellation, *deadline, has_changed);
    } else {
        changed_.wait(lock, cancellation, has_changed);
    }
    if (opening.state == State::stale) {
        opening.state = State::abandoned;
        return nullptr;
    }
    if (opening.state == State::awaited) {
        opening.state = State::abandoned;
        opening.turn = std::move(turn);
        call.throw_if_cancelled();
        throw Failure(Error{.kind = ErrorKind::timeout,
                            .message = "the new connection was not open in time. Check the load "
                                       "of this server, or raise the timeout",
                            .endpoint = selection.address.text()});
    }
    Outcome outcome = std::move(opening.outcome);
    opening.state = State::ended;
    lock.unlock();
    join_ended();
    if (outcome.is_full && selector.target != Selector::Target::primary &&
        std::ranges::count(call.full_servers, endpoint) == 0) {
        call.full_servers.push_back(endpoint);
    } else if (outcome.exception) {
        call.throw_if_cancelled();
        std::rethrow_exception(outcome.exception);
    }
    if (outcome.error) {
        call.last_error = std::move(outcome.error);
    }
    return outcome.entry;
}

void PoolOpener::on_clear(const PoolClear& clear) {
    const std::lock_guard lock(mutex_);
    for (Opening& opening : openings_) {
        if (opening.state == Opening::State::awaited && opening.endpoint == clear.endpoint &&
            opening.generation <= clear.generation) {
            opening.state = Opening::State::stale;
        }
    }
    changed_.notify_all();
}

/// The caller holds the mutex.
PoolOpener::Opening& PoolOpener::start(const Selection& selection, std::uint64_t generation,
                                       PoolCall::Time deadline) {
    std::list<Opening> started(1);
    Opening& opening = started.front();
    opening.endpoint = selection.postgres;
    opening.address = selection.address;
    opening.generation = generation;
    opening.deadline = deadline;
    opening.thread = start_thread([this, &opening] { run(opening); });
    openings_.splice(openings_.end(), started);
    return opening;
}

void PoolOpener::run(Opening& opening) {
    Outcome outcome;
    try {
        outcome = connect(opening);
        if (PoolEntry* entry = std::exchange(outcome.entry, nullptr)) {
            outcome = identify(*entry, opening.deadline);
        }
        if (outcome.entry != nullptr && sessions_.has_on_connect()) {
            outcome = prepare(*std::exchange(outcome.entry, nullptr), opening.deadline);
        }
    } catch (...) {
        outcome.exception = std::current_exception();
    }
    std::unique_lock lock(mutex_);
    if (opening.state != Opening::State::abandoned) {
        opening.outcome = std::move(outcome);
        opening.state = Opening::State::delivered;
        changed_.notify_all();
        return;
    }
    lock.unlock();
    if (outcome.entry != nullptr) {
        connections_.release(*outcome.entry);
    }
    opening.turn.reset();
    join_ended();  // If no call ever gets its connection, nothing else joins these threads.
    lock.lock();
    opening.state = Opening::State::ended;
}

PoolOpener::Outcome PoolOpener::connect(const Opening& opening) {
    const HostPort& endpoint = opening.endpoint;
    const auto has_skipped_standby = std::make_shared<std::atomic<bool>>();
    auto notices = std::make_unique<monitor::NoticeRoute>(
        [&monitor = monitor_, endpoint, has_skipped_standby](monitor::Notice notice) {
            if (notice.ends_wait_for_standby) {
                *has_skipped_standby = true;
            }
            monitor.log_notice(endpoint, std::move(notice));
        });
    route_of_new_connection = notices.get();
    PoolCore::Slot slot;
    try {
        slot = connect_(opening.address);
    } catch (const std::exception& exception) {
        const auto sqlstate = sessions_.sqlstate(exception);
        if (sqlstate && is_server_full(*sqlstate)) {
            guard_.report_error(endpoint, 0, *sqlstate);
            return {.error = pool_driver_error(ErrorKind::timeout,
                                               "the server has no room for another connection",
                                               opening.address, exception),
                    .exception = std::current_exception(),
                    .is_full = true};
        }
        if (!sqlstate || !may_end_session(*sqlstate)) {
            throw;
        }
        if (guard_.is_current(endpoint, opening.generation)) {
            report_failure(endpoint, *sqlstate);
        }
        return {.error =
                    pool_driver_error(ErrorKind::timeout, "no connection could be opened in time",
                                      opening.address, exception)};
    }
    slot.endpoint = endpoint;
    PoolEntry* entry = connections_.add(std::move(slot), opening.generation);
    if (entry != nullptr) {
        entry->notices = std::move(notices);
        entry->has_skipped_standby = has_skipped_standby;
    }
    return {.entry = entry};
}

PoolOpener::Outcome PoolOpener::identify(PoolEntry& entry, PoolCall::Time deadline) {
    Outcome failed;
    try {
        auto checked = identity_.check(entry, deadline, destroyed_.get_token());
        if (!checked) {
            failed.error = std::move(checked).error();
            failed.error->kind = ErrorKind::timeout;  // The call fails with it only at its end.
        } else if (entry.cut == PoolEntry::Cut::none && connections_.is_current(entry)) {
            monitor_.report_session_opened(entry.endpoint);
            return {.entry = &entry};
        }
    } catch (...) {
        failed.exception = std::current_exception();
    }
    connections_.release(entry, &PoolStatistics::Closed::stale);
    return failed;
}

/// It follows `identify`, so the user's function never runs on a server of another cluster.
PoolOpener::Outcome PoolOpener::prepare(PoolEntry& entry, PoolCall::Time deadline) {
    Outcome outcome;
    PoolCloseReason reason = &PoolStatistics::Closed::unclean;
    try {
        const std::stop_callback on_end(destroyed_.get_token(),
                                        [&] { entry.shut_down(PoolEntry::Cut::cancelled); });
        connections_.set_deadline(entry,
                                  std::max(deadline, steady_now() + k_min_time_for_on_connect));
        reason = run_on_connect(entry, outcome);
    } catch (...) {
        outcome.exception = std::current_exception();
    }
    connections_.clear_deadline(entry);
    if (entry.cut == PoolEntry::Cut::overdue) {
        outcome = {.error = Error{.kind = ErrorKind::timeout,
                                  .message = "on_connect did not end in time. Check its "
                                             "statements, or raise the timeout",
                                  .endpoint = entry.endpoint.text()}};
    }
    if (reason == nullptr && entry.cut == PoolEntry::Cut::none) {
        return {.entry = &entry};
    }
    connections_.release(entry, reason);
    return outcome;
}

/// Throws the exception of the user's function, unless its server has failed or was demoted.
PoolCloseReason PoolOpener::run_on_connect(PoolEntry& entry, Outcome& outcome) {
    using Judged = PoolSessions::Verdict;
    try {
        sessions_.on_connect(entry);
    } catch (const std::exception& exception) {
        const auto sqlstate = sessions_.sqlstate(exception);
        const Judged verdict = sqlstate ? sessions_.judge(entry, *sqlstate) : Judged::statement;
        if (verdict != Judged::lost && verdict != Judged::demoted) {
            throw;
        }
        outcome.error = pool_driver_error(ErrorKind::timeout,
                                          "a new connection has failed during on_connect. Check "
                                          "the log of this server",
                                          entry.endpoint, exception);
        return close_reason_of(verdict);
    }
    return connections_.is_current(entry) ? sessions_.check_after_transaction(entry)
                                          : &PoolStatistics::Closed::stale;
}

/// A report withdraws the server from all users of the Monitor. But a rejected login or a wrong
/// certificate can look like a failed server, so the port decides.
void PoolOpener::report_failure(const HostPort& endpoint, std::string_view sqlstate) {
    if (sqlstate.starts_with("57P")) {  // The server is starting or stopping.
        return guard_.report_error(endpoint, 0, sqlstate);
    }
    const PortResponse response = probe(endpoint);
    if (response == PortResponse::unanswered || response == PortResponse::host_silent) {
        guard_.report_error(endpoint, 0, k_server_not_responding);
    } else if (response == PortResponse::refused) {
        guard_.report_error(endpoint, 0, "");
    }
}

/// Waits for the Monitor's loop, as the check of each new connection does.
PortResponse PoolOpener::probe(const HostPort& endpoint) const {
    const auto response = std::make_shared<BlockedCall<PortResponse>>();
    const std::stop_callback on_end(destroyed_.get_token(),
                                    [&] { response->end(PortResponse::unknown); });
    monitor_.post([endpoint, response](ClusterWatcher& watcher) {
        watcher.dispatcher().probe_postgres(
            endpoint, k_port_timeout_after_failure, [response](const Result<PortResponse>& result) {
                response->end(result ? *result : PortResponse::unknown);
            });
    });
    return *response->wait();
}

void PoolOpener::join_ended() {
    std::list<Opening> ended;
    {
        const std::lock_guard lock(mutex_);
        for (auto next = openings_.begin(); next != openings_.end();) {
            if (const auto opening = next++; opening->state == Opening::State::ended) {
                ended.splice(ended.end(), openings_, opening);
            }
        }
    }
    for (Opening& opening : ended) {
        opening.thread.join();
    }
}

}  // namespace patroni
