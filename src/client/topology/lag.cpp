#include "topology/lag.hpp"

#include "cluster_settings/member_tags.hpp"
#include "topology/member_identity.hpp"
#include "topology/selection.hpp"

#include <algorithm>

namespace patroni::topology {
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

bool has_connection_of(const MemberHealth& upstream, const MemberHealth& standby) {
    return std::ranges::any_of(upstream.replication, [&](const ReplicationConnection& connection) {
        return has_name_of(connection, standby) &&
               (connection.state == "streaming" || connection.state == "catchup");
    });
}

}  // namespace

bool knows_replication(std::string_view patroni_version) {
    const auto version = Version::parse(patroni_version);
    return version && *version >= Version{3, 0, 4};
}

bool lists_connections(const MemberHealth& upstream) {
    const auto version = Version::parse(upstream.patroni_version);
    return upstream.role_source == FactSource::live && upstream.state == "running" && version &&
           *version >= Version{1, 1, 0};
}

bool is_synchronous(const ReplicationConnection& standby) {
    return standby.sync_state == "sync" || standby.sync_state == "quorum";
}

bool tells_replication(const MemberHealth& member) {
    return tells_replication(member.patroni_version, member.server_version);
}

bool tells_replication(std::string_view patroni_version,
                       std::optional<std::int64_t> server_version) {
    return server_version >= 90600 && knows_replication(patroni_version);
}

bool reports_wal_source(const PublishedMember& member) {
    return member.state == "streaming" || member.state == "in archive recovery";
}

std::optional<bool> is_streaming(const PublishedMember& member, const Cluster& cluster) {
    if (member.state == "streaming") {
        return true;
    }
    if (knows_replication(member.patroni_version) &&
        std::ranges::any_of(cluster.members, reports_wal_source)) {
        return false;
    }
    return std::nullopt;
}

std::optional<bool> is_streaming(const MemberHealth& member, const ClusterStatus& cluster) {
    if (member.replication_state || tells_replication(member)) {
        return member.replication_state == "streaming";
    }
    const auto is_upstream = [&](const MemberHealth& one) {
        return has_connection_of(one, member);
    };
    if (std::ranges::any_of(cluster.members, is_upstream)) {
        return true;
    }
    const MemberHealth* leader = cluster.leader();
    if (leader == nullptr || leader == &member || !lists_connections(*leader)) {
        return std::nullopt;
    }
    // A member that does not respond can be the upstream of a cascading replica.
    const bool may_cascade = !settings::replicates_from(member.tags).empty() &&
                             !std::ranges::all_of(cluster.members, lists_connections);
    const bool may_have_other_name = member.patroni_name.empty() && !leader->replication.empty();
    if (may_cascade || may_have_other_name) {
        return std::nullopt;
    }
    return false;
}

bool may_have_diverged(const MemberHealth& member, const MemberHealth& primary) {
    return primary.timeline && !member.timeline && member.role_source == FactSource::live &&
           tells_replication(member);
}

void fill_lag(MemberHealth& member, const MemberHealth* leader, const PublishedMember* published,
              const PublishedView& view) {
    if ((!is_standby(member.role) && member.role != Role::standby_leader) || &member == leader) {
        return;
    }
    if (leader != nullptr && (have_different_timelines(member.timeline, leader->timeline) ||
                              may_have_diverged(member, *leader))) {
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

}  // namespace patroni::topology
