#pragma once

#include "observe/contacts.hpp"

#include <patroni/types/topology.hpp>

#include <chrono>
#include <deque>
#include <map>
#include <optional>
#include <string>

namespace patroni::monitor {

/// How far the members of one cluster are. A handshake or a busy host only lengthens a round trip,
/// so the distance is the shortest of the last ones. No I/O and no clock.
class Distances {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// Takes the new round trips, and forgets former members.
    void update(const Topology& cluster, const observe::Contacts& contacts);
    void on_round_trip(const std::string& member, std::chrono::microseconds time, Time ended_at);

    /// `member` must have a `round_trip`, which is the result if its REST API has never responded.
    std::chrono::microseconds of(const TopologyMember& member) const;

    /// For a member that seems far, or has not responded yet. Returns true if it should be measured
    /// now, which is less and less often.
    bool schedule_measurement(const std::string& member, Time now);

private:
    struct Member {
        std::deque<std::chrono::microseconds> round_trips;
        Time measured_at{};
        std::optional<Time> next_measurement;
        std::chrono::milliseconds interval{0};
    };

    std::map<std::string, Member> members_;
};

}  // namespace patroni::monitor
