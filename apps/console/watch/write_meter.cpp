#include "console/watch/write_meter.hpp"

#include "console/watch/commit_evidence.hpp"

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

bool commits_may_wait(const ClusterStatus& status) {
    return status.sync && status.sync->may_block_commits;
}

/// After the reboot of a standby, the primary lists its old connection until TCP notices that.
/// Patroni can make it synchronous, although the standby itself reports that it does not stream.
bool has_dead_connection(const ClusterStatus& status) {
    const MemberHealth* primary = status.leader();
    if (primary == nullptr || (status.sync && status.sync->quorum_mode)) {
        return false;
    }
    return std::ranges::any_of(primary->replication, [&](const auto& connection) {
        const MemberHealth* standby = status.find(connection.application_name);
        return connection.sync_state == "sync" && standby != nullptr && standby->observed_at &&
               standby->has_reason(patroni::problem_kind::not_streaming);
    });
}

/// Returns until when a poll shows the state of the primary. If its commits may be blocked, a slow
/// standby can already report one that was made after they have resumed.
WallTime end_of_evidence(const ClusterStatus& status, const MemberHealth* primary, WallTime now) {
    if (!commits_may_wait(status) || primary == nullptr || !primary->observed_at) {
        return now;
    }
    return std::min<WallTime>(now, *primary->observed_at + WriteMeter::k_margin);
}

}  // namespace

