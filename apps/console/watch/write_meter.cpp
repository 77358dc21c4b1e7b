#include "console/watch/write_meter.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>
#include <utility>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::WallTime;
using patroni::advice::Writes;
using std::chrono::milliseconds;

/// The longest interval of polls, and a poll.
constexpr std::chrono::seconds k_max_sample_interval{40};
/// A shorter absence of the console is like the interval of polls during a problem. After a longer
/// one, the monthly totals would count a time as an outage in which there was no poll.
constexpr std::chrono::seconds k_max_absence{5};

/// A sample was true at some moment between the first request and the end of its poll.
WriteMeter::Span span_of_poll(const ClusterStatus& status, WallTime end) {
    WallTime begin = end;
    for (const MemberHealth& member : status.members) {
        if (member.observed_at) {
            const auto round_trip = member.round_trip.value_or(std::chrono::microseconds(0));
            begin = std::min<WallTime>(begin, *member.observed_at - round_trip);
        }
    }
    return {begin, end};
}

WriteMeter::Memory accepted_sample(const ClusterStatus& status, const MemberHealth& primary,
                                   WallTime at) {
    WriteMeter::Memory sample{.primary = primary.name, .last_write_at = at, .is_writing = true};
    if (primary.postmaster_start_time) {
        sample.primary_started_at = primary.postmaster_start_time->time;
    }
    if (status.sync && status.sync->commits_wait == true) {
        sample.standbys = status.sync->standbys;
    }
    return sample;
}

}  // namespace

const patroni::PartnerStatus* writable_partner(const ClusterStatus& status) {
    const auto found = std::ranges::find_if(
        status.partners, [](const auto& partner) { return partner.has_primary.value_or(false); });
    return found == status.partners.end() ? nullptr : &*found;
}

milliseconds WriteMeter::Span::length() const {
    return std::max(std::chrono::floor<milliseconds>(until - from), milliseconds(0));
}

void WriteMeter::restore(Memory memory, WallTime watched_until) {
    state_ = std::move(memory);
    if (state_.is_writing && !state_.unseen_since) {  // It is stored only when it changes.
        state_.last_write_at =
            std::max(state_.last_write_at, {watched_until - k_max_sample_interval});
    }
    signs_.has_lost_lock = state_.down_since.has_value();  // It is unknown, so no crash is counted.
    if (state_.lacks_commits) {
        gap_.on_commit(watched_until);
    }
    on_absence(watched_until);
}

std::optional<Outage> WriteMeter::add(const ClusterStatus& status, Writes writes, WallTime now) {
    end_absence(now);
    note_missing_commits(now);
    const Span poll = span_of_poll(status, now);
    if (writes == Writes::refused) {
        add_refusal(poll);
    } else {
        refused_since_.reset();
    }
    const MemberHealth* primary = status.leader();
    if (writes != Writes::accepted || primary == nullptr) {
        state_.is_writing = false;
        note_signs(status);
        return std::nullopt;
    }

    if (awaits_commit(primary->name)) {
        state_.is_writing = false;
        note_signs(status);
        if (state_.lacks_commits && !tested_at_ &&
            !was_seen_down(accepted_sample(status, *primary, now))) {
            signs_.has_seemed_healthy = true;
        }
        return std::nullopt;
    }

    // Commits can be blocked since the last test, without a sign in the poll.
    const bool is_tested =
        status.write_evidence == patroni::WriteEvidence::test_write && tested_at_;
    if (is_tested && state_.down_since && !resumed_at_) {
        return std::nullopt;  // That test is older than the outage.
    }
    Memory next = accepted_sample(status, *primary, is_tested ? *tested_at_ : poll.from);
    std::optional<Outage> outage;
    if (was_down(next)) {
        outage = ended_outage(next, resumed_at_.value_or(poll.until));
        gap_.skip_to(resumed_at_.value_or(poll.until));
    }
    resumed_at_.reset();
    state_ = std::move(next);
    signs_ = {.had_pending_restart = primary->pending_restart == true};
    return outage;
}

