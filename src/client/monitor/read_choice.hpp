#pragma once

#include "monitor/distances.hpp"

#include <patroni/types/topology.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::monitor {

/// Orders the selectors of one cluster.
struct SelectorOrder {
    bool operator()(const Selector& left, const Selector& right) const;
};

/// Where the read connections of one selector belong.
struct Destinations {
    std::set<HostPort> servers;   ///< They get the new connections. None of them is full.
    std::set<HostPort> matching;  ///< Connections may also stay on these.
    /// When `servers` last got one that has missed its share of the connections.
    std::optional<std::chrono::steady_clock::time_point> widened_at = std::nullopt;
    bool has_full_server = false;  ///< Among `matching`.
};

/// Chooses the member of one cluster for each new read connection: the nearest matching members
/// that are not full take turns. No I/O and no clock.
class ReadChoice {
public:
    using Time = std::chrono::steady_clock::time_point;
    using Members = std::vector<const TopologyMember*>;

    struct Facts {
        const Topology& cluster;
        /// True if the member has responded, so that it has a `round_trip`.
        std::function<bool(const TopologyMember&)> is_measured;
        Time now;
    };

    /// Returns nullptr if no matching member is measured. If all are full, it returns one anyway,
    /// so that the caller gets the error of the server.
    const TopologyMember* choose(const Selector& selector, const Facts& facts);
    /// Returns a warning when old data on the replicas begins to send reads to the leader.
    std::string note_choice(const Selector& selector, const TopologyMember& chosen,
                            const Facts& facts);
    Destinations destinations(const Selector& selector, const Facts& facts);
    /// The matching members that get no connections, and should be measured (again) now.
    Members members_to_measure(const Selector& selector, const Facts& facts);
    /// The members among which `choose` looks for the nearest ones.
    Members candidates(const Selector& selector, const Facts& facts);
    /// The first selections wait until then if only some of their members have responded.
    std::optional<Time> awaited_until(const Members& candidates, const Facts& facts);

    /// The server has refused a login for lack of resources.
    void on_full(const HostPort& server, Time now);

    Distances distances;

private:
    struct Rotation {
        std::size_t turn = 0;
        std::set<std::string> nearest;
        /// The members that have their share. nullopt until the first one is known.
        std::optional<std::set<std::string>> supplied;
        std::optional<Time> widened_at;
        std::optional<Time> on_primary_at;
        bool has_left_replicas = false;  ///< Because of their age.
        Time used_at{};
    };
    struct Full {
        Time until{};
        std::chrono::milliseconds time{0};
    };

    Rotation& rotation_of(const Selector& selector, Time now);
    Members update(Rotation& rotation, const Selector& selector, const Facts& facts);
    Members with_room(const Rotation& rotation, const Selector& selector, const Facts& facts) const;
    Members nearest(Members members, const Rotation& rotation, const Facts& facts) const;
    bool is_full(const TopologyMember& member, Time now) const;

    std::map<Selector, Rotation, SelectorOrder> rotations_;
    std::map<HostPort, Full> full_;
    std::optional<Time> first_response_at_;
};

}  // namespace patroni::monitor
