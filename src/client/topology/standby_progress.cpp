#include "topology/standby_progress.hpp"

#include "base/wal_page.hpp"
#include "cluster_settings/member_tags.hpp"
#include "topology/analysis/severity.hpp"
#include "topology/member_notes.hpp"
#include "topology/wal_position.hpp"

#include <cstdint>

namespace patroni::topology {

bool lacks_wal(const MemberHealth& member, const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    const auto target = leader != nullptr ? position_of(last_position(*leader)) : std::nullopt;
    const bool should_stream = member.healthy && !settings::is_archive_replica(member.tags);
    return target && should_stream && !has_caught_up(position_of(last_position(member)), *target);
}

std::optional<bool> is_stalled(std::optional<Lsn> before, std::optional<Lsn> after,
                               std::chrono::steady_clock::duration between) {
    if (has_advanced(before, after)) {
        return false;
    }
    if (between < k_stall_time) {
        return std::nullopt;
    }
    return true;
}

bool may_lack_end_of_record(Lsn received, Lsn replayed) {
    constexpr std::uint64_t k_max_record_bytes = std::uint64_t{1024} * 1024;  // Few are larger.
    return received.bytes() % k_wal_page_bytes == 0 &&
           received.bytes() - replayed.bytes() < k_max_record_bytes;
}

void mark_stalled(MemberHealth& member, ClusterStatus& cluster) {
    MemberNotes notes = notes_of(member);
    notes.is_stalled = true;
    set_notes(member, std::move(notes));
    member.takes_over_without_loss = false;
    add_late_reason(member, cluster, problem_kind::not_streaming,
                    "seems to be streaming, but receives no WAL although the leader has more");
}

}  // namespace patroni::topology
