#include "observe/delayed_replica.hpp"

#include "codec/dcs_values.hpp"

#include <algorithm>

namespace patroni::observe {

std::optional<Lsn> end_of_timeline(const std::vector<HistoryEntry>& history,
                                   std::optional<std::int64_t> timeline) {
    const auto entry = std::ranges::find_if(
        history, [&](const HistoryEntry& one) { return one.timeline == timeline; });
    return entry != history.end() ? std::optional(entry->lsn) : std::nullopt;
}

std::vector<HistoryEntry> stored_history(const Cluster& cluster) {
    const auto key = cluster.keys.find("history");
    if (key == cluster.keys.end()) {
        return {};
    }
    return codec::read_history(key->second.value).value.entries;
}

/// PostgreSQL has no received position before its first attempt to stream. `GET /patroni` does not
/// show that, because it has the replayed position in its place.
DelayEvidence published_delay(const PublishedMember& replica) {
    return {.received = replica.position,
            .replayed = replica.replay_lsn,
            .has_never_connected = replica.replay_lsn && !replica.receive_lsn};
}

std::optional<WallTime> replayed_until(const std::optional<Timestamp>& last_commit,
                                       const std::optional<Timestamp>& start) {
    if (last_commit) {
        return last_commit->time;
    }
    return start ? start->time : std::nullopt;
}

bool has_started_after(const std::optional<Timestamp>& start, std::optional<WallTime> time) {
    return start && time && start->time > time;
}

}  // namespace patroni::observe
