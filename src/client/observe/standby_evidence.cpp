#include "observe/standby_evidence.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace patroni::observe {
namespace {

std::vector<HistoryEntry> known_history(const ClusterDescription& described) {
    if (const Cluster* stored = described.published.cluster()) {
        return stored_history(*stored);
    }
    if (described.overview != nullptr) {
        return described.overview->history;
    }
    return {};
}

bool has_never_connected(const MemberHealth& member, const PublishedMember* published) {
    if (member.replayed_lsn && !member.received_lsn) {  // As Patroni 0.90 reports it.
        return true;
    }
    return published != nullptr && published_delay(*published).has_never_connected;
}

}  // namespace

ReplicaJudgement judge_standby(const MemberHealth& standby, const MemberHealth* leader,
                               const ClusterRef& cluster, const Value& config) {
    const MemberNotes& notes = notes_of(standby);
    ReplicaEvidence evidence{.kind = kind_of(standby, cluster),
                             .timeline = standby.timeline,
                             .receipt = {standby.lag_bytes, notes.receipt},
                             .replay = {standby.bytes_to_replay(), notes.replay},
                             .delay = notes.delay,
                             .must_stream_from_upstream = must_stream_from_upstream(config)};
    if (leader != nullptr) {
        evidence.leader_timeline = timeline_to_follow(*leader, cluster);
    }
    if (notes.is_ahead_of_primary) {
        evidence.has_foreign_wal = true;
    }
    return judge_replica(evidence, standby.tags, cluster_settings::maximum_lag_on_failover(config));
}

void note_delay(MemberHealth& member, const PublishedMember* published,
                const ClusterDescription& described) {
    const MemberHealth* leader = described.leader;
    if (leader == nullptr || !cluster_settings::may_be_delayed(member.tags)) {
        return;
    }
    const auto position = std::max(member.received_lsn, member.replayed_lsn);
    if (leader->lsn && position > leader->lsn) {
        return;  // No delay explains WAL that the primary lacks.
    }
    MemberNotes notes = notes_of(member);
    notes.delay = {.received = position,
                   .replayed = member.replayed_lsn,
                   .end_of_timeline = end_of_timeline(known_history(described), member.timeline),
                   .has_never_connected = has_never_connected(member, published),
                   .has_leader_restarted = has_started_after(
                       leader->postmaster_start_time,
                       replayed_until(member.replayed_at, member.postmaster_start_time))};
    set_notes(member, notes);
    notes.is_waiting =
        judge_standby(member, leader, described.cluster, described.published.config()).is_waiting;
    set_notes(member, std::move(notes));
}

}  // namespace patroni::observe
