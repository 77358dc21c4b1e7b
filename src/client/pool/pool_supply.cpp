#include "pool/pool_supply.hpp"

#include "base/clock.hpp"
#include "monitor/address_advice.hpp"
#include "monitor/monitor_impl.hpp"
#include "pool/pool_guard_access.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace patroni {

/// Counts a call that has its turn as waiting while it exists.
class PoolSupply::Waiting {
public:
    explicit Waiting(PoolSupply& supply) : supply_(supply) {}
    ~Waiting() { supply_.end_wait(since_); }
    Waiting(const Waiting&) = delete;
    Waiting& operator=(const Waiting&) = delete;

private:
    PoolSupply& supply_;
    const std::chrono::steady_clock::time_point since_ = supply_.begin_wait();
};

PoolSupply::PoolSupply(Monitor& monitor, const PoolOptions& options, PoolCore::Connect connect,
                       PoolCore::ReadSqlstate sqlstate, PoolCore::SessionFunctions functions)
    : monitor_(*impl_of(monitor)),
      options_(options),
      guard_(monitor, options.selector, {.generation_per_connection = true}),
      queue_(options.max_connections),
      sessions_(std::move(sqlstate), std::move(functions), guard_,
                options.selector.target == Selector::Target::primary),
      connections_(monitor_, options, guard_, sessions_),
      opener_(monitor_, std::move(connect), sessions_, connections_, guard_,
              PoolIdentity(monitor_, options.selector, sessions_, connections_)) {
    guard_.on_clear([this](const PoolClear& clear) {
        connections_.on_clear(clear);
        opener_.on_clear(clear);
    });
}

PoolSupply::~PoolSupply() {
    guard_.on_clear(nullptr);
}

PoolQueue::Turn PoolSupply::wait_for_turn(PoolCall& call) {
    if (PoolQueue::Turn turn = queue_.try_enter()) {
        return turn;
    }
    const auto since = steady_now();
    PoolQueue::Turn turn = queue_.enter(call.wait_deadline(), call.cancellation());
    count_wait(since);
    if (turn) {
        return turn;
    }
    throw Failure(queue_timeout());
}

/// During an outage, the calls that have their turn are waiting too. A larger pool would not help.
Error PoolSupply::queue_timeout() const {
    const Selector& selector = options_.selector;
    const auto cluster = monitor_.topology(selector.scope, selector.group);
    const PoolStatistics now = connections_.statistics();
    Error error{.kind = ErrorKind::timeout};
    if (!cluster || cluster->kind == Topology::Kind::unknown) {
        error.message = "the cluster is not known yet. Check the source of the Monitor";
    } else if (routing::matching_members(*cluster, selector).empty()) {
        error.message = routing::no_match_reason(*cluster, selector);
    } else if (now.in_use + now.idle == 0) {
        error.message =
            "the pool has no open connection, and earlier calls are still waiting for one. Check "
            "the server, or raise the timeout";
    } else {
        error.message = "all " + std::to_string(options_.max_connections) +
                        " connections of the pool are in use or being opened. Release them sooner, "
                        "or raise PoolOptions::max_connections";
    }
    return error;
}

PoolEntry* PoolSupply::find(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector) {
    if (PoolEntry* idle = connections_.take(selector)) {
        return idle;
    }
    const Waiting waiting(*this);
    const Selection selection = select(call, selector, call.wait_left()).value();
    return take_or_open(call, turn, selector, selection);
}

PoolEntry* PoolSupply::find_within(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector,
                                   std::chrono::milliseconds wait) {
    if (PoolEntry* idle = connections_.take(selector)) {
        return idle;
    }
    const Waiting waiting(*this);
    const Result<Selection> selection = select(call, selector, std::min(wait, call.wait_left()));
    return selection ? take_or_open(call, turn, selector, *selection) : nullptr;
}

void PoolSupply::wait_for_member(PoolCall& call, const Selector& selector) {
    const Waiting waiting(*this);
    select(call, selector, call.wait_left()).value();
}

void PoolSupply::pause(PoolCall& call, std::chrono::milliseconds time) {
    const Waiting waiting(*this);
    call.pause(time);
}

PoolCall::Time PoolSupply::begin_wait() noexcept {
    ++waiting_;
    return steady_now();
}

void PoolSupply::end_wait(PoolCall::Time since) noexcept {
    count_wait(since);
    --waiting_;
}

PoolStatistics PoolSupply::statistics() const {
    PoolStatistics statistics = connections_.statistics();
    statistics.waiting = waiting_ + queue_.length();
    statistics.time_waited = std::chrono::nanoseconds(nanoseconds_waited_);
    return statistics;
}

Error PoolSupply::with_statistics(Error timeout) const {
    timeout.message += "\nPool: " + to_line(statistics());
    return timeout;
}

void PoolSupply::count_wait(std::chrono::steady_clock::time_point since) noexcept {
    const std::chrono::nanoseconds waited = steady_now() - since;
    nanoseconds_waited_ += waited.count();
}

/// The monitor holds writes while a server refuses connections, so the error keeps the text of the
/// driver.
Result<Selection> PoolSupply::select(PoolCall& call, const Selector& selector,
                                     std::chrono::milliseconds wait) {
    const std::stop_token forgotten = PoolGuardAccess::forgotten(guard_);
    if (forgotten.stop_requested()) {
        return cluster_forgotten();
    }
    try {
        return monitor_.select_until(call.cancellation(), selector, wait, forgotten);
    } catch (const Failure& failure) {
        call.throw_if_cancelled();
        Error error = forgotten.stop_requested() ? cluster_forgotten() : failure.error();
        if (call.last_error && !call.last_error->server_text.empty()) {
            error.server_text = call.last_error->server_text;
        }
        error.delivery = Delivery::not_sent;  // It is about the transaction, not the DCS.
        return error;
    }
}

/// Another call may have released a connection during the selection. A server must not get a new
/// connection while it has an idle one, or it could have more than `max_connections`. But if
/// several members take turns, an unused selection would leave their connections uneven.
PoolEntry* PoolSupply::take_or_open(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector,
                                    const Selection& selection) {
    const bool takes_turns = routing::matching_members(*selection.topology, selector).size() > 1;
    if (PoolEntry* idle = takes_turns ? nullptr : connections_.take(selector)) {
        return idle;
    }
    if (monitor::has_only_forwarded_api(selection.member)) {
        call.doubtful_address = selection.address;
    }
    // After a read with a position, a connection to a replica serves the whole pool.
    const bool needs_primary = selector.target == Selector::Target::primary;
    return opener_.open(call, needs_primary ? selector : options_.selector, selection, turn);
}

}  // namespace patroni
