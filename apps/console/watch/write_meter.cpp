#include "console/watch/write_meter.hpp"

#include "rest/member_api.hpp"
#include "settings/setting_value.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <iterator>
#include <utility>
#include <vector>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::WallTime;

/// An outage would have been seen within this time: the longest interval of polls, and a poll.
constexpr std::chrono::seconds k_max_unnoticed{40};
/// A shorter absence of the console is like the interval of polls during a problem. After a longer
/// one, an upper limit would count a time as an outage of which nothing is known.
constexpr std::chrono::seconds k_max_absence{5};
constexpr std::chrono::milliseconds k_fresh_commit{1500};
/// The default of wal_sender_timeout has then closed the connection of a lost standby.
constexpr std::chrono::seconds k_max_doubt{70};

std::optional<WallTime> time_of(const std::optional<patroni::Timestamp>& timestamp) {
    return timestamp ? timestamp->time : std::nullopt;
}

bool receives_wal(const MemberHealth* member) {
    return member != nullptr && member->observed_at && member->state == "running" &&
           !member->has_reason(patroni::problem_kind::not_streaming) && member->is_stalled != true;
}

/// The time of the last response. A poll can end seconds later, because of a silent member.
WallTime last_response(const ClusterStatus& status) {
    WallTime last;
    for (const MemberHealth& member : status.members) {
        last = std::max(last, member.observed_at.value_or(last));
    }
    return last;
}

/// Returns the times of the last replayed commits of these members; empty `names`: of all.
std::vector<WallTime> commit_times(const ClusterStatus& status,
                                   const std::vector<std::string>& names,
                                   std::chrono::seconds clock_lag) {
    std::vector<WallTime> times;
    for (const MemberHealth& member : status.members) {
        const auto time = time_of(member.replayed_at);
        if (time && member.observed_at &&
            (names.empty() || std::ranges::count(names, member.name) > 0)) {
            times.push_back(*time + clock_lag);
        }
    }
    return times;
}

/// Returns the time of the standby's last commit, if that was made just before its response.
std::optional<WallTime> fresh_commit_of(const MemberHealth& member,
                                        std::chrono::seconds clock_lag) {
    const auto time = time_of(member.replayed_at);
    if (!time || !member.observed_at || *time + clock_lag <= *member.observed_at - k_fresh_commit) {
        return std::nullopt;
    }
    return *time + clock_lag;
}

/// True if commits were still arriving when the slowest member responded.
bool has_commit_until_the_end(const ClusterStatus& status, std::chrono::seconds clock_lag) {
    const auto times = commit_times(status, {}, clock_lag);
    return !times.empty() && std::ranges::max(times) > last_response(status) - k_fresh_commit;
}

/// Returns until when a poll shows the state of the primary. If its commits may be blocked, a slow
/// standby can already report one that was made after they have resumed.
WallTime end_of_evidence(const ClusterStatus& status, const MemberHealth* primary, WallTime now) {
    if (!status.sync || !status.sync->may_block_commits || primary == nullptr ||
        !primary->observed_at) {
        return now;
    }
    return std::min<WallTime>(now, *primary->observed_at + WriteMeter::k_margin);
}

/// Returns how many standbys must confirm a commit in quorum mode; nullopt: all, or unknown.
std::optional<std::size_t> quorum_confirmations(const ClusterStatus& status) {
    if (!status.sync || !status.sync->quorum_mode || !status.sync->quorum) {
        return std::nullopt;
    }
    const std::int64_t voters = std::ssize(status.sync->standbys);
    const std::int64_t quorum = *status.sync->quorum;
    if (quorum < 0 || quorum >= voters) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(voters - quorum);
}

/// A standby that Patroni stops gets the nosync tag first, and is replaced without an outage.
std::vector<std::string> needed_standbys(const ClusterStatus& status) {
    std::vector<std::string> names;
    if (status.sync && status.sync->commits_wait == true) {
        std::ranges::copy_if(status.sync->standbys, std::back_inserter(names),
                             [&](const auto& name) {
                                 const MemberHealth* member = status.find(name);
                                 return receives_wal(member) &&
                                        !patroni::settings::is_truthy(member->tags.find("nosync"));
                             });
    }
    return names;
}

}  // namespace

