#include "pool/pool_history.hpp"

#include "base/clock.hpp"
#include "base/random_engine.hpp"
#include "pool/pool_position.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace patroni {
namespace {

/// The delay between reads doubles. Without a DCS, a read queries all members, which must stay
/// within the request budget.
constexpr std::chrono::milliseconds k_first_history_delay{2500};
constexpr std::chrono::milliseconds k_max_history_delay{20'000};

Error history_missing(std::int64_t timeline, const std::string& why) {
    return {.kind = ErrorKind::timeout,
            .message = "the write was made before the promotion to timeline " +
                       std::to_string(timeline) + ", and may have been discarded: " + why +
                       ". Look for its changes on the primary"};
}

}  // namespace

std::shared_ptr<const History> PoolHistory::find(PoolCall& call, const Topology& cluster,
                                                 std::int64_t timeline) {
    if (auto history = known(timeline)) {
        return history;
    }
    const PoolQueue::Turn turn = reader_.enter(call.wait_deadline(), call.cancellation());
    if (auto history = known(timeline)) {
        return history;
    }
    if (!turn) {
        call.last_error = history_missing(timeline, "Patroni's history was not read in time");
        return nullptr;
    }
    if (std::exchange(wanted_timeline_, timeline) != timeline) {
        delay_ = k_first_history_delay;
        next_read_ = {};
    }
    if (steady_now() >= next_read_) {
        Result<History> history = read(call, cluster);
        if (history && is_history_of(*history, timeline)) {
            source_.reset();
            const std::lock_guard lock(mutex_);
            known_ = std::make_shared<const History>(*std::move(history));
            return known_;
        }
        if (history) {
            last_error_ = history_missing(timeline, "Patroni's history lacks this promotion");
        } else {
            last_error_ = history_missing(
                timeline, "Patroni's history cannot be read (" + history.error().message + ")");
            last_error_.endpoint = history.error().endpoint;
            if (history.error().kind == ErrorKind::unsupported) {
                last_error_.kind = ErrorKind::conflict;
            }
        }
        next_read_ = steady_now() + with_jitter(delay_);
        delay_ = std::min(2 * delay_, k_max_history_delay);
    }
    if (last_error_.kind == ErrorKind::conflict) {  // Waiting cannot help.
        throw Failure(last_error_);
    }
    call.last_error = last_error_;
    return nullptr;
}

std::shared_ptr<const History> PoolHistory::known(std::int64_t timeline) {
    const std::lock_guard lock(mutex_);
    return known_ && is_history_of(*known_, timeline) ? known_ : nullptr;
}

Result<History> PoolHistory::read(PoolCall& call, const Topology& cluster) {
    if (!source_) {
        source_.emplace(seeds_, member_tls_);
    }
    Runtime& runtime = source_->runtime;
    std::optional<Result<History>> result;
    source_->records.history({cluster.scope, cluster.group}, [&](Result<History> history) {
        result = std::move(history);
        runtime.stop();
    });
    try {
        const std::stop_callback on_cancel(call.cancellation(), [&] { runtime.stop(); });
        runtime.run_for(call.wait_left());
    } catch (...) {
        source_.reset();
        throw;
    }
    if (result) {
        return *std::move(result);
    }
    source_.reset();  // A connection without its request would block a thread of Patroni.
    call.throw_if_cancelled();
    return Error{.kind = ErrorKind::timeout, .message = "no response in time"};
}

}  // namespace patroni
