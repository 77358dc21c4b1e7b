#include "base/deadline_after.hpp"
#include "client/inherited.hpp"
#include "client/pool_connections.hpp"

#include <patroni/pool_core.hpp>

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// The delay between attempts doubles, so that a struggling server gets few of them.
constexpr milliseconds k_first_delay{50};
constexpr milliseconds k_max_delay{1000};
/// As `Error::server_text` promises.
constexpr std::size_t k_max_driver_text = 1024;

constexpr std::string_view k_read_only_transaction = "25006";
constexpr std::string_view k_statement_completion_unknown = "40003";

/// 08 are connection exceptions, and 57P shutdowns. 25P03 and 25P04 are timeouts of a transaction.
bool has_ended_session(std::string_view sqlstate) {
    return sqlstate.empty() || sqlstate.starts_with("08") || sqlstate.starts_with("57P") ||
           sqlstate == "25P03" || sqlstate == "25P04";
}

/// A full disk (53), an I/O error (58) or an internal error (XX) can be a PANIC while the commit
/// record is written, which recovery may still replay.
bool has_rejected_commit(std::string_view sqlstate) {
    return !has_ended_session(sqlstate) && !sqlstate.starts_with("53") &&
           !sqlstate.starts_with("58") && !sqlstate.starts_with("XX");
}

Error driver_error(ErrorKind kind, std::string message, const HostPort& endpoint,
                   const std::exception& cause) {
    return {.kind = kind,
            .message = std::move(message),
            .endpoint = endpoint.text(),
            .server_text = std::string_view(cause.what()).substr(0, k_max_driver_text)};
}

Error unknown_commit(const HostPort& endpoint, const std::exception& cause) {
    Error error = driver_error(ErrorKind::reset,
                               "the result of the commit is unknown. Look for its changes on the "
                               "primary before you repeat the transaction",
                               endpoint, cause);
    error.delivery = Delivery::may_have_been_sent;
    return error;
}

}  // namespace

class [[gnu::visibility("hidden")]] PoolCore::Impl {
public:
    Impl(Monitor& monitor, PoolOptions options, Connect connect, ReadSqlstate sqlstate)
        : connections(monitor, options),
          monitor_(monitor),
          options_(std::move(options)),
          connect_(std::move(connect)),
          sqlstate_(std::move(sqlstate)) {
        if (options_.max_connections < 1 || options_.max_attempts < 1) {
            throw Failure(Error{.kind = ErrorKind::config,
                                .message = "max_connections and max_attempts must be at least 1"});
        }
    }

    const OwningProcess& owner() const noexcept { return owner_; }

    const Slot& acquire() {
        refuse_if_inherited(owner_);
        const auto deadline = deadline_after(or_default(options_.timeout, PoolOptions().timeout));
        Error error{.kind = ErrorKind::timeout,
                    .message = "the selected member kept changing. Check the cluster"};
        for (milliseconds delay = k_first_delay;; delay = std::min(2 * delay, k_max_delay)) {
            // Another caller may have released a connection while the server refuses new ones.
            if (const Slot* idle = connections.take_or_reserve(deadline)) {
                return *idle;
            }
            try {
                if (const Slot* opened = try_to_open(select(deadline, error), error)) {
                    return *opened;
                }
            } catch (...) {
                connections.cancel_reservation();
                throw;
            }
            connections.cancel_reservation();
            if (steady_clock::now() + delay >= deadline) {
                throw Failure(std::move(error));
            }
            pause(delay);
        }
    }

    void run_transaction(const Attempt& attempt) {
        milliseconds delay = k_first_delay;
        for (int number = 1; !try_transaction(attempt, number == options_.max_attempts); ++number) {
            pause(delay);  // The monitor queries the member in this time.
            delay = std::min(2 * delay, k_max_delay);
        }
    }

    void close() {
        closed_.request_stop();
        connections.close();
    }