void WriteMeter::restore(Memory memory, WallTime watched_until) {
    state_ = std::move(memory);
    if (state_.is_writing) {  // It is stored only when it changes.
        state_.last_write_at = std::max(state_.last_write_at, {watched_until - k_max_unnoticed});
    }
    has_lost_lock_ = state_.down_since.has_value();  // It is unknown, so no crash is counted.
    downtime_ = {last_primary(), state_.proven};
    on_absence(watched_until);
}

void WriteMeter::on_absence(WallTime since) {
    state_.unseen_since = std::min(state_.unseen_since.value_or(since), since);
    state_.is_writing = false;
}

void WriteMeter::on_clock_set_back(WallTime now) {
    for (auto* time : {&state_.last_write_at, &state_.down_since}) {
        if (*time > now) {
            *time = now;
        }
    }
    state_.unseen += k_max_absence + k_margin;  // The true time is unknown.
    on_absence(now);
}

/// Polls are also missing while this host is isolated.
void WriteMeter::end_absence(WallTime now) {
    if (const auto last = std::exchange(polled_at_, now); last && now - *last > k_max_unnoticed) {
        on_absence(*last);
    }
    const auto since = std::exchange(state_.unseen_since, std::nullopt);
    if (!since) {
        return;
    }
    state_.unseen += std::chrono::ceil<std::chrono::milliseconds>(std::chrono::abs(now - *since));
    state_.unseen_until = now;
    downtime_ = {last_primary(), downtime_.longest()};
}

void WriteMeter::skip_to(const std::string& primary, WallTime at) {
    state_ = {};
    state_.primary = primary;
    state_.last_write_at = at;
    downtime_ = {last_primary(), at};
    on_absence(at);
}

ProvenDowntime::Primary WriteMeter::last_primary() const {
    return {.name = state_.primary, .clock_lag = state_.clock_lag, .is_busy = state_.is_busy};
}

/// A commit on another standby may still be waiting for the synchronous ones.
std::optional<WallTime> WriteMeter::last_commit(const ClusterStatus& status) const {
    // Patroni may have replaced a standby since the last evidence.
    const auto& names =
        state_.standbys.empty() && status.sync ? status.sync->standbys : state_.standbys;
    auto times = commit_times(status, names, state_.clock_lag);
    if (times.empty()) {
        return std::nullopt;
    }
    std::ranges::sort(times, std::greater());
    if (names.empty()) {
        return times.front();
    }
    const std::size_t needed = quorum_confirmations(status).value_or(times.size());
    return times[std::min(needed, times.size()) - 1];
}

bool WriteMeter::has_fresh_commit(const ClusterStatus& status) const {
    return std::ranges::any_of(status.members, [&](const MemberHealth& member) {
        return fresh_commit_of(member, state_.clock_lag).has_value();
    });
}

/// A lost standby cannot report its last commit. The clients of a busy primary all begin to wait
/// within a moment, so the last commit on another standby estimates that time. If further commits
/// arrive, clients go on connecting, and the time means nothing. Returns true if the commits have
/// stopped.
bool WriteMeter::note_waiting_commit(const ClusterStatus& status) {
    const auto times = commit_times(status, {}, state_.clock_lag);
    if (!state_.is_busy || times.empty() || !has_lost_standby(status)) {
        return false;
    }
    const WallTime commit = std::ranges::max(times);
    waiting_commit_ = waiting_commit_.value_or(commit);
    if (has_fresh_commit(status)) {
        return false;
    }
    if (commit == waiting_commit_ && commit <= state_.down_since.value_or(commit) &&
        commit > state_.last_write_at) {
        state_.confirmed_write_at = std::exchange(state_.last_write_at, commit);
        state_.is_estimate = true;
    }
    return true;
}

/// The Patroni of a new primary can be too busy to respond for many seconds after its promotion.
void WriteMeter::note_resumed_commits(const ClusterStatus& status) {
    const auto reported_at = report_of_new_commit(status);
    const MemberHealth* leader = status.find(status.lock_holder.value_or(""));
    if (!reported_at || leader == nullptr || resumed_at_ < state_.last_write_at) {
        resumed_at_.reset();
    }
    if (!resumed_at_ && leader != nullptr && !leader->observed_at) {
        resumed_at_ = reported_at;
    }
}

