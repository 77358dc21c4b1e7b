#include "pool/pool_connections.hpp"

#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/earlier.hpp"
#include "monitor/monitor_impl.hpp"
#include "routing/member_address.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <utility>

namespace patroni {
namespace {

using std::chrono::steady_clock;
using ClosedCounts = PoolStatistics::Closed;

/// A server can end a session just after any check, and `on_clear` finds stale connections without
/// one. So a busy pool checks a connection only this often, which saves 5 % of a short query.
/// pgxpool's interval is one second.
constexpr std::chrono::milliseconds k_check_interval{1};
constexpr std::chrono::seconds k_link_check_interval{1};
/// A call waits this long for its cancel request. A later one still works, except with a pooler.
constexpr std::chrono::milliseconds k_cancel_wait{500};
/// An interrupted connection needs two. The others are for a server that is slow to respond.
constexpr std::size_t k_cancel_requests_per_connection = 8;

/// nullopt for a limit of zero.
std::optional<steady_clock::time_point> end_of_limit(steady_clock::time_point start,
                                                     std::chrono::milliseconds limit) {
    if (limit.count() == 0) {
        return std::nullopt;
    }
    return start + std::min(limit, k_longest_timeout);
}

PoolCloseReason reason_of_cut(PoolEntry::Cut cut) {
    switch (cut) {
        case PoolEntry::Cut::stale:
            return &ClosedCounts::stale;
        case PoolEntry::Cut::cancelled:
        case PoolEntry::Cut::overdue:
            return &ClosedCounts::interrupted;
        case PoolEntry::Cut::none:
            break;
    }
    return nullptr;
}

}  // namespace

Selector primary_of_cluster(const Selector& selector) {
    if (selector.target == Selector::Target::primary) {
        return selector;
    }
    return {.scope = selector.scope,
            .group = selector.group,
            .pooler = selector.pooler,
            .backend_port = selector.backend_port};
}

PoolConnections::PoolConnections(Monitor::Impl& monitor, const PoolOptions& options,
                                 const PoolGuard& guard, const PoolSessions& sessions)
    : monitor_(monitor),
      options_(options),
      guard_(guard),
      sessions_(sessions),
      canceller_(k_cancel_requests_per_connection * options.max_connections),
      timer_([this] { return on_timer(); }) {}

PoolEntry* PoolConnections::take(const Selector& wanted) {
    while (const auto entry = reserve_idle(wanted)) {
        const PoolCloseReason reason = check(**entry);  // Other calls need not wait for that.
        if (reason == nullptr) {
            return &**entry;
        }
        Entries closing;
        const std::lock_guard lock(mutex_);
        discard(in_use_, *entry, reason, closing);
    }
    return nullptr;
}

std::optional<PoolConnections::Entries::iterator> PoolConnections::reserve_idle(
    const Selector& wanted) {
    Entries closing;
    const std::lock_guard lock(mutex_);
    for (auto next = idle_.begin(); next != idle_.end();) {
        const auto entry = next++;
        if (const PoolCloseReason reason = why_unusable(*entry)) {
            discard(idle_, entry, reason, closing);
        } else if (serves(*entry, wanted)) {
            in_use_.splice(in_use_.begin(), idle_, entry);
            return entry;
        }
    }
    return std::nullopt;
}

PoolEntry* PoolConnections::add(PoolCore::Slot slot, std::uint64_t generation) {
    Descriptor duplicate(::fcntl(slot.socket, F_DUPFD_CLOEXEC, 0));
    if (duplicate.number() < 0) {
        throw Failure(Error{.kind = ErrorKind::limit,
                            .code = std::error_code(errno, std::system_category()),
                            .message = "cannot duplicate the socket of a new connection. Check the "
                                       "limit of open files, and the driver's socket()",
                            .endpoint = slot.endpoint.text()});
    }
    Entries opened;
    PoolEntry& entry = opened.emplace_back();
    static_cast<PoolCore::Slot&>(entry) = std::move(slot);
    entry.duplicate = std::make_shared<Descriptor>(std::move(duplicate));
    entry.generation = generation;
    entry.opened_at = steady_now();
    // With the mutex, so that `on_clear` finds every connection that was current before it.
    const std::lock_guard lock(mutex_);
    if (is_closed_) {
        ++closed_.pool_closed;
        return nullptr;
    }
    if (!is_current(entry)) {
        ++closed_.stale;
        return nullptr;
    }
    in_use_.splice(in_use_.begin(), opened);
    timer_.wake_at(entry.opened_at + k_link_check_interval);
    return &entry;
}

void PoolConnections::release(PoolEntry& entry, PoolCloseReason reason) noexcept {
    // It ends last, so the next call finds this connection idle or closed.
    const PoolQueue::Turn turn = std::move(entry.turn);
    if (reason != nullptr) {
        end_statement(entry);
    }
    Entries closing;
    const std::lock_guard lock(mutex_);
    const auto place = std::ranges::find(in_use_, &entry, [](PoolEntry& one) { return &one; });
    if (has_time_limits()) {
        entry.idle_since = steady_now();
    }
    if (const PoolCloseReason cut = reason_of_cut(entry.cut)) {
        reason = cut;
    } else if (reason == nullptr) {
        reason = why_unusable(entry);
    }
    if (reason != nullptr) {
        return discard(in_use_, place, reason, closing);
    }
    idle_.splice(idle_.begin(), in_use_, place);
    if (const auto time = expiry(entry)) {
        timer_.wake_at(*time);
    }
}

void PoolConnections::interrupt(PoolEntry& entry, PoolEntry::Cut reason) noexcept {
    const std::lock_guard lock(mutex_);
    start_interruption(entry, reason);
}

/// The caller holds the mutex.
void PoolConnections::start_interruption(PoolEntry& entry, PoolEntry::Cut reason) noexcept {
    if (!entry.mark_as_cut(reason)) {
        return;
    }
    if (!canceller_.cancel(entry)) {
        return entry.shut_down(reason);
    }
    entry.end_of_cancel = steady_now() + k_cancel_wait;
    timer_.wake_at(*entry.end_of_cancel);
}

/// An interrupted connection gets a second request here, because the first one can arrive between
/// two statements. A call does not wait for a server that may have failed.
void PoolConnections::end_statement(PoolEntry& entry) noexcept {
    const PoolSessionState state = sessions_.known_state(entry);
    if (state == PoolSessionState::idle) {
        return;
    }
    std::unique_lock lock(mutex_);
    std::optional<Time> deadline = entry.end_of_cancel;
    lock.unlock();
    if (state == PoolSessionState::busy && entry.cut == PoolEntry::Cut::none) {
        deadline = steady_now() + k_cancel_wait;
    }
    canceller_.cancel(entry, deadline);
}

void PoolConnections::set_deadline(PoolEntry& entry, Time deadline) {
    const std::lock_guard lock(mutex_);
    entry.deadline = deadline;
    timer_.wake_at(deadline);
}

void PoolConnections::clear_deadline(PoolEntry& entry) noexcept {
    const std::lock_guard lock(mutex_);
    entry.deadline.reset();
}

bool PoolConnections::is_current(const PoolEntry& entry) const {
    return guard_.is_current(entry.endpoint, entry.generation);
}

void PoolConnections::on_clear(const PoolClear& clear) {
    const auto is_cleared = [&](const PoolEntry& entry) {
        return entry.endpoint == clear.endpoint && entry.generation <= clear.generation;
    };
    Entries closing;
    const std::lock_guard lock(mutex_);
    for (PoolEntry& entry : in_use_) {
        if (!is_cleared(entry)) {
            continue;
        }
        entry.is_cleared = true;
        if (clear.cut_in_use) {
            entry.shut_down(PoolEntry::Cut::stale);
        }
    }
    for (auto next = idle_.begin(); next != idle_.end();) {
        if (const auto entry = next++; is_cleared(*entry)) {
            discard(idle_, entry, &ClosedCounts::stale, closing);
        }
    }
}

void PoolConnections::close() {
    Entries closing;
    const std::lock_guard lock(mutex_);
    is_closed_ = true;
    closed_.pool_closed += idle_.size();
    closing.swap(idle_);
}

PoolStatistics PoolConnections::statistics() const {
    const std::lock_guard lock(mutex_);
    return {.in_use = in_use_.size(), .idle = idle_.size(), .closed = closed_};
}

/// The guard decides alone, unless the pool has reads with a position.
bool PoolConnections::serves(const PoolEntry& entry, const Selector& wanted) const {
    if (options_.selector.target == Selector::Target::primary) {
        return true;
    }
    return (&wanted == &options_.selector && !entry.is_primary_for_reads) || matches(entry, wanted);
}

/// The guard moves such connections within seconds, but a read could hang there in the meantime.
bool PoolConnections::has_failed_server(const PoolEntry& entry) const {
    const Selector& selector = options_.selector;
    if (selector.target == Selector::Target::primary) {
        return false;
    }
    const auto now = monitor_.topology(selector.scope, selector.group);
    const TopologyMember* member = now ? routing::member_at(*now, entry.endpoint) : nullptr;
    return member != nullptr && member->unreachable && !member->writable &&
           !routing::matching_members(*now, selector).empty();
}

bool PoolConnections::matches(const PoolEntry& entry, const Selector& selector) const {
    const auto now = monitor_.topology(selector.scope, selector.group);
    const auto is_its_server = [&](const TopologyMember* member) {
        return routing::is_same_server(member->postgres, entry.endpoint);
    };
    return now && std::ranges::any_of(routing::matching_members(*now, selector), is_its_server);
}

/// Asks the guard and the socket about an idle connection. A driver with `state` reports each
/// connection that has failed in use, so its socket need not be checked before every use.
PoolCloseReason PoolConnections::check(PoolEntry& entry) const {
    if (sessions_.knows_state()) {
        const Time now = steady_now();
        if (now - entry.checked_at < k_check_interval) {
            return nullptr;
        }
        entry.checked_at = now;
    }
    if (!is_current(entry) || has_failed_server(entry)) {
        return &ClosedCounts::stale;
    }
    if (!entry.has_received()) {
        return nullptr;
    }
    monitor_.report_dropped(options_.selector, entry.endpoint);
    return &ClosedCounts::broken;
}

PoolCloseReason PoolConnections::why_unusable(const PoolEntry& entry) const {
    if (is_closed_) {
        return &ClosedCounts::pool_closed;
    }
    if (entry.is_cleared) {
        return &ClosedCounts::stale;
    }
    return has_time_limits() ? why_expired(entry, steady_now()) : nullptr;
}

bool PoolConnections::has_time_limits() const noexcept {
    return options_.max_age.count() != 0 || options_.max_idle_time.count() != 0;
}

PoolCloseReason PoolConnections::why_expired(const PoolEntry& entry, Time now) const {
    const auto time = expiry(entry);
    if (!time || now < *time) {
        return nullptr;
    }
    const bool is_too_old = time == end_of_limit(entry.opened_at, options_.max_age);
    return is_too_old ? &ClosedCounts::max_age : &ClosedCounts::max_idle_time;
}

std::optional<PoolConnections::Time> PoolConnections::expiry(const PoolEntry& entry) const {
    return earlier(end_of_limit(entry.opened_at, options_.max_age),
                   end_of_limit(entry.idle_since, options_.max_idle_time));
}

/// The caller destroys `closing` after it has released the mutex.
void PoolConnections::discard(Entries& from, Entries::iterator entry, PoolCloseReason reason,
                              Entries& closing) {
    ++(closed_.*reason);
    closing.splice(closing.end(), from, entry);
}

std::optional<PoolConnections::Time> PoolConnections::on_timer() {
    Entries closing;
    const std::lock_guard lock(mutex_);
    const Time now = steady_now();
    std::optional<Time> due;
    if (!in_use_.empty() || !idle_.empty()) {
        due = now + k_link_check_interval;
    }
    for (PoolEntry& entry : in_use_) {
        entry.check_link();
        if (entry.deadline && *entry.deadline <= now) {
            start_interruption(entry, PoolEntry::Cut::overdue);
        } else {
            due = earlier(due, entry.deadline);
        }
        if (entry.end_of_cancel && *entry.end_of_cancel <= now) {
            entry.shut_down(entry.cut);
        } else {
            due = earlier(due, entry.end_of_cancel);
        }
    }
    for (auto next = idle_.begin(); next != idle_.end();) {
        const auto entry = next++;
        entry->check_link();
        if (const PoolCloseReason reason = why_expired(*entry, now)) {
            discard(idle_, entry, reason, closing);
        } else {
            due = earlier(due, expiry(*entry));
        }
    }
    return due;
}

}  // namespace patroni
