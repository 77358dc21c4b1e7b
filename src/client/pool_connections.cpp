#include "client/pool_connections.hpp"

#include "topology/selection.hpp"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <iterator>
#include <poll.h>
#include <string>
#include <sys/socket.h>
#include <utility>

namespace patroni {
namespace {

/// An idle session receives data when PostgreSQL ends it. A notification counts as that too.
bool has_received(const Descriptor& socket) {
    pollfd events{socket.number(), POLLIN, 0};
    return ::poll(&events, 1, 0) > 0;
}

}  // namespace

PoolConnections::PoolConnections(Monitor& monitor, const PoolOptions& options)
    : monitor_(monitor),
      selector_(options.selector),
      max_connections_(options.max_connections),
      guard_(monitor, options.selector, {.generation_per_connection = true}) {
    guard_.on_clear([this](const PoolClear& clear) { on_clear(clear); });
}

const PoolConnections::Slot* PoolConnections::take_or_reserve(
    std::chrono::steady_clock::time_point deadline) {
    Entries stale;
    std::unique_lock lock(mutex_);
    if (!changed_.wait_until(lock, deadline, [this] { return is_closed_ || !is_full(); })) {
        throw Failure(Error{.kind = ErrorKind::timeout,
                            .message = "all " + std::to_string(max_connections_) +
                                       " connections of the pool are in use. Release them sooner, "
                                       "or raise PoolOptions::max_connections"});
    }
    if (is_closed_) {
        throw Failure(pool_closed());
    }
    while (!idle_.empty()) {
        const auto newest = std::prev(idle_.end());
        if (is_current(*newest) && is_selected(*newest) && !has_received(newest->socket)) {
            in_use_.splice(in_use_.end(), idle_, newest);
            return &newest->slot;
        }
        stale.splice(stale.end(), idle_, newest);
    }
    ++reserved_;
    return nullptr;
}

const PoolConnections::Slot* PoolConnections::add(Slot slot, std::uint64_t generation) {
    Descriptor socket(::fcntl(slot.socket, F_DUPFD_CLOEXEC, 0));
    if (socket.number() < 0) {
        throw Failure(Error{.kind = ErrorKind::limit,
                            .code = std::error_code(errno, std::system_category()),
                            .message = "cannot duplicate the socket of a new connection. Check the "
                                       "limit of open files, and the driver's socket()",
                            .endpoint = slot.endpoint.text()});
    }
    Entries opened;
    const Entry& entry = opened.emplace_back(Entry{std::move(socket), std::move(slot), generation});
    // With the mutex, so that `on_clear` finds every connection that was current before it.
    const std::lock_guard lock(mutex_);
    if (is_closed_ || !is_current(entry)) {
        return nullptr;
    }
    in_use_.splice(in_use_.end(), opened);
    --reserved_;
    return &entry.slot;
}

void PoolConnections::cancel_reservation() noexcept {
    const std::lock_guard lock(mutex_);
    --reserved_;
    changed_.notify_one();
}

void PoolConnections::report_error(const Slot& slot, std::string_view sqlstate) {
    const std::lock_guard lock(mutex_);
    guard_.report_error(slot.endpoint, find_in_use(slot)->generation, sqlstate);
}

void PoolConnections::release(const Slot& slot, bool is_reusable) noexcept {
    Entries stale;
    const std::lock_guard lock(mutex_);
    const auto entry = find_in_use(slot);
    Entries& target = is_reusable && !is_closed_ && is_current(*entry) ? idle_ : stale;
    target.splice(target.end(), in_use_, entry);
    changed_.notify_one();
}

void PoolConnections::close() {
    Entries stale;
    const std::lock_guard lock(mutex_);
    is_closed_ = true;
    stale.swap(idle_);
    changed_.notify_all();
}

bool PoolConnections::is_current(const Entry& entry) const {
    return guard_.is_current(entry.slot.endpoint, entry.generation);
}

/// A replica can fall behind, or lose its role. For the primary, the guard decides alone.
bool PoolConnections::is_selected(const Entry& entry) const {
    if (selector_.target == Selector::Target::primary) {
        return true;
    }
    const auto now = monitor_.topology(selector_.scope, selector_.group);
    return now &&
           std::ranges::count(topology::matching_members(*now, selector_),
                              std::optional(entry.slot.endpoint), &TopologyMember::postgres) > 0;
}

/// Idle connections do not count: a new one is opened only if there is none.
bool PoolConnections::is_full() const noexcept {
    return in_use_.size() + reserved_ >= max_connections_;
}

PoolConnections::Entries::iterator PoolConnections::find_in_use(const Slot& slot) noexcept {
    return std::ranges::find(in_use_, &slot, [](const Entry& entry) { return &entry.slot; });
}

void PoolConnections::on_clear(const PoolClear& clear) {
    const auto is_cleared = [&](const Entry& entry) {
        return entry.slot.endpoint == clear.endpoint && entry.generation <= clear.generation;
    };
    Entries stale;
    const std::lock_guard lock(mutex_);
    for (const Entry& entry : in_use_) {
        if (clear.cut_in_use && is_cleared(entry)) {
            ::shutdown(entry.socket.number(), SHUT_RDWR);
        }
    }
    for (auto next = idle_.begin(); next != idle_.end();) {
        if (const auto entry = next++; is_cleared(*entry)) {
            stale.splice(stale.end(), idle_, entry);
        }
    }
}

}  // namespace patroni
