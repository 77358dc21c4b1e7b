#include "routing/lock_expiry.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "observe/dcs_contact.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace patroni::routing {
namespace {

using std::chrono::seconds;

constexpr seconds k_min_ttl{20};
/// Prevents overflows.
constexpr std::int64_t k_max_ttl_seconds = 86'400;
/// `GET /cluster` also advances `dcs_last_seen`. So a recent value says nothing about the HA loop,
/// which can be this late.
constexpr seconds k_slow_loop{2};

}  // namespace

seconds LockTiming::longest_ttl() const {
    return std::max(ttl, k_min_ttl);
}

LockTiming lock_timing(const Value& config) {
    const std::int64_t ttl = cluster_settings::number_in_effect(config, "ttl");
    return {.ttl = seconds(std::clamp<std::int64_t>(ttl, 1, k_max_ttl_seconds)),
            .loop_wait = cluster_settings::loop_wait(config)};
}

// Events

void LockExpiry::on_response(const MemberStatus& status, Time probed_at, Time now) {
    // Without any sign of a failover, a first response counts as it does at the start of a client.
    const bool is_first_result = !leader_.responded_at && !leader_.expects_failover;
    note_life_sign(probed_at, now);
    leader_.unverified_since.reset();
    // In failsafe mode, the HA loop keeps the replicas from a promotion without the DCS.
    if (status.dcs_last_seen.value_or(0) > 0 && !status.failsafe_mode_is_active) {
        const auto wall = wall_at(now);
        const seconds age =
            std::min(*observe::dcs_silence(status, wall), seconds(k_max_ttl_seconds));
        leader_.dcs_seen_at = now - (wall - std::chrono::floor<seconds>(wall)) - age;
    }
    // A Patroni that wakes up responds before its HA loop has continued.
    const bool is_outdated =
        leader_.dcs_seen_at && *leader_.dcs_seen_at + timing_.longest_ttl() <= now;
    if (holds_writes() && is_outdated) {
        return;
    }
    if (!holds_writes() || is_first_result || rules_out_failover(status)) {
        leader_.state = State::responding;
    } else {
        on_running_during_hold(now);
    }
    if (!holds_writes()) {
        leader_.standbys = observe::standbys_of(status);
    }
}

/// A replica becomes primary only with the lock, and only the lock holder enters failsafe mode.
/// After a failover, the standbys leave the former primary.
bool LockExpiry::rules_out_failover(const MemberStatus& status) const {
    return status.role == Role::replica || status.failsafe_mode_is_active ||
           (!leader_.standbys.empty() &&
            std::ranges::includes(observe::standbys_of(status), leader_.standbys));
}

void LockExpiry::on_unverified_response(Time probed_at, Time now) {
    note_life_sign(probed_at, now);
    leader_.unverified_since = leader_.unverified_since.value_or(now);
    if (holds_writes()) {
        on_running_during_hold(now);
    } else {
        leader_.state = State::responding;
    }
}

void LockExpiry::note_life_sign(Time probed_at, Time now) {
    leader_.silent_since = now;
    leader_.responded_at = probed_at;
    leader_.dcs_seen_at.reset();
    leader_.has_refused = false;
}

/// A running Patroni renews the lock, or else demotes its PostgreSQL. After a stop, it needs one HA
/// loop for that. Until then, it responds in the same way if another member has the lock.
void LockExpiry::on_running_during_hold(Time now) {
    if (leader_.state == State::expiring) {
        leader_.state = State::returning;
        leader_.returned_at = now;
    } else if (now >= leader_.returned_at + std::max(timing_.loop_wait, k_slow_loop)) {
        leader_.state = State::responding;
    }
}

/// A stopped Patroni never becomes `unreachable`, although it looks so when its queue is full.
void LockExpiry::on_failure(observe::LifeSign sign, Time probed_at, Time now) {
    if (sign == observe::LifeSign::running) {
        return on_unverified_response(probed_at, now);
    }
    leader_.unverified_since.reset();
    if (leader_.state == State::responding) {
        leader_.state = State::unreachable;
        leader_.failed_at = now;
    }
    const bool is_first_refusal =
        observe::may_be_killed(sign) && !std::exchange(leader_.has_refused, true);
    if (leader_.state == State::returning && is_first_refusal) {
        leader_.failed_at = now;  // It may have renewed the lock in between.
        return hold_writes(now);
    }
    if (leader_.state == State::stopped || holds_writes()) {
        return;
    }
    if (is_first_refusal) {  // It was probably running until now, whatever has failed before.
        leader_.state = State::stopped;
        leader_.failed_at = now;
    } else if (sign == observe::LifeSign::hung && now < leader_.failed_at + timing_.longest_ttl()) {
        leader_.state = State::stopped;
    }
}

