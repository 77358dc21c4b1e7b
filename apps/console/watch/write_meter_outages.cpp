// The part of WriteMeter that ends an outage when a primary accepts writes again.
#include "console/watch/commit_evidence.hpp"
#include "console/watch/write_meter.hpp"
#include "rest/member_api.hpp"

#include <algorithm>

namespace console {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::WallTime;

/// Returns the start of a primary that has been restarted before the last evidence of a write. Its
/// standbys have reported those commits while it did not respond.
std::optional<WallTime> WriteMeter::missed_restart(const MemberHealth& primary) const {
    if (primary.name != state_.primary || !has_restarted(primary) || state_.down_since) {
        return std::nullopt;
    }
    const WallTime started = *time_of(primary.postmaster_start_time) + state_.clock_lag;
    if (started + patroni::rest::k_max_clock_error >= state_.last_write_at) {
        return std::nullopt;
    }
    return started;
}

void WriteMeter::set_length(Outage& outage, WallTime end) const {
    using std::chrono::milliseconds;
    outage.length = std::chrono::ceil<milliseconds>(end - outage.began);
    outage.limits.at_least = std::min(outage.limits.at_least, *outage.length);
    if (!outage.is_estimate) {
        outage.limits.at_most = outage.length;
    } else if (state_.confirmed_write_at) {
        outage.limits.at_most =
            std::chrono::ceil<milliseconds>(end - *state_.confirmed_write_at + k_margin);
    }
}

/// True if the commits of a busy primary have stopped before its last response. They may have
/// waited since then, whatever has happened afterwards. Waiting commits are also a reason for a
/// switchover.
bool WriteMeter::has_gone_quiet() const {
    if (!state_.quiet_since || !state_.busy_at || !state_.last_write_at) {
        return false;
    }
    return *state_.last_write_at - *state_.quiet_since > k_margin &&
           *state_.last_write_at - *state_.busy_at < k_max_doubt;
}

/// If only the confirmations of a standby are lost, commits wait although the cluster looks idle.
void WriteMeter::include_quiet_time(Outage& outage, WallTime end) const {
    if (outage.limits.at_most && state_.quiet_since) {
        const auto longest =
            std::chrono::ceil<std::chrono::milliseconds>(end - *state_.quiet_since);
        outage.limits.at_most = std::max(*outage.limits.at_most, longest + k_margin);
        outage.is_estimate = outage.is_estimate || outage.limits.at_most > outage.length;
    }
}

std::optional<Outage> WriteMeter::on_writer(const ClusterStatus& status,
                                            const MemberHealth& primary, WallTime poll_end) {
    std::optional<Outage> outage;
    if (was_down(status, primary)) {
        outage = ended_outage(status, primary, poll_end);
    }
    begin_writes(status, primary, outage.has_value());
    return outage;
}

bool WriteMeter::has_stopped(const MemberHealth& primary) const {
    return signs_.has_stopped || (primary.name == state_.primary && has_restarted(primary));
}

bool WriteMeter::was_down(const ClusterStatus& status, const MemberHealth& primary) const {
    if (state_.primary.empty() || !state_.last_write_at) {
        return false;
    }
    if (state_.down_since || primary.name != state_.primary || has_stopped(primary)) {
        return true;
    }
    const auto is_replaced = [&](const std::string& name) {
        return !status.sync || std::ranges::count(status.sync->standbys, name) == 0;
    };
    return has_lost_standby(status) && std::ranges::any_of(state_.standbys, is_replaced);
}

bool WriteMeter::is_crash(const MemberHealth& primary) const {
    if (primary.name != state_.primary || !has_stopped(primary) || signs_.has_lost_lock) {
        return false;
    }
    return !needed_restart_ && state_.is_planned != true;
}

Outage WriteMeter::ended_outage(const ClusterStatus& status, const MemberHealth& primary,
                                WallTime poll_end) const {
    Outage outage{.began = std::min(*state_.last_write_at, *primary.observed_at) - k_margin,
                  .old_leader = state_.primary,
                  .is_planned = state_.is_planned,
                  .is_crash = is_crash(primary),
                  .is_estimate = state_.is_estimate,
                  .limits = {.at_least = state_.proven.length()},
                  .has_kept_running = primary.name == state_.primary && !has_stopped(primary) &&
                                      !signs_.was_unseen && !signs_.has_lost_lock};
    if (const auto started = missed_restart(primary)) {
        outage.began = *started - k_margin;
        return outage;
    }
    if (state_.unseen > k_max_absence || doubt_ == Doubt::refuted) {  // Its end was not seen.
        return outage;
    }
    const bool have_commits_waited =
        primary.name == state_.primary && (signs_.may_have_waited || has_lost_standby(status));
    WallTime end = *primary.observed_at;
    // A new primary has no connections of lost standbys.
    const bool may_still_wait =
        primary.name == signs_.blocked_successor && !has_connected_standby(primary);
    if (have_commits_waited || may_still_wait) {
        end = end_of_wait(status, end, poll_end);
    }
    end = std::min(end, signs_.resumed_at.value_or(end));
    set_length(outage, end);
    if ((have_commits_waited && !has_stopped(primary)) || has_gone_quiet()) {
        include_quiet_time(outage, end);
    }
    return outage;
}

/// The DCS and the progress of a standby can be newer than the primary's response.
WallTime WriteMeter::end_of_wait(const ClusterStatus& status, WallTime responded_at,
                                 WallTime poll_end) const {
    if (!is_at_end_of_poll(latest_commit(status, state_.clock_lag), status)) {
        return poll_end;
    }
    return std::max(responded_at, sync_changed_at_.value_or(responded_at));
}

void WriteMeter::begin_writes(const ClusterStatus& status, const MemberHealth& primary,
                              bool is_after_outage) {
    // The state may be as old as the request.
    const WallTime asked_at =
        *primary.observed_at - primary.round_trip.value_or(std::chrono::microseconds(0));
    const WallTime earliest_wait =
        is_after_outage ? asked_at : state_.quiet_since.value_or(WallTime());
    const auto busy_at = state_.busy_at;
    state_ = {.primary = primary.name,
              .primary_started_at = time_of(primary.postmaster_start_time),
              .last_write_at = asked_at,
              .down_since = {},
              .is_planned = {},
              .is_writing = true,
              .clock_lag = primary.clock_lag.value_or(std::chrono::seconds(0)),
              .standbys = needed_standbys(status)};
    state_.is_busy = has_fresh_commit(status);
    state_.busy_at = state_.is_busy ? asked_at : busy_at;
    if (!state_.standbys.empty()) {
        state_.quiet_since = std::max<WallTime>(
            {earliest_wait, last_commit(status).value_or(earliest_wait), asked_at - k_max_doubt});
    }
    downtime_ = {last_primary(), asked_at};
    signs_ = {};
    needed_restart_ = primary.pending_restart == true;
}

}  // namespace console
