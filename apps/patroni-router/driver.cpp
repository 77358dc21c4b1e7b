#include "patroni-router/driver.hpp"

#include "base/start_thread.hpp"
#include "base/text.hpp"
#include "patroni-router/driver_actions.hpp"
#include "patroni-router/pgbouncer.hpp"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <set>
#include <thread>
#include <utility>

namespace patroni::router {
namespace {

constexpr std::chrono::seconds k_hook_retry{5};
/// A reload resets HAProxy, so it gets the state again.
constexpr std::chrono::seconds k_refresh_interval{1};
constexpr std::chrono::seconds k_end_limit{5};

}  // namespace

class Driver::Worker {
public:
    Worker(DriverSettings settings, std::function<void(const std::string&)> log)
        : settings_(std::move(settings)), log_(std::move(log)) {}

    template <class Change>
    void change(Change change) {
        const std::lock_guard lock(mutex_);
        change();
        changed_.notify_all();
    }

    std::optional<PortState> newest_;  ///< Not applied yet.
    std::set<std::string> cut_;        ///< Members whose sessions must end.
    bool is_over_ = false;
    std::atomic<bool> ends_with_pause_ = false;
    std::atomic<bool> has_ended_ = false;
    std::atomic<std::uint64_t> failures_ = 0;

    void run() {
        std::optional<PortState> state;
        std::set<std::string> cut;
        std::unique_lock lock(mutex_);
        while (!is_over_) {
            const bool is_new =
                changed_.wait_for(lock, settings_.exec.empty() ? k_refresh_interval : k_hook_retry,
                                  [this] { return is_over_ || newest_ || !cut_.empty(); });
            if (is_over_ || (!state && !newest_)) {
                continue;
            }
            if (newest_) {
                state = std::exchange(newest_, std::nullopt);
            }
            cut.merge(std::exchange(cut_, {}));
            lock.unlock();
            if (apply(*state, cut, is_new)) {
                cut.clear();
            }
            lock.lock();
        }
        lock.unlock();
        ends_with_pause_ ? pause_pgbouncer() : resume_pgbouncer();
        change([this] { has_ended_ = true; });
    }

    std::string problem() {
        const std::lock_guard lock(mutex_);
        return problem_;
    }

    void end() {
        change([this] { is_over_ = true; });
        std::unique_lock lock(mutex_);
        changed_.wait_for(lock, k_end_limit, [this] { return has_ended_.load(); });
    }

private:
    void pause_pgbouncer() {
        apply({.kind = PortState::Kind::hold, .is_planned = true}, {}, true);
        if (pgbouncer_.has_paused()) {
            log(settings_.database +
                " stays paused until the router starts again. To continue without the router, "
                "RESUME it in PgBouncer");
        }
    }

    void resume_pgbouncer() {
        const auto end = std::chrono::steady_clock::now() + k_end_limit;
        while (pgbouncer_.has_paused() && std::chrono::steady_clock::now() < end) {
            if (!apply({.kind = PortState::Kind::open}, {}, true)) {
                std::this_thread::sleep_for(k_refresh_interval);
            }
        }
    }

    /// Returns false if the update must be repeated.
    bool apply(const PortState& state, const std::set<std::string>& cut, bool is_new) {
        if (!settings_.exec.empty() && !is_new && !has_failed_) {
            return true;
        }
        const auto failure = !settings_.exec.empty()        ? run_hook(settings_, state, cut)
                             : !settings_.pgbouncer.empty() ? pgbouncer_.apply(state, is_new)
                                                            : haproxy_.apply(state, cut);
        const std::string problem = escape_untrusted(trim(failure.value_or("")), 500);
        if (failure) {
            ++failures_;
            if (!has_failed_) {
                log(problem);
            }
        } else if (has_failed_) {
            log("works again");
        }
        has_failed_ = failure.has_value();
        if (!has_failed_) {
            log_pause(pgbouncer_.has_paused());
            log_warning(pgbouncer_.warning());
        }
        change([&] { problem_ = has_failed_ ? problem : warning_; });
        return !has_failed_;
    }

    /// The port's log does not show clients that wait in PgBouncer.
    void log_pause(bool is_paused) {
        const auto now = std::chrono::steady_clock::now();
        if (!is_paused && paused_at_) {
            log(settings_.database + " was paused for " +
                seconds_text(std::chrono::duration<double>(now - *paused_at_).count()));
        }
        paused_at_ = is_paused ? std::optional(paused_at_.value_or(now)) : std::nullopt;
    }

    void log_warning(const std::string& warning) {
        const std::string before = std::exchange(warning_, escape_untrusted(warning, 500));
        if (!warning_.empty() && warning_ != before) {
            log(warning_);
        }
    }

    void log(const std::string& text) { log_("driver of " + settings_.port + ": " + text); }

    const DriverSettings settings_;
    Haproxy haproxy_{settings_};
    Pgbouncer pgbouncer_{settings_};
    std::function<void(const std::string&)> log_;
    bool has_failed_ = false;
    std::string problem_;
    std::string warning_;
    std::optional<std::chrono::steady_clock::time_point> paused_at_;
    std::mutex mutex_;
    std::condition_variable changed_;
};

Driver::Driver(DriverSettings settings, std::function<void(const std::string&)> log)
    : settings_(settings), worker_(std::make_shared<Worker>(std::move(settings), std::move(log))) {
    patroni::start_thread([worker = worker_] { worker->run(); }).detach();
}

Driver::~Driver() {
    worker_->change([this] { worker_->is_over_ = true; });
}

void Driver::apply(const PortState& state) {
    worker_->change([&] { worker_->newest_ = state; });
}

void Driver::cut(const std::string& member) {
    worker_->change([&] { worker_->cut_.insert(member); });
}

void Driver::pause_for_restart() {
    if (!settings_.pgbouncer.empty() && settings_.pauses_on_stop) {
        worker_->change([this] { worker_->ends_with_pause_ = worker_->is_over_ = true; });
    }
}

bool Driver::is_pausing() const {
    return worker_->ends_with_pause_ && !worker_->has_ended_;
}

void Driver::end() const {
    worker_->end();
}

std::string Driver::problem() const {
    return worker_->problem();
}

std::uint64_t Driver::failures() const noexcept {
    return worker_->failures_;
}

}  // namespace patroni::router
