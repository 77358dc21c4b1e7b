#include "pool/pool_call.hpp"

#include "base/clock.hpp"
#include "base/deadline_after.hpp"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <string_view>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;

/// As `Error::server_text` promises.
constexpr std::size_t k_max_driver_text = 1024;

}  // namespace

PoolCall::PoolCall(const PoolCallOptions& options, milliseconds wait_limit,
                   const std::stop_token& closed, std::optional<Time> first_wait_deadline)
    : options_(options),
      wait_limit_(wait_limit),
      closed_(closed),
      first_wait_deadline_(first_wait_deadline) {
    if (options.timeout.count() != 0) {
        deadline_ = first_wait_deadline ? *first_wait_deadline : deadline_after(options.timeout);
    }
}

bool PoolCall::is_overdue() const {
    return deadline_ && steady_now() >= *deadline_;
}

void PoolCall::begin_wait() noexcept {
    wait_deadline_ = deadline_ ? deadline_ : first_wait_deadline_;
    first_wait_deadline_.reset();
    last_error.reset();
}

/// The clock is read only when the call has to wait.
PoolCall::Time PoolCall::wait_deadline() {
    if (!wait_deadline_) {
        wait_deadline_ = deadline_after(wait_limit_);
    }
    return *wait_deadline_;
}

milliseconds PoolCall::wait_left() {
    const Time end = wait_deadline();
    return std::chrono::ceil<milliseconds>(end - steady_now());
}

void PoolCall::pause(milliseconds time) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any().wait_for(lock, cancellation(), std::min(time, wait_left()),
                                           [] { return false; });
}

std::stop_token PoolCall::cancellation() {
    if (!cancellation_) {
        cancellation_.emplace(options_.stop, closed_);
    }
    return cancellation_->source.get_token();
}

bool PoolCall::is_cancelled() const noexcept {
    return closed_.stop_requested() || options_.stop.stop_requested();
}

void PoolCall::throw_if_cancelled() const {
    if (closed_.stop_requested()) {
        throw Failure(pool_was_closed());
    }
    if (options_.stop.stop_requested()) {
        throw Failure(pool_call_cancelled());
    }
}

Error pool_was_closed() {
    return {.kind = ErrorKind::cancelled, .message = "the pool was closed"};
}

Error pool_call_cancelled() {
    return {.kind = ErrorKind::cancelled, .message = "the call was cancelled"};
}

Error pool_driver_error(ErrorKind kind, std::string message, const HostPort& endpoint,
                        const std::exception& cause) {
    return {.kind = kind,
            .message = std::move(message),
            .endpoint = endpoint.text(),
            .server_text = std::string_view(cause.what()).substr(0, k_max_driver_text)};
}

}  // namespace patroni
