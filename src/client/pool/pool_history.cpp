#include "pool/pool_history.hpp"

#include "base/clock.hpp"
#include "base/random_engine.hpp"
#include "monitor/monitor_impl.hpp"
#include "monitor/record_reader.hpp"
#include "pool/pool_position.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <string>
#include <utility>

namespace patroni {
namespace {

/// Without a DCS, a read queries all members, which must stay within the request budget. So the
/// delay between such reads doubles.
constexpr std::chrono::milliseconds k_first_history_delay{2500};
constexpr std::chrono::milliseconds k_max_history_delay{20'000};

Error history_missing(std::int64_t timeline, const std::string& why) {
    return {.kind = ErrorKind::timeout,
            .message = "the write was made before the promotion to timeline " +
                       std::to_string(timeline) + ", and may have been discarded: " + why +
                       ". Look for its changes on the primary"};
}

Error history_unreadable(std::int64_t timeline, const Error& cause) {
    Error error =
        history_missing(timeline, "Patroni's history cannot be read (" + cause.message + ")");
    error.endpoint = cause.endpoint;
    if (cause.kind == ErrorKind::unsupported) {
        error.kind = ErrorKind::conflict;
    }
    return error;
}

}  // namespace

/// The calls share one read at a time.
struct PoolHistory::Reads {
    std::shared_ptr<const History> history_of(std::int64_t timeline) const {
        return last && is_history_of(*last, timeline) ? last : nullptr;
    }

    void on_result(Result<History> history) {
        const std::lock_guard lock(mutex);
        if (history) {
            last = std::make_shared<const History>(*std::move(history));
            error.reset();
        } else {
            error = std::move(history).error();
        }
        is_running = false;
        due = steady_now() + with_jitter(delay);
        delay = std::min(2 * delay, k_max_history_delay);
        ended.notify_all();
    }

    std::mutex mutex;
    std::condition_variable_any ended;
    bool is_running = false;
    std::shared_ptr<const History> last;
    std::optional<Error> error;  ///< Of the last read.

    std::int64_t wanted_timeline = 0;  ///< The highest one. The delay restarts with each.
    std::chrono::milliseconds delay{0};
    std::chrono::steady_clock::time_point due;
};

PoolHistory::PoolHistory(Monitor::Impl& monitor)
    : monitor_(monitor), reads_(std::make_shared<Reads>()) {}

std::shared_ptr<const History> PoolHistory::find(PoolCall& call, const Topology& cluster,
                                                 std::int64_t timeline) {
    std::unique_lock lock(reads_->mutex);
    if (auto history = reads_->history_of(timeline)) {
        return history;
    }
    if (monitor_.runtime().running_in_this_thread()) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "a pool cannot wait for Patroni's history in a callback of "
                                       "its Monitor. Use the pool on another thread"});
    }
    start_read_if_due(cluster, timeline);
    const bool has_ended = reads_->ended.wait_until(lock, call.cancellation(), call.wait_deadline(),
                                                    [this] { return !reads_->is_running; });
    if (auto history = reads_->history_of(timeline)) {
        return history;
    }
    if (reads_->error) {
        call.last_error = history_unreadable(timeline, *reads_->error);
    } else if (has_ended || reads_->last) {
        call.last_error = history_missing(timeline, "Patroni's history lacks this promotion");
    } else {
        call.last_error = history_missing(timeline, "Patroni's history was not read in time");
    }
    if (call.last_error->kind == ErrorKind::conflict) {  // Waiting cannot help.
        throw Failure(*call.last_error);
    }
    return nullptr;
}

std::shared_ptr<const History> PoolHistory::known(std::int64_t timeline) {
    const std::lock_guard lock(reads_->mutex);
    return reads_->history_of(timeline);
}

/// The caller holds the mutex.
void PoolHistory::start_read_if_due(const Topology& cluster, std::int64_t timeline) {
    if (timeline > reads_->wanted_timeline) {
        reads_->wanted_timeline = timeline;
        reads_->delay = k_first_history_delay;
        reads_->due = {};
    }
    const bool sends_requests = !is_store(monitor_.source().seeds.kind);
    if ((reads_->is_running || sends_requests) && steady_now() < reads_->due) {
        return;
    }
    start_history(
        monitor_, {cluster.scope, cluster.group},
        [reads = reads_](Result<History> history) { reads->on_result(std::move(history)); });
    reads_->is_running = true;
    reads_->due = steady_now() + k_max_history_delay;  // In case an exception drops the read.
}

}  // namespace patroni
