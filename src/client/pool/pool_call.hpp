#pragma once

#include <patroni/error.hpp>
#include <patroni/types/pool_options.hpp>

#include <chrono>
#include <exception>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

namespace patroni {

/// The limits of one call of a Pool. Only the calling thread uses it.
class PoolCall {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// `wait_limit` applies if the call has no timeout. `closed` is the state of the pool.
    /// `PoolCore::run_transaction` describes `first_wait_deadline`.
    PoolCall(const PoolCallOptions& options, std::chrono::milliseconds wait_limit,
             const std::stop_token& closed, std::optional<Time> first_wait_deadline = std::nullopt);

    const PoolCallOptions& options() const noexcept { return options_; }
    /// The end of the whole call, if it has a timeout.
    std::optional<Time> deadline() const noexcept { return deadline_; }
    bool is_overdue() const;

    /// Starts the wait for the connection of the next attempt.
    void begin_wait() noexcept;
    Time wait_deadline();
    /// The time until `wait_deadline`. It can be negative.
    std::chrono::milliseconds wait_left();
    /// Ends early when the call is cancelled, or its wait is over.
    void pause(std::chrono::milliseconds time);

    /// Has a stop request if the caller has made one, or if the pool was closed.
    std::stop_token cancellation();
    bool is_cancelled() const noexcept;
    void throw_if_cancelled() const;

    /// Why the last try to get a connection has failed. It becomes the error of a timeout.
    std::optional<Error> last_error;
    /// The last server that it has tried, if this host may need another address for it.
    std::optional<HostPort> doubtful_address;
    /// The servers that had no room for a connection of this call.
    std::vector<HostPort> full_servers;

private:
    struct Forward {
        void operator()() const noexcept { target->request_stop(); }
        std::stop_source* target;
    };
    /// Made only if the call waits, because it allocates.
    struct Cancellation {
        Cancellation(const std::stop_token& stop, const std::stop_token& closed)
            : on_stop(stop, Forward{&source}), on_close(closed, Forward{&source}) {}
        std::stop_source source;
        std::stop_callback<Forward> on_stop;
        std::stop_callback<Forward> on_close;
    };

    const PoolCallOptions& options_;
    const std::chrono::milliseconds wait_limit_;
    const std::stop_token& closed_;
    std::optional<Time> deadline_;
    std::optional<Time> first_wait_deadline_;  ///< It is empty once that wait has begun.
    std::optional<Time> wait_deadline_;
    std::optional<Cancellation> cancellation_;
};

Error pool_was_closed();
Error pool_call_cancelled();

/// An error with the text of the driver's exception.
Error pool_driver_error(ErrorKind kind, std::string message, const HostPort& endpoint,
                        const std::exception& cause);

}  // namespace patroni