void WriteMeter::restore(Memory memory, WallTime watched_until) {
    state_ = std::move(memory);
    if (state_.is_writing) {  // It is stored only when it changes.
        state_.last_write_at = std::max(state_.last_write_at, {watched_until - k_max_unnoticed});
    }
    signs_.has_lost_lock = state_.down_since.has_value();  // It is unknown, so no crash is counted.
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

std::optional<WallTime> WriteMeter::last_commit(const ClusterStatus& status) const {
    // Patroni may have replaced a standby since the last evidence.
    if (state_.standbys.empty() && status.sync) {
        return confirmed_commit(status, status.sync->standbys, state_.clock_lag);
    }
    return confirmed_commit(status, state_.standbys, state_.clock_lag);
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
    const auto latest = latest_commit(status, state_.clock_lag);
    if (!state_.is_busy || !latest || !has_lost_standby(status)) {
        return false;
    }
    const WallTime commit = *latest;
    signs_.waiting_commit = signs_.waiting_commit.value_or(commit);
    if (has_fresh_commit(status)) {
        return false;
    }
    if (commit == signs_.waiting_commit && commit <= state_.down_since.value_or(commit) &&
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
    if (!reported_at || leader == nullptr || signs_.resumed_at < state_.last_write_at) {
        signs_.resumed_at.reset();
    }
    if (!signs_.resumed_at && leader != nullptr &&
        (!leader->observed_at || leader->state == "unknown")) {
        signs_.resumed_at = reported_at;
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

/// Then commits have waited from its failure until Patroni has replaced it.
bool WriteMeter::has_lost_standby(const ClusterStatus& status) const {
    const auto is_lost = [&](const std::string& name) { return !receives_wal(status.find(name)); };
    if (status.sync && status.sync->quorum_mode) {
        return !state_.standbys.empty() && std::ranges::all_of(state_.standbys, is_lost);
    }
    return std::ranges::any_of(state_.standbys, is_lost);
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
    // The other standbys also replay the commits that follow the replacement of a lost one.
    if (has_lost_standby(status) && sync_changed_at_ > state_.last_write_at) {
        until = std::min<WallTime>(until, *sync_changed_at_ - k_margin);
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
    const MemberHealth* primary = status.find(state_.primary);
    const WallTime seen_until = end_of_evidence(status, primary, now);
    const bool has_other_primary = std::ranges::any_of(
        status.primaries_seen, [&](const std::string& name) { return name != state_.primary; });

    // It is unknown since when another primary has committed, unless the lock was seen to move.
    std::optional<WallTime> commit;
    if (changed_at && state_.unseen.count() <= 0) {
        commit = note_commit(status, *changed_at);
    } else if (!changed_at && !has_other_primary) {
        commit = note_commit(status, seen_until);
    }
    const bool have_commits_stopped = !has_other_primary && note_waiting_commit(status);
    note_resumed_commits(status);
    downtime_.on_poll(status, is_down, now);
    downtime_.forget_until(state_.last_write_at.value_or(now));
    state_.proven = downtime_.longest();

    if (is_in_doubt(status) || status.has_problem(patroni::problem_kind::writes_wait)) {
        signs_.may_have_waited = true;
    }
    if (is_in_doubt(status) && has_other_primary) {
        signs_.blocked_successor = status.primary.value_or("");
    }
    if (state_.primary.empty() || commits_without_patroni(status, commit)) {
        return;
    }
    if (is_down || shows_outage(status, have_commits_stopped)) {
        note_outage(status, seen_until);
    }
}

/// Sessions go on while Patroni or the postmaster is hung, even without a lock.
bool WriteMeter::commits_without_patroni(const ClusterStatus& status,
                                         std::optional<WallTime> commit) const {
    const MemberHealth* primary = responding_primary(status);
    if (primary != nullptr && primary->state != "unknown") {
        return false;
    }
    return is_at_end_of_poll(commit, status) &&
           !status.has_problem(patroni::problem_kind::writes_wait);
}

bool WriteMeter::shows_outage(const ClusterStatus& status, bool have_commits_stopped) const {
    const MemberHealth* primary = status.find(state_.primary);
    if (primary == nullptr) {
        return false;
    }
    if (primary->is_postgres_hung || (primary->state == "unknown" && state_.is_busy)) {
        return true;
    }
    if (!primary->observed_at) {
        return false;
    }
    if (status.primaries_seen.empty() && !status.standby_leader) {  // It was demoted.
        return true;
    }
    if (!is_in_doubt(status) || precedes_first_standby(*primary)) {
        return false;
    }
    const bool is_new_doubt =
        doubt_ == Doubt::none || *primary->observed_at - in_doubt_since_ < k_max_doubt;
    return have_commits_stopped || !has_connected_standby(*primary) ||
           (is_new_doubt && (has_dead_connection(status) || has_lost_only_witness(status)));
}

/// Without another standby, nothing can show that the commits of a busy primary have stopped.
bool WriteMeter::has_lost_only_witness(const ClusterStatus& status) const {
    return state_.is_busy && status.has_problem(patroni::problem_kind::standby_unseen) &&
           !latest_commit(status, state_.clock_lag);
}

void WriteMeter::note_outage(const ClusterStatus& status, WallTime seen_until) {
    const MemberHealth* primary = responding_primary(status);
    if (!state_.down_since) {
        state_.down_since = seen_until;
    }
    if (primary != nullptr && primary->state != "running" && primary->state != "unknown") {
        signs_.has_stopped = true;
    }
    if (primary == nullptr || primary->state != "running") {
        signs_.was_unseen = true;
    }
    if (status.lock_holder != state_.primary) {
        signs_.has_lost_lock = true;
    }
    if (!state_.is_planned.has_value()) {
        state_.is_planned = primary != nullptr && primary->state == "restarting";
    }
}

/// The last primary; nullptr if it has not responded to this poll.
const MemberHealth* WriteMeter::responding_primary(const ClusterStatus& status) const {
    const MemberHealth* primary = status.find(state_.primary);
    return primary != nullptr && primary->observed_at ? primary : nullptr;
}

bool WriteMeter::is_in_doubt(const ClusterStatus& status) const {
    return commits_may_wait(status) && doubt_ != Doubt::refuted;
}

/// After `k_max_doubt`, a standby that is still connected only cannot be reached from here. Without
/// such a standby, only new commits end the doubt.
bool WriteMeter::may_be_blocked(const ClusterStatus& status, WallTime now) {
    if (!commits_may_wait(status)) {
        doubt_ = Doubt::none;
        return false;
    }
    if (doubt_ == Doubt::none) {
        doubt_ = Doubt::open;
        in_doubt_since_ = now;
    }
    if (now - in_doubt_since_ < k_max_doubt) {
        return true;
    }
    const MemberHealth* primary = status.leader();
    if (primary == nullptr || has_connected_standby(*primary)) {
        return false;
    }
    if (has_fresh_commit(status)) {
        doubt_ = Doubt::refuted;
    }
    return doubt_ == Doubt::open;
}

bool WriteMeter::has_responded_while_waiting(const ClusterStatus& status,
                                             const MemberHealth& primary) const {
    return state_.down_since && signs_.may_have_waited && primary.observed_at < sync_changed_at_ &&
           !is_at_end_of_poll(latest_commit(status, state_.clock_lag), status);
}

void WriteMeter::on_lock_lost(std::optional<bool> is_planned) {
    // The primary of a switchover stops before it releases the lock.
    if (!std::exchange(signs_.has_lost_lock, true) || is_planned == true) {
        state_.is_planned = is_planned;
    }
}

}  // namespace console
