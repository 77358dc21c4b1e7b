#include "topology/lock_expiry.hpp"

#include "codec/dynamic_config.hpp"

#include <algorithm>
#include <cstdint>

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

constexpr int k_bad_gateway = 502;
constexpr int k_gateway_timeout = 504;

}  // namespace

LockTiming lock_timing(const Value& config) {
    const std::int64_t ttl = codec::number_in_effect(config, "ttl");
    return {.ttl = seconds(std::clamp<std::int64_t>(ttl, 1, k_max_ttl_seconds)),
            .loop_wait = codec::loop_wait(config)};
}

bool is_sign_of_stop(const Error& error) {
    switch (error.kind) {
        case ErrorKind::connect_refused:
        case ErrorKind::reset:
            return true;
        case ErrorKind::timeout:  // The kernel accepts connections for a hung process.
            return error.step == ErrorStep::tls || error.delivery != Delivery::not_sent;
        case ErrorKind::tls:  // A port forwarder accepts the connection, and then closes it.
            return error.tls_cause == TlsCause::not_tls;
        default:  // A proxy responds instead of Patroni.
            return error.http_status >= k_bad_gateway && error.http_status <= k_gateway_timeout;
    }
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
        const auto wall = std::chrono::floor<seconds>(clock_.wall);
        const seconds age = wall.time_since_epoch() - seconds(*status.dcs_last_seen);
        const seconds limit(k_max_ttl_seconds);
        leader_.dcs_seen_at = clock_.time - (clock_.wall - wall) - std::clamp(age, -limit, limit);
    }
    // A Patroni that wakes up responds as primary until its HA loop has read the DCS.
    const bool is_outdated = leader_.dcs_seen_at && *leader_.dcs_seen_at + longest_ttl() <= now;
    if (!holds_writes() || !is_outdated) {
        leader_.state = State::responding;
    }
}

void LockExpiry::on_failure(bool may_have_stopped, Time now) {
    if (leader_.state == State::responding) {
        leader_.state = State::unreachable;
        leader_.failed_at = now;
    }
    // A stopped Patroni stays stopped: when its queue is full, it looks unreachable.
    if (leader_.state == State::unreachable && may_have_stopped &&
        now < leader_.failed_at + longest_ttl()) {
        leader_.state = State::stopped;
    }
}

void LockExpiry::on_poll(bool has_candidate, std::optional<bool> is_paused) {
    is_paused_ = is_paused.value_or(is_paused_);
    if (has_candidate) {
        polls_without_candidate_ = 0;
    } else if (polls_without_candidate_ < k_polls_to_lose_candidate) {
        ++polls_without_candidate_;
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
    } else if (leader_.state == State::expiring && now >= end_of_hold()) {
        leader_.state = State::overdue;
    }
}

// Results

bool LockExpiry::lacks_successor() const noexcept {
    return leader_.state != State::responding && !holds_writes() &&
           polls_without_candidate_ >= k_polls_to_lose_candidate;
}

std::optional<LockExpiry::Time> LockExpiry::due() const {
    if (leader_.state == State::stopped && may_fail_over()) {
        return earliest_expiry();
    }
    if (leader_.state == State::expiring) {
        return end_of_hold();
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
    return !is_paused_ && polls_without_candidate_ < k_polls_to_lose_candidate;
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