    PoolConnections connections;

private:
    /// A refused login makes the monitor hold writes, so its error keeps the text of the driver.
    HostPort select(steady_clock::time_point deadline, const Error& last_error) {
        const auto wait = std::chrono::ceil<milliseconds>(deadline - steady_clock::now());
        try {
            return monitor_.select_until(closed_.get_token(), options_.selector, wait).postgres;
        } catch (const Failure& failure) {
            Error error = closed_.stop_requested() ? pool_closed() : failure.error();
            if (!last_error.server_text.empty()) {
                error.server_text = last_error.server_text;
            }
            error.delivery = Delivery::not_sent;  // It is about the transaction, not the DCS.
            throw Failure(std::move(error));
        }
    }

    const Slot* try_to_open(const HostPort& endpoint, Error& error) {
        const std::uint64_t generation = connections.guard().generation(endpoint);
        if (generation == 0) {
            return nullptr;
        }
        Slot slot;
        try {
            slot = connect_(endpoint);
        } catch (const std::exception& exception) {
            const auto sqlstate = sqlstate_(exception);
            if (!sqlstate || !has_ended_session(*sqlstate)) {
                throw;
            }
            connections.guard().report_error(endpoint, 0, *sqlstate);
            error = driver_error(ErrorKind::timeout, "no connection could be opened in time",
                                 endpoint, exception);
            return nullptr;
        }
        return connections.add(std::move(slot), generation);
    }

    /// Ends early when the pool is closed.
    void pause(milliseconds time) {
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any().wait_for(lock, closed_.get_token(), time,
                                               [] { return false; });
    }

    /// Returns false if the transaction was rolled back, and should be repeated.
    bool try_transaction(const Attempt& attempt, bool is_last) {
        struct InUse {
            PoolConnections& connections;
            const Slot& slot;
            bool is_reusable = false;
            ~InUse() { connections.release(slot, is_reusable); }
        } used{connections, acquire()};
        bool is_committing = false;
        try {
            attempt(used.slot, is_committing);
            used.is_reusable = true;
            return true;
        } catch (const std::exception& exception) {
            const auto sqlstate = sqlstate_(exception);
            if (sqlstate) {
                connections.report_error(used.slot, *sqlstate);
            }
            // An unknown exception of `commit` does not show that the server has rejected it.
            const bool is_rejected = sqlstate && has_rejected_commit(*sqlstate);
            if ((is_committing && !is_rejected) || sqlstate == k_statement_completion_unknown) {
                throw Failure(unknown_commit(used.slot.endpoint, exception));
            }
            const bool is_lost = sqlstate && has_ended_session(*sqlstate);
            const bool may_be_demoted = !is_last && sqlstate == k_read_only_transaction &&
                                        options_.selector.target == Selector::Target::primary;
            if (!is_lost && !may_be_demoted) {
                used.is_reusable = true;
                throw;
            }
            if (is_last) {
                throw Failure(driver_error(ErrorKind::reset,
                                           "the transaction was rolled back in each attempt. "
                                           "Check the log of PostgreSQL",
                                           used.slot.endpoint, exception));
            }
            return false;
        }
    }

    OwningProcess owner_;
    Monitor& monitor_;
    const PoolOptions options_;
    const Connect connect_;
    const ReadSqlstate sqlstate_;
    std::stop_source closed_;
};

PoolCore::PoolCore(Monitor& monitor, PoolOptions options, Connect connect, ReadSqlstate sqlstate)
    : impl_(std::make_unique<Impl>(monitor, std::move(options), std::move(connect),
                                   std::move(sqlstate))) {}

PoolCore::~PoolCore() {
    abandon_if_inherited(impl_);
}

const PoolCore::Slot& PoolCore::acquire() {
    return impl_->acquire();
}

void PoolCore::report_error(const Slot& slot, std::string_view sqlstate) {
    if (!impl_->owner().is_inherited()) {
        impl_->connections.report_error(slot, sqlstate);
    }
}

void PoolCore::release(const Slot& slot, bool is_reusable) noexcept {
    if (!impl_->owner().is_inherited()) {
        impl_->connections.release(slot, is_reusable);
    }
}

void PoolCore::run_transaction(const Attempt& attempt) {
    impl_->run_transaction(attempt);
}

void PoolCore::close() {
    if (!impl_->owner().is_inherited()) {
        impl_->close();
    }
}

}  // namespace patroni
