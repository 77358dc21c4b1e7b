#include "observe/replica_judgement.hpp"

#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/upstream.hpp"

namespace patroni::observe {
namespace {

ReplicaProgress judge_step(const WalStep& step, std::uint64_t tolerated_bytes) {
    if (step.movement == Movement::stands_still) {
        return ReplicaProgress::stands_still;
    }
    if (step.movement == Movement::keeps_pace || step.pending_bytes == 0U) {
        return ReplicaProgress::follows;
    }
    if (step.pending_bytes > tolerated_bytes) {
        return ReplicaProgress::behind;
    }
    if (step.movement == Movement::unknown) {
        return ReplicaProgress::unknown;
    }
    return ReplicaProgress::follows;
}

bool may_read_archive(const ReplicaEvidence& evidence, const Value& tags) {
    if (evidence.kind.role == Role::standby_leader) {
        return evidence.kind.wal_source == WalSource::archive &&
               !evidence.must_stream_from_upstream;
    }
    return cluster_settings::is_archive_replica(tags);
}

bool is_before_switch_point(const DelayEvidence& delay) {
    if (!delay.received || !delay.end_of_timeline) {
        return false;
    }
    // It can have received the start of a record that the new primary has dropped.
    return *delay.received <= *delay.end_of_timeline ||
           may_lack_end_of_record(*delay.received, *delay.end_of_timeline);
}

/// Each explanation ends when the replica has replayed its WAL, so it hides no fault for long.
bool waits_for_delay(const ReplicaEvidence& evidence, const Value& tags,
                     bool is_on_other_timeline) {
    const bool is_delayed = is_replica(evidence.kind.role) &&
                            cluster_settings::may_be_delayed(tags) &&
                            !cluster_settings::is_archive_replica(tags);
    if (!is_delayed || is_stream(evidence.kind.wal_source) || evidence.has_foreign_wal == true) {
        return false;
    }
    const DelayEvidence& delay = evidence.delay;
    if (!delay.has_never_connected && !has_wal_to_replay(delay.received, delay.replayed)) {
        return false;
    }
    if (is_on_other_timeline) {
        return evidence.timeline < evidence.leader_timeline && is_before_switch_point(delay);
    }
    return delay.has_never_connected || delay.has_leader_restarted;
}

bool has_diverged(const ReplicaEvidence& evidence, bool is_on_other_timeline) {
    const bool is_streaming = is_stream(evidence.kind.wal_source);
    // For one HA loop, Patroni can report a cached timeline with a position of the next one.
    if (is_streaming && evidence.is_leader_new) {
        return false;
    }
    if (evidence.has_foreign_wal) {
        return *evidence.has_foreign_wal;
    }
    // A busy leader soon passes the position of a diverged replica.
    return is_on_other_timeline && !is_streaming && !evidence.is_leader_new;
}

ReplicaProgress worst_finding(const ReplicaJudgement& found) {
    if (found.lacks_stream) {
        return ReplicaProgress::stands_still;
    }
    for (const auto progress :
         {ReplicaProgress::stands_still, ReplicaProgress::behind, ReplicaProgress::unknown}) {
        if (found.receipt == progress || found.replay == progress) {
            return progress;
        }
    }
    return ReplicaProgress::follows;
}

}  // namespace

bool must_stream_from_upstream(const Value& config) {
    return !cluster_settings::upstream_of(config).empty() &&
           !cluster_settings::delays_standby_leader(config);
}

ReplicaJudgement judge_replica(const ReplicaEvidence& evidence, const Value& tags,
                               std::uint64_t max_lag) {
    ReplicaJudgement found;
    found.is_on_other_timeline = evidence.timeline && evidence.leader_timeline &&
                                 evidence.timeline != evidence.leader_timeline;
    if (waits_for_delay(evidence, tags, found.is_on_other_timeline)) {
        return {.progress = ReplicaProgress::follows, .is_waiting = true};
    }
    WalStep receipt = evidence.receipt;
    const WalSource source = evidence.kind.wal_source;
    if (may_read_archive(evidence, tags)) {
        receipt.movement = Movement::unknown;  // It waits for whole segments.
    } else {
        found.lacks_stream = source == WalSource::none || source == WalSource::archive;
    }
    found.receipt = judge_step(receipt, cluster_settings::tolerated_lag(tags, max_lag));
    if (!cluster_settings::may_be_delayed(tags)) {
        found.replay = judge_step(evidence.replay, k_tolerated_replay_bytes);
    }
    found.progress = has_diverged(evidence, found.is_on_other_timeline) ? ReplicaProgress::diverged
                                                                        : worst_finding(found);
    return found;
}

ReplicaProgress limited_by_upstream(ReplicaProgress progress, const ReplicaJudgement& upstream) {
    if (progress == ReplicaProgress::diverged || upstream.progress == ReplicaProgress::diverged) {
        return ReplicaProgress::diverged;
    }
    return passes_on_wal(upstream) ? progress : ReplicaProgress::stands_still;
}

bool has_lost_stream(const ReplicaJudgement& found) {
    return found.lacks_stream || found.receipt == ReplicaProgress::stands_still;
}

/// A standby passes on the WAL that it has received, even if its replay is stuck.
bool passes_on_wal(const ReplicaJudgement& upstream) {
    return !has_lost_stream(upstream) && !upstream.is_waiting;
}

bool is_faulty(ReplicaProgress progress) {
    return progress != ReplicaProgress::follows && progress != ReplicaProgress::unknown;
}

}  // namespace patroni::observe
