#pragma once

#include <algorithm>
#include <optional>

namespace patroni {

/// The earlier of two times, where nullopt means never.
template <class Time>
std::optional<Time> earlier(const std::optional<Time>& a, const std::optional<Time>& b) {
    if (a && b) {
        return std::min(a, b);
    }
    return a ? a : b;
}

}  // namespace patroni