bool WriteMeter::add_test(const std::string& member, Writes writes, Span test) {
    gap_.on_test(member, test.from);
    const bool was_committed = std::exchange(tested_at_, std::nullopt).has_value();
    if (writes == Writes::refused && test.from >= state_.last_write_at) {
        state_.is_writing = false;
        add_refusal(test);
    }
    if (writes != Writes::accepted) {
        resumed_at_.reset();
        return false;
    }
    tested_at_ = test.from;
    refused_since_.reset();
    const bool is_late = gap_.is_long(test.until);
    gap_.on_commit(test.until);
    if (is_late) {
        has_late_commit_ = true;
        resumed_at_ = test.until;
    } else if (was_committed && !resumed_at_ && !state_.down_since && member == state_.primary) {
        state_.last_write_at = test.from;
        state_.lacks_commits = false;  // Only the report of this commit was late.
    } else if (!resumed_at_) {
        resumed_at_ = test.until;
    }
    return is_late;
}

/// A poll decides it, because an absence of the console is known by then.
void WriteMeter::note_missing_commits(WallTime now) {
    const bool is_overdue = gap_.is_testing(state_.primary) && gap_.is_long(now);
    if ((std::exchange(has_late_commit_, false) || is_overdue) && state_.last_write_at) {
        state_.lacks_commits = true;
    }
}

/// Patroni reports a primary with a stalled disk as running, so a poll cannot replace a commit.
bool WriteMeter::awaits_commit(const std::string& primary) const {
    if (primary != state_.primary || !gap_.is_testing(primary)) {
        return false;
    }
    return !tested_at_ || (state_.lacks_commits && !resumed_at_);
}

void WriteMeter::add_refusal(Span poll) {
    if (!state_.last_write_at) {
        return;  // The cluster may never have had a primary.
    }
    if (poll.from > resumed_at_) {
        resumed_at_.reset();
    }
    state_.down_since = state_.down_since.value_or(poll.until);
    refused_since_ = refused_since_.value_or(poll.until);
    const Span run{*refused_since_, poll.from};
    if (run.length() > state_.longest_refusal.length()) {
        state_.longest_refusal = run;
    }
}

void WriteMeter::note_signs(const ClusterStatus& status) {
    const MemberHealth* primary = status.find(state_.primary);
    const bool has_responded = primary != nullptr && primary->observed_at;
    const std::string state = has_responded ? primary->state : "unknown";
    if (state != "running") {
        signs_.was_unseen = true;
    }
    if (state != "running" && state != "unknown") {
        signs_.has_stopped = true;
    }
    if (status.lock_holder != state_.primary) {
        signs_.has_lost_lock = true;
    }
    if (status.has_problem(patroni::problem_kind::writes_wait)) {
        signs_.has_blocked_commits = true;
    }
    if (patroni::advice::fails_writers(status) ||
        patroni::advice::is_primary_unresponsive(status)) {
        signs_.has_failed_clients = true;
    }
    if (state_.is_planned != true) {
        state_.is_planned = state == "restarting";
    }
}

bool WriteMeter::was_down(const Memory& next) const {
    if (!state_.last_write_at) {
        return false;
    }
    if (state_.lacks_commits || was_seen_down(next)) {
        return true;
    }
    if (gap_.is_testing(next.primary)) {
        return false;
    }
    // Without tests, only this shows that commits have waited for a lost standby.
    const auto was_replaced = [&](const std::string& standby) {
        return std::ranges::count(next.standbys, standby) == 0;
    };
    return !state_.is_writing && std::ranges::any_of(state_.standbys, was_replaced);
}

/// True if a firewall in front of the console cannot explain the samples.
bool WriteMeter::was_seen_down(const Memory& next) const {
    return state_.down_since || next.primary != state_.primary || has_stopped(next) ||
           (state_.lacks_commits && signs_.has_failed_clients);
}

bool WriteMeter::has_stopped(const Memory& next) const {
    // The stored time has only milliseconds.
    const bool has_restarted =
        state_.primary_started_at &&
        next.primary_started_at > *state_.primary_started_at + milliseconds(1);
    return signs_.has_stopped || has_restarted;
}

