#include "console/watch/proven_downtime.hpp"

#include "console/watch/commit_evidence.hpp"
#include "settings/member_tags.hpp"
#include "topology/lag.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::WallTime;
using std::chrono::milliseconds;

/// The last commits of a failing primary may not have reached a standby.
constexpr milliseconds k_replication_delay{100};
/// The DCS reports a new leader lock within this time.
constexpr milliseconds k_report_delay{100};
/// After a longer pause, a primary may have accepted writes that its standbys did not get.
constexpr milliseconds k_max_commit_pause{500};
/// A primary that is cut off from its standbys and the DCS goes on for `retry_timeout`, 10 s.
constexpr std::chrono::seconds k_max_commit_age{8};
/// A whole recovery and a second failure fit between polls that are further apart.
constexpr std::chrono::seconds k_max_proof_gap{15};
/// The shortest and the longest time for which a poll waits for a member.
constexpr std::chrono::seconds k_min_timeout{1};
constexpr std::chrono::seconds k_max_timeout{3};

/// A response can describe any moment since its request.
WallTime first_request(const ClusterStatus& status, WallTime now) {
    std::optional<WallTime> first;
    for (const MemberHealth& member : status.members) {
        if (member.observed_at) {
            const WallTime asked = *member.observed_at - member.round_trip.value_or(milliseconds());
            first = std::min(first.value_or(asked), asked);
        }
    }
    return first.value_or(now - k_max_timeout);
}

bool has_reported_state(const MemberHealth& member) {
    return member.observed_at && member.state != "unknown";
}

bool may_be_streaming(const MemberHealth& member) {
    return member.observed_at && (!patroni::topology::tells_replication(member) ||
                                  member.replication_state == "streaming");
}

/// True if it replays each commit at once.
bool is_witness(const MemberHealth& member) {
    return may_be_streaming(member) && member.replayed_at &&
           !patroni::settings::may_be_delayed(member.tags);
}

/// True if a commit needs a standby, and all synchronous standbys report their last commit.
bool do_synchronous_standbys_respond(const ClusterStatus& status) {
    if (!status.sync || status.sync->commits_wait != true || status.sync->standbys.empty()) {
        return false;
    }
    return std::ranges::all_of(status.sync->standbys, [&](const std::string& name) {
        const MemberHealth* standby = status.find(name);
        return standby != nullptr && standby->observed_at && standby->replayed_at;
    });
}

}  // namespace

bool has_connected_standby(const MemberHealth& primary) {
    return std::ranges::any_of(primary.replication, patroni::topology::is_synchronous);
}

milliseconds ProvenDowntime::Span::length() const {
    return std::max(std::chrono::floor<milliseconds>(until - from), milliseconds(0));
}

ProvenDowntime::ProvenDowntime(Primary primary, WallTime at)
    : primary_(std::move(primary)), unproven_at_(at) {}

ProvenDowntime::ProvenDowntime(Primary primary, Span longest)
    : primary_(std::move(primary)), longest_(longest) {
    primary_.is_busy = false;
}

void ProvenDowntime::on_poll(const ClusterStatus& status, bool is_down, WallTime now) {
    const Members writers = possible_writers(status, is_down);
    const Proof proof = proof_of(status, writers, is_down);
    resume_span(status, proof);
    if (current_ && now - current_->until > k_max_proof_gap) {
        end_span();
    }
    if (proof == Proof::none) {
        extend_to_start(status);
    }
    // Standbys also replay commits that are blocked.
    if (const auto commit = last_commit(status); commit && proof != Proof::blocked) {
        note_commit(*commit);
    }
    note_blocked(proof == Proof::blocked, status, now);
    if (proof == Proof::none) {
        note_interruption(writers, now);
        end_span();
        unproven_at_ = first_request(status, now);
        return;
    }
    interruption_.reset();
    if (!current_) {
        current_ = Span{.from = begin_of_proof(status, now)};
    }
    current_->until = end_of_proof(status, now);
    is_lock_free_ = proof == Proof::no_primary && !status.lock_holder;
    if (proof == Proof::no_primary) {  // A poll that waits for a hung member ends later.
        extend_to_taken_lock();
    }
}

