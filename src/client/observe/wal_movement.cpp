#include "observe/wal_movement.hpp"

#include "base/wal_page.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>

namespace patroni::observe {
namespace {

/// Progress since an older sample does not show that the replica is advancing now.
constexpr std::chrono::seconds k_recent_sample{5};
/// After this time, a lower position is the new start: the replica may have been rewound.
constexpr std::chrono::seconds k_setback_time{10};
constexpr std::size_t k_max_leader_stops = 64;

}  // namespace

void SampledPosition::add(Lsn position, SampleTime now) {
    if (now - highest_at > k_setback_time) {
        highest = lsn;
    }
    has_just_advanced = lsn && position > highest && now - seen_at <= k_recent_sample;
    if (position > highest) {
        advanced_at = now;
    }
    if (position >= highest) {
        highest = position;
        highest_at = now;
    }
    lsn = position;
    seen_at = now;
}

void LeaderTrail::add(Lsn position, SampleTime now, std::optional<Lsn> needed) {
    std::erase_if(stops_, [position](const Stop& stop) { return stop.lsn > position; });
    if (!stops_.empty() && stops_.back().lsn == position) {
        stops_.back().until = now;
        return;
    }
    if (stops_.size() == k_max_leader_stops) {
        thin_out(now, needed);
    }
    stops_.push_back({position, now, now});
}

void LeaderTrail::confirm(SampleTime time) {
    if (!stops_.empty()) {
        stops_.back().until = std::max(stops_.back().until, time);
    }
}

/// Drops the position that leaves the smallest gap in proportion to its age.
void LeaderTrail::thin_out(SampleTime now, std::optional<Lsn> needed) {
    auto dropped = stops_.end();
    double smallest = 0;
    for (auto stop = stops_.begin() + 1; stop + 1 != stops_.end(); ++stop) {
        const Stop& before = *(stop - 1);
        const Stop& after = *(stop + 1);
        const bool is_needed = needed >= before.lsn && needed < after.lsn;
        const double gap = std::chrono::duration<double>(after.from - before.until) /
                           (now - stop->from + k_stall_time);
        if (!is_needed && (dropped == stops_.end() || gap < smallest)) {
            dropped = stop;
            smallest = gap;
        }
    }
    stops_.erase(dropped);
}

std::optional<Lsn> LeaderTrail::at(SampleTime time) const {
    std::optional<Lsn> position;
    for (const Stop& stop : stops_) {
        if (!position || stop.from <= time) {
            position = stop.lsn;
        }
    }
    return position;
}

std::optional<SampleTime> LeaderTrail::passed_at(Lsn position) const {
    const auto beyond = std::ranges::upper_bound(stops_, position, {}, &Stop::lsn);
    if (beyond == stops_.end()) {
        return std::nullopt;
    }
    return beyond->from;
}

std::optional<SampleTime> LeaderTrail::last_within(Lsn position) const {
    const auto beyond = std::ranges::upper_bound(stops_, position, {}, &Stop::lsn);
    if (beyond == stops_.begin()) {
        return std::nullopt;
    }
    return std::prev(beyond)->until;
}

Movement movement_of(const SampledPosition& position, const LeaderTrail& leader,
                     std::chrono::milliseconds still_time) {
    const auto target = leader.at(position.seen_at);
    if (!position.lsn || !target) {
        return Movement::unknown;
    }
    if (*position.lsn >= *target) {
        return Movement::keeps_pace;
    }
    const SampleTime lacks_wal_since = *leader.passed_at(*position.lsn);
    if (position.seen_at - std::max(lacks_wal_since, position.advanced_at) >= still_time) {
        return Movement::stands_still;
    }
    if (!position.has_just_advanced) {
        return Movement::unknown;
    }
    if (position.seen_at - lacks_wal_since >= k_pace_time) {
        return Movement::too_slow;
    }
    if (leader.last_within(*position.lsn) >= position.seen_at - k_recent_sample) {
        return Movement::keeps_pace;
    }
    return Movement::advances;
}

bool may_lack_end_of_record(Lsn received, Lsn replayed) {
    constexpr std::uint64_t k_max_record_bytes = std::uint64_t{1024} * 1024;  // Few are larger.
    return received.bytes() % k_wal_page_bytes == 0 &&
           received.bytes() - replayed.bytes() < k_max_record_bytes;
}

bool has_wal_to_replay(std::optional<Lsn> received, std::optional<Lsn> replayed) {
    return received && replayed && *replayed < *received &&
           !may_lack_end_of_record(*received, *replayed);
}

}  // namespace patroni::observe
