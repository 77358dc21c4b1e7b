#include "observe/replica_judgement.hpp"

#include "cluster_settings/member_tags.hpp"

namespace patroni::topology {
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

bool may_read_archive(const MemberKind& kind, const Value& tags) {
    if (kind.role == Role::standby_leader) {
        return kind.wal_source == WalSource::archive;
    }
    return settings::is_archive_replica(tags);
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

ReplicaJudgement judge_replica(const ReplicaEvidence& evidence, const Value& tags,
                               std::uint64_t max_lag) {
    ReplicaJudgement found;
    found.is_on_other_timeline = evidence.timeline && evidence.leader_timeline &&
                                 evidence.timeline != evidence.leader_timeline;
    WalStep receipt = evidence.receipt;
    const WalSource source = evidence.kind.wal_source;
    if (may_read_archive(evidence.kind, tags)) {
        receipt.movement = Movement::unknown;  // It waits for whole segments.
    } else {
        found.lacks_stream = source == WalSource::none || source == WalSource::archive;
    }
    found.receipt = judge_step(receipt, settings::tolerated_lag(tags, max_lag));
    if (!settings::may_be_delayed(tags)) {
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
    // A standby passes on the WAL that it has received, even if its replay is stuck.
    return has_lost_stream(upstream) ? ReplicaProgress::stands_still : progress;
}

bool has_lost_stream(const ReplicaJudgement& found) {
    return found.lacks_stream || found.receipt == ReplicaProgress::stands_still;
}

bool is_faulty(ReplicaProgress progress) {
    return progress != ReplicaProgress::follows && progress != ReplicaProgress::unknown;
}

}  // namespace patroni::topology
