#include "dcs/kubernetes/leader_clock.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

/// A read confirms the leases that end within this time. Patroni requires that `ttl` exceeds
/// `loop_wait` by at least 6 s, so a healthy leader has renewed its lease before.
constexpr std::chrono::seconds k_recent{5};
/// The read begins this long before the end. The difference to `k_recent` limits the rate of reads
/// while many leases end.
constexpr std::chrono::seconds k_read_ahead{3};

std::string_view holder_of(const Lease& lease) {
    return std::string_view(lease.state).substr(0, lease.state.find(' '));
}

/// The time between two renewals by the clock of the leader, if that shows it.
std::optional<WallTime::duration> time_between(const Lease& before, const Lease& after) {
    if (holder_of(before) != holder_of(after) || !before.renewed || !after.renewed ||
        *after.renewed <= *before.renewed) {
        return std::nullopt;
    }
    return std::min<WallTime::duration>(*after.renewed - *before.renewed, std::chrono::days(365));
}

}  // namespace

bool LeaderClock::Leader::is_confirmed() const {
    return confirmed_at >= end() - k_recent;
}

/// The members have counted the `ttl` of a late renewal since it was written.
void LeaderClock::on_lease(const Lease& lease, std::string object, Arrival arrival, Time now) {
    Leader& leader = leaders_[lease.key];
    leader.is_reported = false;
    if (leader.lease.state == lease.state) {
        return;
    }
    Time renewed_at = now;
    if (const auto elapsed = time_between(leader.lease, lease);
        elapsed && arrival == Arrival::late) {
        renewed_at = std::min<Time>(now, leader.renewed_at + *elapsed);
    }
    leader = {.lease = lease, .object = std::move(object), .renewed_at = renewed_at};
}

void LeaderClock::confirm(Time read_at, const std::optional<std::string>& object) {
    for (auto& [key, leader] : leaders_) {
        if (!object || leader.object == *object) {
            leader.confirmed_at = read_at;
        }
    }
}

void LeaderClock::drop_confirmations() {
    for (auto& [key, leader] : leaders_) {
        if (!leader.is_reported) {
            leader.confirmed_at = Time::min();
        }
    }
}

std::vector<std::string> LeaderClock::ending(Time now) const {
    std::vector<std::string> objects;
    for (const auto& [key, leader] : leaders_) {
        if (leader.end() <= now + k_recent && !leader.is_confirmed()) {
            objects.push_back(leader.object);
        }
    }
    return objects;
}

bool LeaderClock::needs_read(Time now) const {
    return has_unconfirmed(now + k_read_ahead);
}

bool LeaderClock::is_in_doubt(Time now) const {
    return has_unconfirmed(now);
}

bool LeaderClock::has_unconfirmed(Time ending_by) const {
    return std::ranges::any_of(leaders_, [ending_by](const auto& entry) {
        return entry.second.end() <= ending_by && !entry.second.is_confirmed();
    });
}

std::vector<std::string> LeaderClock::expire(Time now) {
    std::vector<std::string> dead;
    for (auto& [key, leader] : leaders_) {
        if (now >= leader.end() && leader.is_confirmed() &&
            !std::exchange(leader.is_reported, true)) {
            dead.push_back(key);
        }
    }
    return dead;
}

LeaderClock::Time LeaderClock::next_due(Time now) const {
    Time next = Time::max();
    for (const auto& [key, leader] : leaders_) {
        for (const Time due : {leader.end() - k_read_ahead, leader.end()}) {
            if (due > now) {
                next = std::min(next, due);
            }
        }
    }
    return next;
}

}  // namespace patroni::dcs::kubernetes
