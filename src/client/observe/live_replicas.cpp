#include "observe/live_replicas.hpp"

#include "base/earlier.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>

namespace patroni::observe {
namespace {

using std::chrono::milliseconds;

/// An HA loop can take this much longer than `loop_wait`.
constexpr milliseconds k_late_ha_loop{2000};
/// While a replica seems to lack WAL, time alone can change its judgement.
constexpr milliseconds k_judgement_interval{1000};

/// Replaces two `loop_wait` if that is unknown. It can be much shorter than the default.
constexpr milliseconds k_still_time_without_loop_wait{10'000};

/// A longer limit would overflow a time.
constexpr double k_longest_limit_seconds = 86'400.0 * 365;

milliseconds time_of(double limit_seconds) {
    return std::chrono::ceil<milliseconds>(
        std::chrono::duration<double>(std::min(limit_seconds, k_longest_limit_seconds)));
}

/// A DCS that responds again first sends keys that can be older than the members' last responses.
bool repeats_old_keys(std::optional<SampleTime> watched_since, SampleTime now) {
    return watched_since > SampleTime() && watched_since > now - k_late_ha_loop;
}

}  // namespace

bool LiveReplicas::Replica::stays_diverged() const {
    if (!diverged) {
        return false;
    }
    const bool has_moved = report.position() && report.position() != diverged->position();
    const bool has_new_timeline = report.timeline && report.timeline != diverged->timeline;
    return !has_moved && !has_new_timeline;
}

// Events

void LiveReplicas::set_config(const Value& config) {
    loop_wait_ = cluster_settings::loop_wait(config);
    failover_lag_ = cluster_settings::maximum_lag_on_failover(config);
    must_stream_from_upstream_ = must_stream_from_upstream(config);
}

void LiveReplicas::set_watched(bool is_watched, Time now) {
    if (!is_watched) {
        watched_since_.reset();
    } else if (!watched_since_) {
        watched_since_ = now;
    }
}

void LiveReplicas::on_cluster_replaced() {
    leader_ = LeaderHistory();
    published_position_.reset();
    newcomer_ = {};
    replicas_.clear();
}

LiveReplicas::Replica& LiveReplicas::entry(const std::string& name) {
    const auto [found, is_new] = replicas_.try_emplace(name);
    if (is_new) {
        found->second.samples = newcomer_;
    }
    return found->second;
}

/// The leader publishes its position in each HA loop, but only if that has changed.
void LiveReplicas::add_leader_position(Lsn position, Time now) {
    const auto unchanged_at = leader_state_ == Leader::none ? std::nullopt : keys_confirmed_at(now);
    const auto add_to = [&](ReplicaSampler& samples) {
        if (unchanged_at) {
            samples.confirm_leader(*unchanged_at);
        }
        samples.add_leader(position, now);
    };
    add_to(newcomer_);
    for (auto& [name, replica] : replicas_) {
        add_to(replica.samples);
    }
}

void LiveReplicas::on_keys(const Cluster& cluster, Time now) {
    if (cluster.leader_lsn > Lsn() && cluster.leader_lsn != published_position_) {
        published_position_ = cluster.leader_lsn;
        if (!repeats_old_keys(watched_since_, now) ||
            published_position_ > newcomer_.leader().at(now)) {
            add_leader_position(*published_position_, now);
        }
    }
    leader_.on_keys(cluster, now);
    for (const PublishedMember& key : cluster.members) {
        if (is_standby(key.role)) {
            on_replica_key(key, cluster, now);
        }
    }
}

void LiveReplicas::on_replica_key(const PublishedMember& key, const Cluster& cluster, Time now) {
    Replica& replica = entry(key.name);
    const Report report{key.timeline, key.position, key.replay_lsn, kind_of(key, cluster)};
    replica.delay = published_delay(key);
    const Report before = std::exchange(replica.report, report);
    if (report.kind != before.kind) {
        replica.responded_source = WalSource::unknown;
    }
    if (report != before) {
        replica.reported_at = now;
    }
    if (report.received == before.received && report.replayed == before.replayed) {
        return;
    }
    if (!repeats_old_keys(watched_since_, now)) {
        replica.samples.add({report.received, report.replayed}, now);
    } else if (report.received >= replica.samples.received()) {
        replica.samples.add({report.received, report.replayed}, now - loop_wait_ - k_late_ha_loop);
    }
}

void LiveReplicas::on_status(const ObservedCluster& status, const Contacts& contacts) {
    for (const MemberHealth* row : one_row_for_each_name(status)) {
        if (row->holds_lock == true && row->role == Role::primary) {
            leader_.on_listed(row->name, row->timeline);
        }
        if (!is_standby(row->role) || row->role_source != FactSource::live) {
            continue;
        }
        Replica& replica = entry(row->name);
        replica.report = {own_timeline(*row), std::max(row->received_lsn, row->replayed_lsn),
                          row->replayed_lsn, kind_of(*row, status)};
        replica.delay = notes_of(*row).delay;
        replica.reported_at = contacts.at(row->discovered.api).responded_at;
    }
}

void LiveReplicas::on_leader_response(const std::string& name, const Contact& contact) {
    leader_.on_response(name, contact);
    const MemberStatus& status = *contact.response();
    const auto position = std::max(status.location, status.standby_position());
    // A key can overtake the response. An idle leader would not publish that position again.
    const bool is_outdated = position && newcomer_.leader().passed_at(*position) > contact.sent_at;
    if (position && !is_outdated) {
        add_leader_position(*position, contact.ended_at);
    }
    if (is_standby(status.role)) {
        on_replica_response(name, contact);
    }
}

void LiveReplicas::on_replica_response(const std::string& name, const Contact& contact) {
    Replica& replica = entry(name);
    const MemberStatus& status = *contact.response();
    replica.hides_loop_wait = status.version && status.version->major < 1;
    replica.responded_source = kind_of(status).wal_source;
    const auto clock_lag = leader_.clock_lag() ? leader_.clock_lag() : status.clock_lag;
    replica.replayed_until =
        replayed_until(status.replayed_timestamp, status.postmaster_start_time);
    const auto before = replica.samples.received();
    replica.samples.add(
        ReplicaSample::of(status, contact.seen.at - clock_lag.value_or(std::chrono::seconds(0))),
        contact.sent_at);
    // The leader has written at least as much. That counts while its own REST API is silent.
    const auto received = replica.samples.received();
    if (!watched_since_ && !replica.diverged && before && received > before &&
        leader_.is_silent(contact.ended_at) && received > newcomer_.leader().at(contact.ended_at)) {
        add_leader_position(*received, contact.ended_at);
    }
}

// The judgement

void LiveReplicas::judge(std::vector<TopologyMember>& members, Leader leader, Time now) {
    if (std::exchange(leader_state_, leader) != Leader::works && leader == Leader::works) {
        leader_returned_at_ = leader_returned_at_ ? now : Time();
    }
    auto earlier_replicas = std::exchange(replicas_, {});
    for (const TopologyMember& member : members) {
        if (is_standby(member.role)) {
            replicas_.insert(earlier_replicas.extract(member.name));
            Replica& replica = entry(member.name);
            confirm_unchanged_key(replica, now);
            update_own_judgement(replica, member.tags);
        }
    }
    due_.reset();
    for (TopologyMember& member : members) {
        if (!is_standby(member.role)) {
            continue;
        }
        Replica& replica = entry(member.name);
        set_progress(member, replica);
        set_lag(member, replica, now);
        set_age(member, replica, now);
        const bool may_lack_wal = replica.report.position() < newcomer_.leader().at(now) ||
                                  replica.report.timeline != leader_.timeline();
        if (may_lack_wal && member.progress != ReplicaProgress::diverged) {
            due_ = earlier(due_, std::optional(now + k_judgement_interval));
        }
    }
}

/// A replica stands still if its responses show no progress for this long.
milliseconds LiveReplicas::still_time(const Replica& replica) const {
    return replica.hides_loop_wait ? k_still_time_without_loop_wait : 2 * loop_wait_;
}

bool LiveReplicas::publishes_replay(const Replica& replica) const {
    return watched_since_ && replica.report.replayed;
}

/// Patroni writes a key only if its content has changed. Returns when an unchanged one was true.
std::optional<LiveReplicas::Time> LiveReplicas::keys_confirmed_at(Time now) const {
    const Time confirmed_at = now - loop_wait_ - k_late_ha_loop;
    return watched_since_ && confirmed_at >= *watched_since_ ? std::optional(confirmed_at)
                                                             : std::nullopt;
}

void LiveReplicas::confirm_unchanged_key(Replica& replica, Time now) const {
    const auto confirmed_at = keys_confirmed_at(now);
    if (!confirmed_at || !replica.report.received) {
        return;
    }
    replica.reported_at = std::max(replica.reported_at, *confirmed_at);
    // A DCS that has just hung also leaves the key unchanged, so it is no second sample of a lag.
    if (replica.samples.confirmed_lag().due()) {
        return;
    }
    // A response can show more than the key, which has only the replayed position in Patroni 0.90.
    if (replica.samples.received() <= replica.report.received) {
        replica.samples.confirm_received(*confirmed_at);
    }
    if (publishes_replay(replica)) {
        replica.samples.confirm_replayed(*confirmed_at);
    }
}

DelayEvidence LiveReplicas::delay_of(const Replica& replica) const {
    DelayEvidence delay = replica.delay;
    if (!delay.end_of_timeline) {
        delay.end_of_timeline = leader_.end_of(replica.report.timeline);
    }
    delay.has_leader_restarted = delay.has_leader_restarted ||
                                 has_started_after(leader_.started_at(), replica.replayed_until);
    return delay;
}

ReplicaEvidence LiveReplicas::evidence_of(const Replica& replica) const {
    const Report& report = replica.report;
    const Time reported_at = replica.reported_at;
    auto changed_at = leader_.changed_at();
    if (changed_at) {  // A DCS that responds again first repeats the keys from before that change.
        changed_at = std::max(changed_at, watched_since_);
    }
    ReplicaEvidence evidence{.kind = report.kind,
                             .timeline = report.timeline,
                             .leader_timeline = leader_.timeline(),
                             .is_leader_new = changed_at > reported_at - 2 * loop_wait_,
                             .delay = delay_of(replica),
                             .must_stream_from_upstream = must_stream_from_upstream_};
    if (report.kind.wal_source == WalSource::unknown && !is_stream(replica.responded_source)) {
        evidence.kind.wal_source = replica.responded_source;
    }
    // The replicas can follow a new leader before this client has found it.
    if (!watched_since_ && leader_.is_silent(reported_at) && report.timeline > leader_.timeline()) {
        evidence.is_leader_new = true;
    }
    if (const auto position = report.position()) {
        evidence.has_foreign_wal = leader_.is_foreign(report.timeline, *position, reported_at);
    }
    // An unchanged key has already taken one of the two HA loops.
    const milliseconds receipt_time = watched_since_ ? loop_wait_ : still_time(replica);
    evidence.receipt = replica.samples.receipt(receipt_time);
    evidence.replay = replica.samples.replay(still_time(replica));
    return evidence;
}

void LiveReplicas::update_own_judgement(Replica& replica, const Value& tags) const {
    if (replica.stays_diverged()) {
        return;
    }
    ReplicaEvidence evidence = evidence_of(replica);
    if (leader_state_ == Leader::none && !is_stream(evidence.kind.wal_source)) {
        evidence.kind.wal_source = WalSource::unknown;  // No replica can stream.
    }
    replica.judgement = judge_replica(evidence, tags, failover_lag_);
    replica.diverged.reset();
    if (replica.judgement.progress == ReplicaProgress::diverged) {
        replica.diverged = replica.report;
    }
}

void LiveReplicas::set_progress(TopologyMember& member, const Replica& replica) const {
    member.progress = replica.judgement.progress;
    bool lacks_stream = has_lost_stream(replica.judgement);
    auto upstream = replicas_.find(replica.report.kind.upstream);
    for (int depth = 0; upstream != replicas_.end() && depth < k_max_cascade_depth; ++depth) {
        member.progress = limited_by_upstream(member.progress, upstream->second.judgement);
        lacks_stream = lacks_stream || !passes_on_wal(upstream->second.judgement);
        upstream = replicas_.find(upstream->second.report.kind.upstream);
    }
    // Each replica must connect again after a failover, or a restart of the leader.
    const bool had_time = leader_returned_at_.value_or(Time()) == Time() ||
                          replica.reported_at >= *leader_returned_at_ + 2 * loop_wait_;
    member.has_lost_stream = lacks_stream && had_time;
}

void LiveReplicas::set_lag(TopologyMember& member, Replica& replica, Time now) {
    ReplicaSampler& samples = replica.samples;
    if (member.progress == ReplicaProgress::diverged) {
        member.lag.reset();
        samples.forget_confirmed_lag();
    } else if (limits_.bytes) {
        // Without a response, it may have stopped.
        const Time unchanged_until =
            publishes_replay(replica) ? Time() : now - max_sample_interval() - k_sample_interval;
        member.lag = samples.confirm_lag(*limits_.bytes, unchanged_until, now);
        due_ = earlier(due_, samples.confirmed_lag().due());
    } else if (const auto lag = samples.lag()) {
        member.lag = lag;
    } else {  // The published lag stays, but it may not cover the replay.
        member.lag = std::max(member.lag, samples.unreplayed_bytes());
    }
}

void LiveReplicas::set_age(TopologyMember& member, Replica& replica, Time now) const {
    ReplicaAge age;
    if (member.progress != ReplicaProgress::diverged) {
        age = replica.samples.age();
    }
    // The lower bound of a constant delay varies by one sample. Its reads must not come and go.
    if (age.at_most) {
        age.at_least = std::max(age.at_least, std::min(replica.proven_age, *age.at_most));
    }
    replica.proven_age = age.at_least;
    const auto due = sample_due(replica);
    const Time overdue = now - max_sample_interval() - k_sample_interval;
    if (due && *due < overdue && replica.samples.replay_seen_at() < overdue) {
        age.at_most.reset();
    }
    observe::set_age(member, age);
    member.lacks_earlier_wal = age.lacks_earlier_wal;
}

// Requests

/// The first keys have an unknown age, so they can show too much lag.
bool LiveReplicas::lacks_first_sample(const TopologyMember& member) const {
    const auto found = replicas_.find(member.name);
    if (found == replicas_.end() || found->second.samples.responded_at()) {
        return false;
    }
    return (limits_.bytes && (!member.lag || member.lag > limits_.bytes)) ||
           (limits_.needs_known_age && !member.lag_seconds);
}

/// At this rate, a budget that a failover has used up still recovers.
milliseconds LiveReplicas::max_sample_interval() const {
    return k_sample_interval * 5 / 4 * std::max(static_cast<int>(replicas_.size()), 2);
}

std::optional<LiveReplicas::Time> LiveReplicas::second_sample_due(
    const TopologyMember& member) const {
    const auto found = replicas_.find(member.name);
    return found != replicas_.end() ? found->second.samples.confirmed_lag().second_sample_due()
                                    : std::nullopt;
}

std::optional<LiveReplicas::Time> LiveReplicas::sample_due(const TopologyMember& member) const {
    const auto found = replicas_.find(member.name);
    if (found == replicas_.end()) {
        return std::nullopt;
    }
    return earlier(sample_due(found->second), timestamp_due(found->second));
}

std::optional<LiveReplicas::Time> LiveReplicas::sample_due(const Replica& replica) const {
    const ReplicaSampler& samples = replica.samples;
    const auto seen_at = samples.replay_seen_at();
    if (publishes_replay(replica)) {
        return std::nullopt;
    }
    if (!seen_at) {
        // Without a DCS, a member can return to the list long before its next poll.
        const bool has_returned = limits_.seconds && !watched_since_ && replica.report.position();
        return limits_.is_strict() || has_returned ? std::optional(Time()) : std::nullopt;
    }
    // A position only grows, so the last one is enough until the leader is too far beyond it.
    std::optional<Time> due;
    if (const auto passed_at = samples.replay_passed_at()) {
        due = std::max(*passed_at, *seen_at) + still_time(replica);
        if (limits_.seconds && *passed_at + time_of(*limits_.seconds) >= *seen_at) {
            due = std::min(*due, *passed_at + time_of(*limits_.seconds));
        }
    }
    if (limits_.bytes) {
        due = earlier(due, samples.replay_passed_at(*limits_.bytes));
    }
    if (!watched_since_ && leader_.standbys_changed_at() > seen_at) {
        due = earlier(due, leader_.standbys_changed_at());
    }
    return due;
}

/// Only a response has the time of the last commit, which dates WAL from before this client began.
std::optional<LiveReplicas::Time> LiveReplicas::timestamp_due(const Replica& replica) const {
    const ReplicaAge age = replica.samples.age();
    if (!limits_.seconds || !age.lacks_earlier_wal) {
        return std::nullopt;
    }
    const bool may_be_too_old = !age.at_most || *age.at_most > time_of(*limits_.seconds);
    const bool needs_second_sample = may_be_too_old && age.at_least < k_pace_time;
    return replica.samples.responded_at().value_or(Time()) +
           (needs_second_sample ? k_pace_time : 2 * loop_wait_);
}

}  // namespace patroni::observe
