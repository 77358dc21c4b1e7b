#include "topology/lock_expiry.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "topology/dcs_contact.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace patroni::topology {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// Patroni raises a lower `ttl` to this since 3.2.
constexpr seconds k_min_ttl{20};
/// Prevents overflows.
constexpr std::int64_t k_max_ttl_seconds = 86'400;
/// `GET /cluster` also advances `dcs_last_seen`. So a recent value says nothing about the HA loop,
/// which can be this late.
constexpr seconds k_slow_loop{2};
/// A probe of a hung Patroni has its result after one and a half seconds.
constexpr seconds k_time_for_probe{2};
/// A last probe finds a Patroni that was restarted in time.
constexpr milliseconds k_time_for_last_probe{700};
/// More frequent probes would leave nothing of the request budget for the polls.
constexpr seconds k_min_probe_interval{4};

}  // namespace

LockTiming lock_timing(const Value& config) {
    const std::int64_t ttl = settings::number_in_effect(config, "ttl");
    return {.ttl = seconds(std::clamp<std::int64_t>(ttl, 1, k_max_ttl_seconds)),
            .loop_wait = settings::loop_wait(config)};
}

// Events

void LockExpiry::on_response(const MemberStatus& status, Time probed_at, Time now) {
    // A poll reports late, because it waits for its slowest member.
    if (probed_at < std::max(leader_.failed_at, leader_.responded_at.value_or(Time()))) {
        return;
    }
    is_paused_ = status.paused;
    leader_.responded_at = probed_at;
    leader_.dcs_seen_at.reset();
    // In failsafe mode, the HA loop keeps the replicas from a promotion without the DCS.
    if (status.dcs_last_seen.value_or(0) > 0 && !status.failsafe_mode_is_active) {
        const auto wall = clock_.wall + std::chrono::floor<milliseconds>(now - clock_.time);
        const seconds age = std::min(*dcs_silence(status, wall), seconds(k_max_ttl_seconds));
        leader_.dcs_seen_at = now - (wall - std::chrono::floor<seconds>(wall)) - age;
    }
    // A Patroni that wakes up responds as primary until its HA loop has read the DCS.
    const bool is_outdated = leader_.dcs_seen_at && *leader_.dcs_seen_at + longest_ttl() <= now;
    if (!holds_writes() || !is_outdated) {
        leader_.state = State::responding;
        leader_.has_refused = false;
    }
}

/// A stopped Patroni never becomes `unreachable`, although it looks so when its queue is full.
void LockExpiry::on_failure(StopSign sign, Time now) {
    if (leader_.state == State::responding) {
        leader_.state = State::unreachable;
        leader_.failed_at = now;
    }
    const bool is_first_refusal =
        sign == StopSign::refused && !std::exchange(leader_.has_refused, true);
    if (leader_.state == State::stopped || leader_.state == State::expiring) {
        return;
    }
    if (is_first_refusal) {  // It was probably running until now, whatever has failed before.
        leader_.state = State::stopped;
        leader_.failed_at = now;
    } else if (sign == StopSign::no_response && now < leader_.failed_at + longest_ttl()) {
        leader_.state = State::stopped;
    }
}

/// Only a poll can end a hold by time, because it would have found a new primary.
void LockExpiry::on_poll(Successor successor, std::optional<bool> is_paused, Time polled_at) {
    is_paused_ = is_paused.value_or(is_paused_);
    // One poll can miss a candidate whose REST API is busy.
    const bool was_missed = successor == Successor::unknown && successor_ == Successor::possible;
    has_candidate_ = successor == Successor::possible || was_missed;
    successor_ = successor;
    if (holds_writes() && polled_at >= end_of_hold()) {
        leader_.state = State::overdue;
    }
}

void LockExpiry::on_lock_read(Time read_at) {
    if (const auto due = lock_read_due(); due && read_at >= *due) {
        leader_.state = State::overdue;
    }
}

/// A hold does not end for lack of a candidate: during its promotion, a member can look like none.
void LockExpiry::update(Time now) {
    if (leader_.state == State::stopped && may_fail_over() && now >= earliest_expiry()) {
        leader_.state = State::expiring;
        leader_.held_at = now;
    } else if (leader_.state == State::expiring && is_paused_) {
        leader_.state = State::stopped;
    }
}

// Results

bool LockExpiry::lacks_successor() const noexcept {
    return leader_.state != State::responding && !holds_writes() && successor_ == Successor::none;
}

std::optional<LockExpiry::Time> LockExpiry::due() const {
    if (leader_.state == State::stopped && may_fail_over()) {
        return earliest_expiry();
    }
    return std::nullopt;
}

std::optional<LockExpiry::Time> LockExpiry::probe_due() const {
    if (!leader_.responded_at || !may_fail_over()) {
        return std::nullopt;
    }
    if (leader_.state == State::responding) {
        return std::max(earliest_expiry() - k_time_for_probe,
                        *leader_.responded_at + k_min_probe_interval);
    }
    if (leader_.state == State::stopped) {
        return earliest_expiry() - k_time_for_last_probe;
    }
    return std::nullopt;
}

/// In Kubernetes, a member counts the `ttl` from the HA loop in which it has seen the renewal.
std::optional<LockExpiry::Time> LockExpiry::lock_read_due() const {
    if (leader_.state != State::stopped && leader_.state != State::expiring) {
        return std::nullopt;
    }
    return leader_.failed_at + longest_ttl() + std::max(timing_.loop_wait, k_slow_loop);
}

bool LockExpiry::may_fail_over() const noexcept {
    return !is_paused_ && has_candidate_;
}

/// Each HA loop reads the DCS, and then renews the lock. Patroni can stop between the two, so only
/// the renewal of the loop before is certain.
LockExpiry::Time LockExpiry::earliest_expiry() const {
    if (!leader_.responded_at) {
        return leader_.failed_at;
    }
    const Time last_loop = leader_.dcs_seen_at.value_or(*leader_.responded_at - timing_.loop_wait);
    return std::min(last_loop, *leader_.responded_at - k_slow_loop) - timing_.loop_wait +
           timing_.ttl;
}

/// The lock expires within `ttl`. The replicas then have two HA loops for a promotion.
LockExpiry::Time LockExpiry::end_of_hold() const {
    return leader_.held_at + longest_ttl() + 2 * timing_.loop_wait;
}

seconds LockExpiry::longest_ttl() const {
    return std::max(timing_.ttl, k_min_ttl);
}

}  // namespace patroni::topology
