#pragma once

#include "base/clock.hpp"

#include <algorithm>
#include <chrono>

namespace patroni {

/// A longer timeout means no limit. Steps take parts of a timeout, which must not overflow.
constexpr std::chrono::milliseconds k_longest_timeout = std::chrono::hours(24 * 365);

/// A timeout of zero selects the default of the function.
constexpr std::chrono::milliseconds or_default(std::chrono::milliseconds timeout,
                                               std::chrono::milliseconds default_timeout) {
    return timeout.count() == 0 ? default_timeout : timeout;
}

/// For requests to members, where a negative timeout has always selected the default too.
constexpr std::chrono::milliseconds positive_or(std::chrono::milliseconds timeout,
                                                std::chrono::milliseconds default_timeout) {
    return timeout.count() > 0 ? timeout : default_timeout;
}

/// Returns the end of a timeout that a user has chosen, even for `milliseconds::max()`.
inline std::chrono::steady_clock::time_point deadline_after(std::chrono::milliseconds timeout) {
    return steady_now() + std::clamp(timeout, std::chrono::milliseconds(0), k_longest_timeout);
}

}  // namespace patroni