/// Only a complete search can end a hold by time, because it would have found a new primary.
void LockExpiry::on_succession(const Succession& succession) {
    successor_ = succession.successor;
    unverified_successor_ = succession.unverified;
    dcs_missed_at_ = std::max(dcs_missed_at_, succession.dcs_missed_at);
    if (holds_writes() && succession.searched_at >= end_of_hold()) {
        end_hold();
    }
}

void LockExpiry::on_lock_read(Time read_at) {
    if (const auto due = lock_read_due(); due && read_at >= *due) {
        end_hold();
    }
}

void LockExpiry::hold_writes(Time now) {
    leader_.state = State::expiring;
    leader_.held_at = now;
    leader_.expects_failover = true;
}

void LockExpiry::end_hold() {
    leader_.state = has_returned() ? State::responding : State::overdue;
}

void LockExpiry::update(Time now) {
    if (is_probed_ && !leader_.silent_since) {
        leader_.silent_since = now;
    }
    if (const auto hold_at = due(); hold_at && now >= *hold_at) {
        if (leader_.state == State::responding) {
            leader_.failed_at = now;
        }
        leader_.state = State::expiring;
        leader_.held_at = now;
        leader_.expects_failover = false;
    }
    if (!holds_writes()) {
        return;
    }
    // During its promotion, a candidate can look like none. So only a presumed one can be refuted.
    leader_.expects_failover = leader_.expects_failover || successor_ == Successor::possible;
    if (is_paused_ || (!leader_.expects_failover && !may_fail_over())) {
        leader_.state = State::stopped;
    }
}

// Results

bool LockExpiry::lacks_successor() const noexcept {
    return leader_.state != State::responding && !holds_writes() && successor_ == Successor::none;
}

bool LockExpiry::may_have_lost_lock(Time now) const {
    return leader_.state != State::responding && !holds_writes() && leader_.responded_at &&
           now >= earliest_expiry() && successor_ != Successor::none;
}

/// When the DCS fails, `dcs_last_seen` ages until failsafe mode begins. The earliest expiry can
/// then pass between two probes, so a leader that is only slow gets its whole time.
std::optional<LockExpiry::Time> LockExpiry::due() const {
    const bool can_begin =
        leader_.state == State::stopped || (leader_.state == State::responding && is_probed_);
    if (!can_begin || !may_fail_over()) {
        return std::nullopt;
    }
    if (leader_.has_refused || !leader_.silent_since) {
        return earliest_expiry();
    }
    return std::max(earliest_expiry(), *leader_.silent_since + observe::k_leader_silence);
}

std::optional<LockExpiry::Time> LockExpiry::doubted_from() const {
    if (leader_.unverified_since) {
        return leader_.unverified_since;
    }
    if (leader_.state == State::responding) {
        const bool has_hung_loop =
            leader_.dcs_seen_at && !is_paused_ &&
            *leader_.dcs_seen_at + timing_.longest_ttl() <= leader_.silent_since;
        if (has_hung_loop) {
            return leader_.silent_since;
        }
        if (!is_probed_) {
            return std::nullopt;
        }
    }
    if (leader_.has_refused || leader_.state == State::unreachable || !leader_.silent_since) {
        return leader_.failed_at;
    }
    return *leader_.silent_since + observe::k_leader_silence;
}

std::optional<LockExpiry::Time> LockExpiry::hold_after_failure() const {
    return leader_.state == State::stopped ? due() : std::nullopt;
}

/// In Kubernetes, a member counts the `ttl` from the HA loop in which it has seen the renewal.
std::optional<LockExpiry::Time> LockExpiry::lock_read_due() const {
    if (has_returned()) {
        return leader_.returned_at;
    }
    if (leader_.state != State::stopped && leader_.state != State::expiring) {
        return std::nullopt;
    }
    return std::max(leader_.failed_at, dcs_missed_at_) + timing_.longest_ttl() +
           std::max(timing_.loop_wait, k_slow_loop);
}

bool LockExpiry::may_fail_over() const noexcept {
    return !is_paused_ && successor_ >= Successor::presumed;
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
    return std::max(leader_.held_at, dcs_missed_at_) + timing_.longest_ttl() +
           2 * timing_.loop_wait;
}

}  // namespace patroni::routing
