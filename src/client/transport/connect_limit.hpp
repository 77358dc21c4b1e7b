#pragma once

#include "base/clock.hpp"
#include "transport/http_client.hpp"

#include <algorithm>
#include <chrono>

namespace patroni::transport {

/// For a server without an alternative: a long time limit also applies to connecting and to the TLS
/// handshake, which are slow on some networks.
inline void extend_connect_limit(Deadlines& deadlines) {
    using std::chrono::milliseconds;
    constexpr milliseconds k_max{10'000};
    if (deadlines.total != SteadyTime::max()) {
        const auto third = (deadlines.total - steady_now()) / 3;
        deadlines.connect =
            std::max(deadlines.connect, std::min(std::chrono::floor<milliseconds>(third), k_max));
    }
}

/// A busy Patroni delays the TLS handshake as it delays a response, so both get the whole time.
inline void extend_handshake_limit(Deadlines& deadlines) {
    using std::chrono::milliseconds;
    if (deadlines.tcp == milliseconds(0)) {
        deadlines.tcp = deadlines.connect;
    }
    deadlines.connect = milliseconds(0);
}

}  // namespace patroni::transport