/// Returns when all synchronous standbys, or else any standby, had reported a commit of the last
/// moment. The response of another member can be seconds later.
std::optional<WallTime> WriteMeter::report_of_new_commit(const ClusterStatus& status) const {
    const auto names = status.sync ? status.sync->standbys : std::vector<std::string>();
    std::vector<WallTime> reports;
    for (const MemberHealth& member : status.members) {
        const bool is_witness = names.empty() || std::ranges::count(names, member.name) > 0;
        if (is_witness && fresh_commit_of(member, state_.clock_lag) > state_.last_write_at) {
            reports.push_back(*member.observed_at);
        }
    }
    if (reports.empty() || reports.size() < names.size()) {
        return std::nullopt;
    }
    return names.empty() ? std::ranges::min(reports) : std::ranges::max(reports);
}

bool WriteMeter::has_restarted(const MemberHealth& primary) const {
    const auto started = time_of(primary.postmaster_start_time);
    // The stored time has only milliseconds.
    return started && state_.primary_started_at &&
           *started - *state_.primary_started_at > std::chrono::milliseconds(1);
}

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

/// Then commits have waited from its failure until Patroni has replaced it.
bool WriteMeter::has_lost_standby(const ClusterStatus& status) const {
    const auto is_lost = [&](const std::string& name) { return !receives_wal(status.find(name)); };
    return status.sync && status.sync->quorum_mode
               ? !state_.standbys.empty() && std::ranges::all_of(state_.standbys, is_lost)
               : std::ranges::any_of(state_.standbys, is_lost);
}

/// A slow poll has the DCS of its end. That can name a standby which the primary has got only after
/// its response.
bool WriteMeter::precedes_first_standby(const MemberHealth& primary) const {
    return state_.standbys.empty() && primary.observed_at < sync_changed_at_;
}

/// Returns the time of the last commit if it is evidence of the last primary.
std::optional<WallTime> WriteMeter::note_commit(const ClusterStatus& status, WallTime until) {
    const MemberHealth* primary = status.find(state_.primary);
    if (primary != nullptr && primary->observed_at && has_restarted(*primary)) {
        until = std::min(until, *time_of(primary->postmaster_start_time) + state_.clock_lag);
    }
    const auto commit = last_commit(status);
    if (!commit || *commit > std::min(until, state_.down_since.value_or(until))) {
        return std::nullopt;
    }
    if (commit > state_.last_write_at) {
        state_.last_write_at = commit;
        state_.quiet_since.reset();
        const auto unseen_after =
            std::chrono::ceil<std::chrono::milliseconds>(state_.unseen_until - *commit);
        state_.unseen = std::clamp(unseen_after, std::chrono::milliseconds(0), state_.unseen);
    }
    return commit;
}

void WriteMeter::on_poll(const ClusterStatus& status, bool is_down, WallTime now,
                         std::optional<WallTime> changed_at) {
    state_.is_writing = false;
    end_absence(now);
    // It is unknown since when another primary has committed, unless the lock was seen to move.
    const bool has_other = std::ranges::any_of(
        status.primaries_seen, [&](const std::string& name) { return name != state_.primary; });
    const bool may_be_of_other = changed_at ? state_.unseen.count() > 0 : has_other;
    const MemberHealth* primary = status.find(state_.primary);
    const WallTime seen_until = end_of_evidence(status, primary, now);
    const auto commit =
        may_be_of_other ? std::nullopt : note_commit(status, changed_at.value_or(seen_until));
    const bool have_commits_stopped = !has_other && note_waiting_commit(status);
    note_resumed_commits(status);
    downtime_.on_poll(status, is_down, now);
    downtime_.forget_until(state_.last_write_at.value_or(now));
    state_.proven = downtime_.longest();
    const bool is_seen = primary != nullptr && primary->observed_at;
    // Sessions go on while Patroni or the postmaster is hung, even without a lock.
    const bool commits = (!is_seen || primary->state == "unknown") &&
                         commit > last_response(status) - k_fresh_commit &&
                         !status.has_problem(patroni::problem_kind::writes_wait);
    const bool is_hung = primary != nullptr && primary->is_postgres_hung;
    const bool is_demoted = is_seen && status.primaries_seen.empty() && !status.standby_leader;
    const bool is_in_doubt = status.sync && status.sync->may_block_commits && !needs_no_standby_;
    const bool is_blocked = is_in_doubt && is_seen && !precedes_first_standby(*primary) &&
                            (have_commits_stopped || !has_connected_standby(*primary));
    was_blocked_ =
        was_blocked_ || is_in_doubt || status.has_problem(patroni::problem_kind::writes_wait);
    if (is_in_doubt && has_other) {
        blocked_successor_ = status.primary.value_or("");
    }
    if (state_.primary.empty() || commits || !(is_down || is_hung || is_demoted || is_blocked)) {
        return;
    }
    state_.down_since = state_.down_since.value_or(seen_until);
    has_stopped_ =
        has_stopped_ || (is_seen && primary->state != "running" && primary->state != "unknown");
    has_lost_lock_ = has_lost_lock_ || status.lock_holder != state_.primary;
    if (!state_.is_planned) {
        state_.is_planned = is_seen && primary->state == "restarting";
    }
}

