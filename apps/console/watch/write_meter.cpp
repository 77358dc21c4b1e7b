#include "console/watch/write_meter.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::WallTime;

/// An outage would have been seen within this time: the longest interval of polls, and a poll.
constexpr std::chrono::seconds k_max_unnoticed{40};
/// After a longer absence of the console, an upper limit would mostly measure that absence.
constexpr std::chrono::minutes k_max_absence{2};
constexpr std::chrono::milliseconds k_fresh_commit{1500};

std::optional<WallTime> time_of(const std::optional<patroni::Timestamp>& timestamp) {
    return timestamp ? timestamp->time : std::nullopt;
}

}  // namespace

void WriteMeter::restore(Memory memory, WallTime watched_until) {
    state_ = std::move(memory);
    unseen_since_ = watched_until;
    has_lost_lock_ = state_.down_since.has_value();  // It is unknown, so no crash is counted.
}

void WriteMeter::skip_to(const std::string& primary, WallTime at) {
    state_ = {};
    state_.primary = primary;
    state_.last_write_at = at;
}

/// A commit on another standby may still be waiting for the synchronous ones.
std::optional<WallTime> WriteMeter::last_commit(const ClusterStatus& status) const {
    const bool is_synchronous = status.sync && !status.sync->standbys.empty();
    std::vector<WallTime> times;
    for (const MemberHealth& member : status.members) {
        const auto time = time_of(member.replayed_at);
        if (time && member.observed_at &&
            (!is_synchronous || std::ranges::count(status.sync->standbys, member.name) > 0)) {
            times.push_back(*time + clock_lag_);
        }
    }
    if (times.empty()) {
        return std::nullopt;
    }
    return is_synchronous ? std::ranges::min(times) : std::ranges::max(times);
}

bool WriteMeter::has_restarted(const MemberHealth& primary) const {
    const auto started = time_of(primary.postmaster_start_time);
    // The stored time has only milliseconds.
    return started && state_.primary_started_at &&
           *started - *state_.primary_started_at > std::chrono::milliseconds(1);
}

void WriteMeter::on_poll(const ClusterStatus& status, bool is_down, WallTime until) {
    const MemberHealth* primary = status.find(state_.primary);
    const bool is_seen = primary != nullptr && primary->observed_at;
    if (is_seen && has_restarted(*primary)) {
        until = std::min(until, *time_of(primary->postmaster_start_time) + clock_lag_);
    }
    const auto commit = last_commit(status);
    if (commit && *commit <= std::min(until, state_.down_since.value_or(until))) {
        state_.last_write_at = std::max(state_.last_write_at, commit);
    }
    // PostgreSQL goes on without a lock while its Patroni is hung.
    const bool commits = !is_seen && commit && *commit > until - k_fresh_commit &&
                         !status.has_problem(patroni::problem_kind::writes_wait);
    const bool has_stopped = is_seen && primary->state != "running";
    const bool is_demoted = is_seen && status.primaries_seen.empty() && !status.standby_leader;
    if (state_.primary.empty() || !((is_down && !commits) || is_demoted)) {
        return;
    }
    const bool is_new = !state_.down_since;
    state_.down_since = state_.down_since.value_or(until);
    has_stopped_ = has_stopped_ || has_stopped;
    has_lost_lock_ = has_lost_lock_ || status.lock_holder != state_.primary;
    if (const auto unseen = std::exchange(unseen_since_, std::nullopt); unseen && is_new) {
        state_.last_write_at =
            std::max(state_.last_write_at, std::optional(*unseen - k_max_unnoticed));
    }
    if (!state_.is_planned) {
        state_.is_planned = is_seen && primary->state == "restarting";
    }
}

void WriteMeter::on_lock_lost(std::optional<bool> is_planned) {
    // The primary of a switchover stops before it releases the lock.
    if (!std::exchange(has_lost_lock_, true) || is_planned == true) {
        state_.is_planned = is_planned;
    }
}

std::optional<Outage> WriteMeter::on_writer(const MemberHealth& primary) {
    const WallTime now = *primary.observed_at;
    const bool is_same = primary.name == state_.primary;
    const bool has_stopped = has_stopped_ || (is_same && has_restarted(primary));
    std::optional<Outage> outage;
    if (state_.last_write_at && (state_.down_since || has_stopped || !is_same)) {
        WallTime began = *state_.last_write_at;
        if (unseen_since_ && !state_.down_since) {
            began = std::max(began, *unseen_since_ - k_max_unnoticed);
        }
        outage = {.began = std::min(began, now),
                  .old_leader = state_.primary,
                  .is_planned = state_.is_planned,
                  .is_crash = is_same && has_stopped && !has_lost_lock_ && !needed_restart_ &&
                              state_.is_planned != true};
        if (!unseen_since_ || now - *unseen_since_ <= k_max_absence) {
            outage->length = std::chrono::ceil<std::chrono::milliseconds>(now - outage->began);
        }
    }
    // The state may be as old as the request.
    const WallTime asked_at = now - primary.round_trip.value_or(std::chrono::microseconds(0));
    state_ = {.primary = primary.name,
              .primary_started_at = time_of(primary.postmaster_start_time),
              .last_write_at = asked_at,
              .down_since = {},
              .is_planned = {}};
    clock_lag_ = primary.clock_lag.value_or(std::chrono::seconds(0));
    needed_restart_ = primary.pending_restart == true;
    has_lost_lock_ = has_stopped_ = false;
    unseen_since_.reset();
    return outage;
}

}  // namespace console
