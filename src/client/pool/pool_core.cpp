#include "base/deadline_after.hpp"
#include "entry_points/inherited.hpp"
#include "monitor/monitor_impl.hpp"
#include "observe/published_addresses.hpp"
#include "pool/pool_history.hpp"
#include "pool/pool_reads.hpp"
#include "pool/pool_supply.hpp"
#include "pool/pool_transaction.hpp"

#include <patroni/detail/pool_core.hpp>

#include <algorithm>
#include <stop_token>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;

/// The delay between attempts doubles, so that a struggling server gets few of them.
constexpr milliseconds k_first_delay{50};
constexpr milliseconds k_max_delay{1000};

PoolOptions checked_pool_options(PoolOptions options) {
    if (options.max_connections < 1 || options.max_attempts < 1) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "max_connections and max_attempts must be at least 1"});
    }
    if (options.max_age.count() < 0 || options.max_idle_time.count() < 0) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "max_age or max_idle_time is negative. Use 0 for no limit"});
    }
    options.timeout = or_default(options.timeout, PoolOptions().timeout);
    return options;
}

/// Each Slot that leaves the pool is one of its entries.
PoolEntry& entry_of(const PoolCore::Slot& slot) {
    return static_cast<PoolEntry&>(const_cast<PoolCore::Slot&>(slot));
}

}  // namespace

class [[gnu::visibility("hidden")]] PoolCore::Impl {
public:
    Impl(Monitor& monitor, PoolOptions options, Connect connect, ReadSqlstate sqlstate,
         SessionFunctions session)
        : options_(checked_pool_options(std::move(options))),
          supply_(monitor, options_, std::move(connect), std::move(sqlstate), std::move(session)),
          history_(*impl_of(monitor)),
          reads_(*impl_of(monitor), options_.selector, supply_, history_) {}

    const OwningProcess& owner() const noexcept { return owner_; }
    const PoolOptions& options() const noexcept { return options_; }
    PoolSupply& supply() noexcept { return supply_; }

    PoolEntry& lend(const PoolCallOptions& options) {
        refuse_if_inherited(owner_);
        PoolCall call(options, options_.timeout, is_closed_);
        return acquire(call);
    }

    void take_back(PoolEntry& entry, bool is_reusable) noexcept {
        PoolCloseReason reason = &PoolStatistics::Closed::unclean;
        if (is_closed_.stop_requested()) {
            reason = &PoolStatistics::Closed::pool_closed;
        } else if (is_reusable || entry.reported) {
            reason = supply_.sessions().check_after_lease(entry);
        }
        supply_.connections().release(entry, reason);
    }

    void run_transaction(const Attempt& attempt, const PoolCallOptions& options,
                         CommitPosition* position, std::optional<Time> wait_deadline) {
        refuse_if_inherited(owner_);
        if (position != nullptr && options_.selector.target != Selector::Target::primary) {
            throw Failure(Error{.kind = ErrorKind::config,
                                .message = "only the primary has the position of a commit. Call "
                                           "transaction_with_position on a pool for the primary"});
        }
        PoolCall call(options, options_.timeout, is_closed_, wait_deadline);
        milliseconds delay = k_first_delay;
        for (int number = 1;; ++number) {
            const bool is_last = number == options_.max_attempts;
            if (PoolTransaction(supply_, call, acquire(call)).run(attempt, is_last, position)) {
                return;
            }
            call.begin_wait();
            supply_.pause(call, delay);  // The monitor queries the member in this time.
            delay = std::min(2 * delay, k_max_delay);
        }
    }

    void close() {
        closed_.request_stop();
        supply_.connections().close();
    }

private:
    PoolEntry& acquire(PoolCall& call) {
        try {
            return wait_for_connection(call);
        } catch (const Failure& failure) {
            call.throw_if_cancelled();
            if (failure.error().kind != ErrorKind::timeout) {
                throw;
            }
            Error timeout = failure.error();
            if (call.doubtful_address && timeout.endpoint.raw() == call.doubtful_address->text()) {
                timeout.message += ". If this address works only inside a container network, use " +
                                   std::string(observe::k_address_option);
            }
            throw Failure(supply_.with_statistics(std::move(timeout)));
        }
    }