/// After `k_max_doubt`, a standby that is still connected only cannot be reached from here. Without
/// such a standby, only new commits end the doubt.
bool WriteMeter::may_be_blocked(const ClusterStatus& status, WallTime now) {
    const bool is_in_doubt = status.sync && status.sync->may_block_commits;
    in_doubt_since_ = is_in_doubt ? std::optional(in_doubt_since_.value_or(now)) : std::nullopt;
    if (!in_doubt_since_) {
        needs_no_standby_ = false;
        return false;
    }
    if (now - *in_doubt_since_ < k_max_doubt) {
        return true;
    }
    const MemberHealth* primary = status.leader();
    if (primary == nullptr || has_connected_standby(*primary)) {
        return false;
    }
    needs_no_standby_ = needs_no_standby_ || has_fresh_commit(status);
    return !needs_no_standby_;
}

void WriteMeter::on_lock_lost(std::optional<bool> is_planned) {
    // The primary of a switchover stops before it releases the lock.
    if (!std::exchange(has_lost_lock_, true) || is_planned == true) {
        state_.is_planned = is_planned;
    }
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
    const WallTime now = *primary.observed_at;
    const bool is_same = primary.name == state_.primary;
    const bool has_stopped = has_stopped_ || (is_same && has_restarted(primary));
    const bool was_blocked = is_same && has_lost_standby(status);
    const auto is_replaced = [&](const std::string& name) {
        return !status.sync || std::ranges::count(status.sync->standbys, name) == 0;
    };
    const bool was_down = state_.down_since || has_stopped || !is_same ||
                          (was_blocked && std::ranges::any_of(state_.standbys, is_replaced));
    std::optional<Outage> outage;
    if (!state_.primary.empty() && state_.last_write_at && was_down) {
        outage = {.began = std::min(*state_.last_write_at, now) - k_margin,
                  .old_leader = state_.primary,
                  .is_planned = state_.is_planned,
                  .is_crash = is_same && has_stopped && !has_lost_lock_ && !needed_restart_ &&
                              state_.is_planned != true,
                  .is_estimate = state_.is_estimate,
                  .limits = {.at_least = state_.proven.length()}};
        if (const auto started = missed_restart(primary)) {
            outage->began = *started - k_margin;
        } else if (state_.unseen <= k_max_absence && !needs_no_standby_) {
            // The DCS and the progress of a standby can be newer than the primary's response.
            WallTime end = now;
            const bool have_commits_waited = is_same && (was_blocked || was_blocked_);
            if (have_commits_waited || primary.name == blocked_successor_) {
                end = has_commit_until_the_end(status, state_.clock_lag)
                          ? std::max(now, sync_changed_at_.value_or(now))
                          : poll_end;
            }
            end = std::min(end, resumed_at_.value_or(end));
            set_length(*outage, end);
            if ((have_commits_waited && !has_stopped) || has_gone_quiet()) {
                include_quiet_time(*outage, end);
            }
        }
    }
    // The state may be as old as the request.
    const WallTime asked_at = now - primary.round_trip.value_or(std::chrono::microseconds(0));
    const WallTime earliest_wait = outage ? asked_at : state_.quiet_since.value_or(WallTime());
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
    waiting_commit_.reset();
    resumed_at_.reset();
    blocked_successor_.clear();
    needed_restart_ = primary.pending_restart == true;
    has_lost_lock_ = has_stopped_ = was_blocked_ = false;
    return outage;
}

}  // namespace console
