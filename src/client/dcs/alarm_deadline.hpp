#pragma once

#include "base/clock.hpp"
#include "transport/http_client.hpp"

#include <algorithm>
#include <chrono>

namespace patroni::dcs {

/// For `Backend::start_read_alarm` after a read of the keys that has begun at `read_at`. A distant
/// DCS gets more time, but never much: the result of the call and the next read wait for it.
inline transport::SteadyTime alarm_deadline(transport::SteadyTime read_at,
                                            transport::SteadyTime end_of_call) {
    using Duration = transport::SteadyTime::duration;
    constexpr Duration k_shortest = std::chrono::milliseconds(500);
    constexpr Duration k_longest = std::chrono::milliseconds(1500);
    const auto now = steady_now();
    const Duration wanted = std::clamp(2 * (now - read_at), k_shortest, k_longest);
    return now + std::min(wanted, (end_of_call - now) / 2);
}

}  // namespace patroni::dcs
