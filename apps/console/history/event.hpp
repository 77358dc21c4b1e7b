#pragma once

#include "console/watch/outage.hpp"

#include <patroni/types/timestamp.hpp>

#include <algorithm>
#include <chrono>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace console {

/// The `cause` of work that ends when its member has recovered.
inline constexpr std::string_view k_until_recovered = "until_recovered";

/// What code needs to know about an event of the kinds "leader" and "work".
struct EventFacts {
    bool is_switchover = false;
    bool is_failover = false;
    std::optional<Outage> outage = {};  ///< The one that has ended with this event.
    std::string user = {};              ///< The user who announced the work.
    std::string cause = {};             ///< Of the outage: a cause of `patctl postmortem`.
    std::string reason = {};            ///< For people: of the work, or of that cause.

    friend bool operator==(const EventFacts&, const EventFacts&) = default;
};

/// The order of events in lists. Other consoles send times in milliseconds.
struct EventPosition {
    std::int64_t milliseconds = 0;
    std::uint64_t id = 0;

    friend auto operator<=>(const EventPosition&, const EventPosition&) = default;
};

struct Event {
    std::uint64_t id = 0;
    patroni::WallTime at{};
    std::optional<patroni::WallTime> ended = {};
    std::string store;
    std::string cluster = {};  ///< Empty: the DCS itself.
    std::string kind;          ///< See `event_kinds`.
    std::string member = {};   ///< Or the lost host.
    bool is_critical = false;
    std::string text = {};  ///< Only for people.
    EventFacts facts = {};
    std::string peer = {};  ///< The URL of the other console that has sent it. It is not stored.

    /// The event of an outage has the time of its end.
    patroni::WallTime began() const {
        return facts.outage ? std::min(facts.outage->began, at) : at;
    }
    EventPosition position() const {
        return {std::chrono::floor<std::chrono::milliseconds>(at.time_since_epoch()).count(), id};
    }
};

}  // namespace console
