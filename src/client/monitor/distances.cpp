#include "monitor/distances.hpp"

#include "base/random_engine.hpp"

#include <algorithm>

namespace patroni::monitor {
namespace {

constexpr std::size_t k_kept_round_trips = 8;
/// All clients see a new member at the same time.
constexpr std::chrono::milliseconds k_min_measurement_interval{5000};
constexpr std::chrono::milliseconds k_max_measurement_interval = std::chrono::minutes(10);

}  // namespace

void Distances::update(const Topology& cluster, const observe::Contacts& contacts) {
    std::erase_if(members_,
                  [&](const auto& entry) { return cluster.find(entry.first) == nullptr; });
    for (const TopologyMember& member : cluster.members) {
        if (const auto& contact = contacts.at(member.api); contact.response() != nullptr) {
            on_round_trip(member.name, contact.seen.round_trip, contact.ended_at);
        }
    }
}

void Distances::on_round_trip(const std::string& member, std::chrono::microseconds time,
                              Time ended_at) {
    Member& known = members_[member];
    if (known.measured_at == ended_at) {
        return;
    }
    known.measured_at = ended_at;
    known.round_trips.push_back(time);
    if (known.round_trips.size() > k_kept_round_trips) {
        known.round_trips.pop_front();
    }
}

std::chrono::microseconds Distances::of(const TopologyMember& member) const {
    const auto found = members_.find(member.name);
    if (found == members_.end() || found->second.round_trips.empty()) {
        return *member.round_trip;
    }
    return std::ranges::min(found->second.round_trips);
}

bool Distances::schedule_measurement(const std::string& member, Time now) {
    Member& known = members_[member];
    if (!known.next_measurement) {
        known.next_measurement = now + random_part_of(k_min_measurement_interval);
    }
    if (now < *known.next_measurement) {
        return false;
    }
    known.interval =
        std::clamp(2 * known.interval, k_min_measurement_interval, k_max_measurement_interval);
    known.next_measurement = now + with_jitter(known.interval);
    return true;
}

}  // namespace patroni::monitor
