#include "observe/live_replicas.hpp"

#include "base/earlier.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>
#include <limits>

namespace patroni::topology {
namespace {

using std::chrono::milliseconds;

/// An HA loop can take this much longer than `loop_wait`.
constexpr milliseconds k_late_ha_loop{2000};
/// While a replica seems to lack WAL, time alone can change its judgement.
constexpr milliseconds k_judgement_interval{1000};

std::optional<std::uint64_t> bytes_between(std::optional<Lsn> position, std::optional<Lsn> end) {
    if (!position || !end) {
        return std::nullopt;
    }
    return lag_bytes(*end, *position);
}

Lsn beyond_by(Lsn position, std::uint64_t bytes) {
    const std::uint64_t room = std::numeric_limits<std::uint64_t>::max() - position.bytes();
    return Lsn(position.bytes() + std::min(bytes, room));
}

void confirm(SampledPosition& position, SampleTime time) {
    if (position.lsn && position.accepts(time)) {
        position.add(*position.lsn, time);
    }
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
    loop_wait_ = settings::loop_wait(config);
    failover_lag_ = settings::maximum_lag_on_failover(config);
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
    replicas_.clear();
}

void LiveReplicas::on_keys(const Cluster& cluster, Time now) {
    leader_.on_keys(cluster, now);
    for (const PublishedMember& key : cluster.members) {
        if (is_standby(key.role)) {
            on_replica_key(key, cluster, now);
        }
    }
}

void LiveReplicas::on_replica_key(const PublishedMember& key, const Cluster& cluster, Time now) {
    Replica& replica = replicas_[key.name];
    const Report report{key.timeline, key.position, key.replay_lsn, kind_of(key, cluster)};
    const Report before = std::exchange(replica.report, report);
    if (report != before) {
        replica.reported_at = now;
    }
    if (report.received != before.received || report.replayed != before.replayed) {
        replica.positions.add({report.received, report.replayed}, now);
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
        Replica& replica = replicas_[row->name];
        replica.report = {own_timeline(*row), std::max(row->received_lsn, row->replayed_lsn),
                          row->replayed_lsn, kind_of(*row, status)};
        replica.reported_at = contacts.at(row->discovered.api).responded_at;
    }
}

void LiveReplicas::on_leader_response(const std::string& name, const Contact& contact) {
    leader_.on_response(name, contact);
    if (is_standby(contact.response()->role)) {
        on_replica_response(name, contact);
    }
}

void LiveReplicas::on_replica_response(const std::string& name, const Contact& contact) {
    Replica& replica = replicas_[name];
    replica.has_responded = true;
    const SampledPosition& received = replica.positions.received;
    const auto before = received.lsn;
    replica.positions.add(ReplicaSample::of(*contact.response()), contact.sent_at);
    if (!watched_since_ && !replica.diverged && before && received.lsn > before) {
        leader_.on_replica_advanced(*received.lsn, contact.ended_at);
    }
}

// The judgement

void LiveReplicas::judge(std::vector<TopologyMember>& members, bool has_leader, Time now) {
    auto earlier_replicas = std::exchange(replicas_, {});
    for (const TopologyMember& member : members) {
        if (is_standby(member.role)) {
            replicas_.insert(earlier_replicas.extract(member.name));
            Replica& replica = replicas_[member.name];
            confirm_unchanged_key(replica, now);
            update_own_judgement(replica, member.tags, has_leader);
        }
    }
    due_.reset();
    for (TopologyMember& member : members) {
        if (!is_standby(member.role)) {
            continue;
        }
        Replica& replica = replicas_[member.name];
        member.progress = progress_in_cascade(replica);
        if (member.progress == ReplicaProgress::diverged) {
            member.lag.reset();
            replica.lag = {};
            continue;
        }
        const auto sample = lag_of(replica, now);
        const ReplicaSample& last = replica.positions.last_replay;
        if (lag_limit_) {
            member.lag = replica.lag.update(sample, *lag_limit_, now);
            due_ = earlier(due_, replica.lag.due());
        } else if (sample) {
            member.lag = sample->bytes;
        } else if (has_wal_to_replay(last.received, last.replayed)) {
            // The published lag stays, but it may not cover the replay.
            member.lag = std::max(member.lag, bytes_between(last.replayed, last.received));
        }
        if (replica.report.position() < leader_.trail().at(now) ||
            replica.report.timeline != leader_.timeline()) {
            due_ = earlier(due_, std::optional(now + k_judgement_interval));
        }
    }
}

bool LiveReplicas::publishes_replay(const Replica& replica) const {
    return watched_since_ && replica.report.replayed;
}

milliseconds LiveReplicas::max_key_age() const {
    return loop_wait_ + k_late_ha_loop;
}

/// Patroni writes a member key only if its content has changed.
void LiveReplicas::confirm_unchanged_key(Replica& replica, Time now) const {
    const Time confirmed_at = now - max_key_age();
    if (!watched_since_ || confirmed_at < *watched_since_ || !replica.report.received) {
        return;
    }
    replica.reported_at = std::max(replica.reported_at, confirmed_at);
    confirm(replica.positions.received, confirmed_at);
    if (publishes_replay(replica)) {
        confirm(replica.positions.replayed, confirmed_at);
    }
}

ReplicaEvidence LiveReplicas::evidence_of(const Replica& replica) const {
    const Report& report = replica.report;
    const Time reported_at = replica.reported_at;
    const ReplicaPositions& positions = replica.positions;
    const SampledPosition& received = positions.received;
    const SampledPosition& replayed = positions.replayed;
    const LeaderTrail& trail = leader_.trail();
    auto changed_at = leader_.changed_at();
    if (changed_at) {  // A DCS that responds again first repeats the keys from before that change.
        changed_at = std::max(changed_at, watched_since_);
    }
    ReplicaEvidence evidence{.kind = report.kind,
                             .timeline = report.timeline,
                             .leader_timeline = leader_.timeline(),
                             .is_leader_new = changed_at > reported_at - 2 * loop_wait_};
    if (const auto position = report.position()) {
        evidence.has_foreign_wal = leader_.is_foreign(report.timeline, *position, reported_at);
    }
    // An unchanged key has already taken one of the two HA loops.
    const milliseconds receipt_time = watched_since_ ? loop_wait_ : 2 * loop_wait_;
    // Newer WAL can be in transit to a replica that keeps pace.
    evidence.receipt = {bytes_between(received.lsn, trail.at(received.seen_at - k_pace_time)),
                        positions.receipt(trail, receipt_time)};
    evidence.replay.movement = positions.replay(trail, 2 * loop_wait_);
    if (positions.lacks_replay()) {
        const auto available = std::min(received.lsn, trail.at(replayed.seen_at - k_pace_time));
        evidence.replay.pending_bytes = bytes_between(replayed.lsn, available);
    }
    return evidence;
}

void LiveReplicas::update_own_judgement(Replica& replica, const Value& tags,
                                        bool has_leader) const {
    if (replica.stays_diverged()) {
        return;
    }
    ReplicaEvidence evidence = evidence_of(replica);
    if (!has_leader && !is_stream(evidence.kind.wal_source)) {
        evidence.kind.wal_source = WalSource::unknown;  // No replica can stream.
    }
    replica.judgement = judge_replica(evidence, tags, failover_lag_);
    replica.diverged.reset();
    if (replica.judgement.progress == ReplicaProgress::diverged) {
        replica.diverged = replica.report;
    }
}

ReplicaProgress LiveReplicas::progress_in_cascade(const Replica& replica) const {
    ReplicaProgress progress = replica.judgement.progress;
    auto upstream = replicas_.find(replica.report.kind.upstream);
    for (int depth = 0; upstream != replicas_.end() && depth < k_max_cascade_depth; ++depth) {
        progress = limited_by_upstream(progress, upstream->second.judgement);
        upstream = replicas_.find(upstream->second.report.kind.upstream);
    }
    return progress;
}

std::optional<ConfirmedLag::Sample> LiveReplicas::sample_of(std::optional<Lsn> position,
                                                            std::optional<Lsn> end,
                                                            Time time) const {
    const auto bytes = bytes_between(position, end);
    if (!bytes) {
        return std::nullopt;
    }
    return ConfirmedLag::Sample{*bytes, time, limit_exceeded_at(*position)};
}

std::optional<LiveReplicas::Time> LiveReplicas::limit_exceeded_at(Lsn position) const {
    if (!lag_limit_) {
        return std::nullopt;
    }
    return leader_.trail().passed_at(beyond_by(position, *lag_limit_));
}

/// The larger of the replay lag and the receive lag.
std::optional<ConfirmedLag::Sample> LiveReplicas::lag_of(const Replica& replica, Time now) const {
    const SampledPosition& received = replica.positions.received;
    const SampledPosition& replayed = replica.positions.replayed;
    if (lag_limit_ && !replayed.lsn) {
        return std::nullopt;
    }
    Time replayed_at = replayed.seen_at;
    if (lag_limit_ && !publishes_replay(replica)) {  // It may no longer respond.
        replayed_at = std::max(replayed_at, now - max_sample_interval() - k_sample_interval);
    }
    std::optional<Lsn> end = leader_.trail().at(replayed_at);
    if (end) {  // The replica can have seen a newer position of the leader than this client.
        end = std::max(end, replica.positions.last_replay.received);
    }
    const auto replay = sample_of(replayed.lsn, end, replayed_at);
    const auto receipt =
        sample_of(received.lsn, leader_.trail().at(received.seen_at), received.seen_at);
    if (!replay || (receipt && receipt->bytes > replay->bytes)) {
        return receipt;
    }
    return replay;
}

// Requests

/// The first keys have an unknown age, so they can show too much lag.
bool LiveReplicas::lacks_first_sample(const TopologyMember& member) const {
    const auto found = replicas_.find(member.name);
    return lag_limit_ && found != replicas_.end() && !found->second.has_responded &&
           (!member.lag || member.lag > lag_limit_);
}

/// At this rate, a budget that a failover has used up still recovers.
milliseconds LiveReplicas::max_sample_interval() const {
    return k_sample_interval * 5 / 4 * std::max(static_cast<int>(replicas_.size()), 2);
}

std::optional<LiveReplicas::Time> LiveReplicas::second_sample_due(
    const TopologyMember& member) const {
    const auto found = replicas_.find(member.name);
    return found != replicas_.end() ? found->second.lag.second_sample_due() : std::nullopt;
}

std::optional<LiveReplicas::Time> LiveReplicas::sample_due(const TopologyMember& member) const {
    const auto found = replicas_.find(member.name);
    if (found == replicas_.end() || publishes_replay(found->second)) {
        return std::nullopt;
    }
    const SampledPosition& replayed = found->second.positions.replayed;
    if (!replayed.lsn) {
        return lag_limit_ ? std::optional(Time()) : std::nullopt;
    }
    std::optional<Time> due;
    if (const auto passed_at = leader_.trail().passed_at(*replayed.lsn)) {
        due = std::max(*passed_at, replayed.seen_at) + 2 * loop_wait_;
    }
    // A position only grows, so the last one is enough until the leader is too far beyond it.
    due = earlier(due, limit_exceeded_at(*replayed.lsn));
    if (!watched_since_ && leader_.standbys_changed_at() > replayed.seen_at) {
        due = earlier(due, leader_.standbys_changed_at());
    }
    return due;
}

}  // namespace patroni::topology
