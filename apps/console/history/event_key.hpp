#pragma once

#include "console/history/event.hpp"

#include <compare>
#include <string>

namespace console {

/// Identifies a problem while it lasts. Keys of one DCS, and of one cluster, are neighbours.
struct EventKey {
    std::string store;
    std::string cluster = {};
    std::string kind = {};
    std::string member = {};

    friend auto operator<=>(const EventKey&, const EventKey&) = default;
};

/// A problem keeps its key if it only changes to a related kind.
EventKey key_of(const Event& event);

}  // namespace console