void ProvenDowntime::note_interruption(const Members& writers, WallTime now) {
    const bool is_one_silent = writers.size() == 1 && !has_reported_state(*writers.front());
    if (is_one_silent && current_) {
        interruption_ = {.span = *current_, .member = writers.front()->name, .at = now};
    } else if (!is_one_silent ||
               (interruption_ && interruption_->member != writers.front()->name)) {
        interruption_.reset();
    }
}

/// A member whose PostgreSQL has run since the interruption can tell what the polls have missed. As
/// a standby, it has accepted no writes. As a primary, it has accepted none before its start.
void ProvenDowntime::resume_span(const ClusterStatus& status, Proof proof) {
    const MemberHealth* member = interruption_ ? status.find(interruption_->member) : nullptr;
    if (member == nullptr || !has_reported_state(*member)) {
        return;
    }
    // A promotion has no known time. A primary that is blocked now need not have been before.
    const bool may_have_committed =
        member->lsn && (member->name != primary_.name || proof != Proof::none);
    const auto started = time_of(member->postmaster_start_time);
    const auto clock_lag = member->clock_lag.value_or(std::chrono::seconds(0));
    if (started && *started + clock_lag <= interruption_->at && !may_have_committed) {
        current_ = interruption_->span;
    }
    interruption_.reset();
}

void ProvenDowntime::on_free_lock_taken(WallTime at) {
    lock_taken_at_ = at;
    if (is_lock_free_) {
        extend_to_taken_lock();
    }
}

void ProvenDowntime::extend_to_taken_lock() {
    if (current_ && lock_taken_at_ - current_->until <= k_max_timeout) {
        current_->until = std::max(current_->until, lock_taken_at_ - k_report_delay);
    }
}

void ProvenDowntime::forget_until(WallTime time) {
    longest_.from = std::max(longest_.from, time);
}

ProvenDowntime::Span ProvenDowntime::longest() const {
    return current_ && current_->length() > longest_.length() ? *current_ : longest_;
}

ProvenDowntime::Members ProvenDowntime::possible_writers(const ClusterStatus& status,
                                                         bool is_down) const {
    Members writers;
    for (const MemberHealth& member : status.members) {
        if (may_accept_writes(status, member, is_down)) {
            writers.push_back(&member);
        }
    }
    return writers;
}

ProvenDowntime::Proof ProvenDowntime::proof_of(const ClusterStatus& status, const Members& writers,
                                               bool is_down) const {
    if (writers.empty()) {
        // A primary that is not listed was not polled.
        const bool is_known = status.find(primary_.name) != nullptr || is_down;
        return is_known ? Proof::no_primary : Proof::none;
    }
    if (writers.size() > 1) {
        return Proof::none;
    }
    if (status.has_problem(patroni::problem_kind::writes_wait)) {
        return Proof::blocked;
    }
    const MemberHealth& writer = *writers.front();
    const bool is_new = writer.name != primary_.name;
    // Only in quorum mode does Patroni keep the synchronous standbys through a promotion.
    const bool needs_standby =
        status.sync && status.sync->may_block_commits && (!is_new || status.sync->quorum_mode);
    if (needs_standby && writer.observed_at && writer.lsn && !has_connected_standby(writer)) {
        // Patroni may have given up that standby in a DCS that only this host cannot reach.
        return status.lock_source == patroni::FactSource::none ? Proof::none : Proof::blocked;
    }
    if (is_new) {
        return Proof::none;  // The standbys may not follow it yet.
    }
    if (primary_.is_busy && last_commit(status) && do_standbys_see_all_commits(status)) {
        return Proof::commits_stopped;
    }
    return Proof::none;
}