    PoolEntry& wait_for_connection(PoolCall& call) {
        call.begin_wait();
        call.throw_if_cancelled();
        // The call keeps its turn between tries, so that no later call passes it.
        PoolQueue::Turn turn = supply_.wait_for_turn(call);
        for (milliseconds delay = k_first_delay;; delay = std::min(2 * delay, k_max_delay)) {
            const bool has_position = call.options().after.timeline != 0;
            PoolEntry* entry = has_position ? reads_.find(call, turn)
                                            : supply_.find(call, turn, options_.selector);
            if (entry != nullptr) {
                entry->turn = std::move(turn);
                return unless_interrupted(call, *entry);
            }
            supply_.pause(call, delay);
            call.throw_if_cancelled();
            if (call.wait_left().count() <= 0) {
                throw Failure(call.last_error.value_or(
                    Error{.kind = ErrorKind::timeout,
                          .message = "the selected member kept changing. Check the cluster"}));
            }
        }
    }

    /// The call may have been cancelled at the moment when it got its connection.
    PoolEntry& unless_interrupted(const PoolCall& call, PoolEntry& entry) {
        if (!call.is_cancelled() && !call.is_overdue()) {
            return entry;
        }
        supply_.connections().release(entry);
        throw Failure(Error{.kind = ErrorKind::timeout,
                            .message = "no connection was ready in time. Raise the timeout"});
    }

    OwningProcess owner_;
    const PoolOptions options_;
    std::stop_source closed_;
    const std::stop_token is_closed_ = closed_.get_token();
    PoolSupply supply_;
    PoolHistory history_;
    PoolReads reads_;
};

PoolCore::PoolCore(Monitor& monitor, PoolOptions options, Connect connect, ReadSqlstate sqlstate,
                   SessionFunctions session)
    : impl_(std::make_unique<Impl>(monitor, std::move(options), std::move(connect),
                                   std::move(sqlstate), std::move(session))) {}

PoolCore::~PoolCore() {
    abandon_if_inherited(impl_);
}

const PoolCore::Slot& PoolCore::acquire(const PoolCallOptions& options) {
    return impl_->lend(options);
}

void PoolCore::report_error(const Slot& slot, std::string_view sqlstate) {
    if (!impl_->owner().is_inherited()) {
        impl_->supply().sessions().note_error(entry_of(slot), sqlstate);
    }
}

void PoolCore::release(const Slot& slot, bool is_reusable) noexcept {
    if (!impl_->owner().is_inherited()) {
        impl_->take_back(entry_of(slot), is_reusable);
    }
}

void PoolCore::run_transaction(const Attempt& attempt, const PoolCallOptions& options,
                               CommitPosition* position, std::optional<Time> wait_deadline) {
    impl_->run_transaction(attempt, options, position, wait_deadline);
}

void PoolCore::prepare_commit(const Slot& slot, CommitPosition* position) {
    PoolTransaction::prepare_commit(impl_->supply().sessions(), entry_of(slot), position);
}

PoolStatistics PoolCore::statistics() const {
    return impl_->owner().is_inherited() ? PoolStatistics() : impl_->supply().statistics();
}

void PoolCore::close() {
    if (!impl_->owner().is_inherited()) {
        impl_->close();
    }
}

const PoolOptions& PoolCore::options() const noexcept {
    return impl_->options();
}

PoolCore::Time PoolCore::begin_queued_wait() noexcept {
    return impl_->supply().begin_wait();
}

void PoolCore::end_queued_wait(Time since) noexcept {
    impl_->supply().end_wait(since);
}

Error PoolCore::queue_timeout() const {
    return impl_->supply().with_statistics(impl_->supply().queue_timeout());
}

}  // namespace patroni