Outage WriteMeter::ended_outage(const Memory& next, WallTime end) const {
    Outage outage{.began = std::min(*state_.last_write_at, end),
                  .old_leader = state_.primary,
                  .is_planned = state_.is_planned,
                  .limits = {.at_least = state_.longest_refusal.length()}};
    outage.is_unconfirmed =
        state_.lacks_commits && (signs_.has_seemed_healthy || !was_seen_down(next));
    if (state_.unseen <= k_max_absence) {
        outage.length = std::chrono::ceil<milliseconds>(end - outage.began);
        outage.limits.at_most = outage.length;
    }
    if (signs_.has_lost_store) {
        outage.observed_cause = "dcs_down";
        return outage;
    }
    if (next.primary != state_.primary || signs_.has_lost_lock) {
        return outage;
    }
    if (has_stopped(next)) {
        outage.is_crash = !signs_.had_pending_restart && state_.is_planned != true;
    } else if (state_.lacks_commits && !state_.down_since) {
        outage.observed_cause = "no_test_commit";
    } else if (!signs_.was_unseen) {
        outage.observed_cause = cause_on_running_primary();
    }
    return outage;
}

std::string WriteMeter::cause_on_running_primary() const {
    if (signs_.has_blocked_commits) {
        return "commits_blocked";
    }
    return state_.down_since ? "writes_refused" : "standby_replaced";
}

std::optional<Outage> WriteMeter::on_standby_leader(const ClusterStatus& status, WallTime now) {
    const bool is_moving = state_.down_since && !status.partners.empty();
    std::optional<Outage> outage;
    if (is_moving) {
        state_.is_planned = true;
        if (writable_partner(status) == nullptr) {
            return std::nullopt;
        }
        outage = ended_outage({}, now);
        outage->observed_cause = "cluster_demoted";
    }
    *this = {};  // It is not meant to accept writes.
    return outage;
}

/// Only the logs explain an outage in which the old primary has failed too.
void WriteMeter::on_store_down(const ClusterStatus& status) {
    const bool have_all_responded = std::ranges::all_of(status.members, [&](const auto& member) {
        return member.observed_at ||
               (member.role == patroni::Role::gone && member.name != state_.primary);
    });
    if (have_all_responded && status.primaries_seen.empty() && state_.is_planned != true &&
        status.has_problem(patroni::problem_kind::store_unseen)) {
        signs_.has_lost_store = true;
    }
}

void WriteMeter::on_absence(WallTime since) {
    state_.unseen_since = std::min(state_.unseen_since.value_or(since), since);
    refused_since_.reset();
    tested_at_.reset();
}

/// Polls are also missing while this host is isolated.
void WriteMeter::end_absence(WallTime now) {
    const auto last = std::exchange(sampled_at_, now);
    if (last && now - *last > k_max_sample_interval) {
        on_absence(*last);
    }
    if (const auto since = std::exchange(state_.unseen_since, std::nullopt)) {
        state_.unseen += std::chrono::ceil<milliseconds>(std::chrono::abs(now - *since));
        gap_.skip_to(now);
        has_late_commit_ = false;
    }
}

void WriteMeter::on_clock_set_back(WallTime now) {
    for (auto* time : {&state_.last_write_at, &state_.down_since}) {
        if (*time > now) {
            *time = now;
        }
    }
    state_.unseen += 2 * k_max_absence;  // The true time is unknown.
    gap_.stop();
    on_absence(now);
}

void WriteMeter::skip_to(const std::string& primary, WallTime at) {
    state_ = {.primary = primary, .last_write_at = at};
    on_absence(at);
}

void WriteMeter::on_lock_lost(std::optional<bool> is_planned) {
    // The primary of a switchover stops before it releases the lock.
    if (!std::exchange(signs_.has_lost_lock, true) || is_planned == true) {
        state_.is_planned = is_planned;
    }
}

}  // namespace console