bool ProvenDowntime::may_accept_writes(const ClusterStatus& status, const MemberHealth& member,
                                       bool is_down) const {
    if (has_reported_state(member)) {
        // Patroni reports "restarting" already during the checkpoint before the stop.
        return member.lsn.has_value();
    }
    if (member.postgres_listens == false) {
        return false;
    }
    if (status.paused == true) {
        return true;  // It can have been promoted by hand.
    }
    if (status.lock_holder) {
        return status.lock_holder == member.name;
    }
    if (member.name != primary_.name) {
        return false;
    }
    // Without a failover, some pools go on writing after the lock has expired.
    const bool accepts_connections = member.postgres_listens == true && !member.is_postgres_hung;
    return accepts_connections || !is_down;
}

/// False for a primary that works: its clients may only be idle. Also false for an unreachable one
/// with asynchronous replication: it may be cut off from its standbys, but not from its clients.
bool ProvenDowntime::do_standbys_see_all_commits(const ClusterStatus& status) const {
    const MemberHealth& primary = *status.find(primary_.name);
    // After a restart of the primary, its standbys reconnect up to 5 s later.
    const bool has_witness = std::ranges::any_of(status.members, is_witness);
    if (primary.observed_at) {
        const bool may_be_blocked = status.sync && status.sync->may_block_commits;
        return has_witness && (primary.state == "unknown" || may_be_blocked);
    }
    return primary.is_postgres_hung || (primary.postgres_listens == true && has_witness) ||
           do_synchronous_standbys_respond(status);
}

std::optional<WallTime> ProvenDowntime::last_commit(const ClusterStatus& status) const {
    std::optional<WallTime> last;
    for (const MemberHealth& member : status.members) {
        if (member.observed_at && member.replayed_at && member.replayed_at->time) {
            last = std::max(last, {*member.replayed_at->time + primary_.clock_lag});
        }
    }
    return last;
}

/// The last commit, if commits arrived until the previous poll. Otherwise the time of this poll.
WallTime ProvenDowntime::begin_of_proof(const ClusterStatus& status, WallTime now) const {
    const MemberHealth* primary = status.find(primary_.name);
    const WallTime seen = primary != nullptr ? primary->observed_at.value_or(now) : now;
    const auto commit = last_commit(status);
    const bool dates_failure = primary_.is_busy && commit &&
                               *commit >= unproven_at_ - k_max_commit_pause &&
                               *commit >= seen - k_max_commit_age;
    return dates_failure ? std::max(*commit, unproven_at_) + k_replication_delay : seen;
}

WallTime ProvenDowntime::end_of_proof(const ClusterStatus& status, WallTime now) const {
    const MemberHealth* primary = status.find(primary_.name);
    const WallTime asked = first_request(status, now);
    if (primary != nullptr && primary->is_postgres_hung && status.lock_holder == primary->name) {
        return std::min(asked + k_min_timeout, now);
    }
    return asked;
}

void ProvenDowntime::note_blocked(bool is_blocked, const ClusterStatus& status, WallTime now) {
    const bool was_blocked = std::exchange(is_blocked_, is_blocked);
    if (!is_blocked) {
        return;
    }
    if (!was_blocked) {
        blocked_.from = now;
    }
    blocked_.until = first_request(status, now);
}

void ProvenDowntime::note_commit(WallTime commit) {
    if (interruption_ && commit + k_replication_delay > interruption_->span.from) {
        interruption_.reset();
    }
    if (!current_ || commit + k_replication_delay <= current_->from) {
        return;
    }
    if (blocked_.from <= commit && commit <= blocked_.until) {
        return;  // It has waited, although it is still the last one.
    }
    if (commit > current_->until) {
        end_span();
    } else {  // A standby has replayed it late.
        current_->from = commit + k_replication_delay;
    }
}

/// A primary that was restarted has accepted no writes before its start.
void ProvenDowntime::extend_to_start(const ClusterStatus& status) {
    const MemberHealth* primary = status.find(primary_.name);
    if (!current_ || primary == nullptr || !primary->observed_at || !primary->lsn ||
        !primary->postmaster_start_time || !primary->postmaster_start_time->time) {
        return;
    }
    const WallTime started = *primary->postmaster_start_time->time + primary_.clock_lag;
    current_->until = std::max(current_->until, std::min(started, *primary->observed_at));
}

void ProvenDowntime::end_span() {
    longest_ = longest();
    current_.reset();
}

}  // namespace console
