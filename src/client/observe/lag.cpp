#include "observe/lag.hpp"

#include "cluster_settings/member_tags.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>

namespace patroni::observe {
namespace {

bool have_different_timelines(const std::optional<std::int64_t>& a,
                              const std::optional<std::int64_t>& b) {
    return a && b && *a != *b;
}

std::optional<Lsn> larger(std::optional<Lsn> a, std::optional<Lsn> b) {
    return a && b ? std::max(a, b) : (a ? a : b);
}

/// The leader of a standby cluster writes no WAL of its own.
std::optional<Lsn> end_of_wal(const MemberHealth* leader) {
    return leader == nullptr ? std::nullopt
           : leader->lsn     ? leader->lsn
                             : larger(leader->received_lsn, leader->replayed_lsn);
}

/// True if a standby has more WAL than its primary can have written between the two responses. Then
/// it has another history, or a position is wrong.
bool is_ahead(const MemberHealth& member, Lsn position, const MemberHealth& primary, Lsn end) {
    constexpr std::uint64_t k_segment = 16U << 20;
    constexpr std::uint64_t k_bytes_per_microsecond = 1000;
    const auto between = member.observed_at.value_or(WallTime()) -
                         primary.observed_at.value_or(WallTime()) +
                         primary.round_trip.value_or(std::chrono::microseconds(0));
    const auto time = std::chrono::duration_cast<std::chrono::microseconds>(between).count();
    return lag_bytes(position, end) >
           k_segment + static_cast<std::uint64_t>(std::max<std::int64_t>(time, 0)) *
                           k_bytes_per_microsecond;
}

void set_live_lag(MemberHealth& member, Lsn position, Lsn end) {
    member.lag_source = FactSource::live;
    member.lag_bytes = lag_bytes(end, position);
    if (member.received_lsn) {
        // After a restart, `received_lsn` is the start of a segment that was already replayed.
        member.receive_lag_bytes = member.lag_bytes;
    }
    if (member.replayed_lsn) {
        member.replay_lag_bytes = lag_bytes(end, *member.replayed_lsn);
    }
    if (const MemberNotes& notes = notes_of(member); !notes.is_ahead_of_primary) {
        set_age(member, notes.age);
    }
}

/// A published lag can be old: 0 for a member that failed just before the leader wrote much. So it
/// is measured again if the current end of the WAL is known.
void set_published_lag(MemberHealth& member, const PublishedMember& published,
                       std::optional<Lsn> end, FactSource source) {
    const auto current = [&](const std::optional<Lsn>& position,
                             const std::optional<std::uint64_t>& lag) {
        return end && position ? std::optional(lag_bytes(*end, *position)) : lag;
    };
    member.lag_bytes = current(published.position, published.lag);
    member.replay_lag_bytes = current(published.replay_lsn, published.replay_lag);
    member.receive_lag_bytes = current(published.receive_lsn, published.receive_lag);
    if (member.receive_lag_bytes && member.replay_lag_bytes) {
        member.receive_lag_bytes = std::min(*member.receive_lag_bytes, *member.replay_lag_bytes);
    }
    if (member.lag_bytes || member.receive_lag_bytes || member.replay_lag_bytes) {
        member.lag_source = source;
    }
}

}  // namespace

bool is_synchronous(const ReplicationConnection& standby) {
    return standby.sync_state == "sync" || standby.sync_state == "quorum";
}

bool may_have_diverged(const MemberHealth& member, std::optional<std::int64_t> leader_timeline) {
    // Without a replication login from its own host, Patroni knows only the timeline of a stream.
    return leader_timeline && !member.timeline && member.role_source == FactSource::live &&
           tells_replication(member) && !cluster_settings::is_archive_replica(member.tags) &&
           !notes_of(member).is_waiting;
}

void fill_lag(MemberHealth& member, const MemberHealth* leader, const PublishedMember* published,
              const PublishedView& view, const ObservedCluster& cluster) {
    if (!is_standby(member.role) || &member == leader) {
        return;
    }
    const auto timeline = leader != nullptr ? timeline_to_follow(*leader, cluster) : std::nullopt;
    const bool may_have_other_history =
        have_different_timelines(member.timeline, timeline) && !notes_of(member).is_waiting;
    if (may_have_other_history || may_have_diverged(member, timeline)) {
        return;
    }
    const auto end = end_of_wal(leader);
    const auto position = larger(member.received_lsn, member.replayed_lsn);
    if (end && position) {
        if (!is_ahead(member, *position, *leader, *end)) {
            set_live_lag(member, *position, *end);
        }
        return;
    }
    // `lags_known`: without a leader, Patroni publishes a lag of 0.
    const PublishedMember* holder = view.leader();
    if (published != nullptr && view.lags_known() &&
        (holder == nullptr || !have_different_timelines(member.timeline, holder->timeline))) {
        set_published_lag(member, *published, end, view.source());
    }
}

}  // namespace patroni::observe
