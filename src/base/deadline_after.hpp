#pragma once

#include <algorithm>
#include <chrono>

namespace patroni {

/// A longer timeout means no limit. Steps take parts of a timeout, which must not overflow.
constexpr std::chrono::milliseconds k_longest_timeout = std::chrono::hours(24 * 365);

/// Returns the end of a timeout that a user has chosen, even for `milliseconds::max()`.
inline std::chrono::steady_clock::time_point deadline_after(std::chrono::milliseconds timeout) {
    return std::chrono::steady_clock::now() +
           std::clamp(timeout, std::chrono::milliseconds(0), k_longest_timeout);
}

}  // namespace patroni
