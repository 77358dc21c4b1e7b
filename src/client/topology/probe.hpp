#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace patroni::topology {

enum class ProbeReason {
    promotion,     ///< It has acquired the leader lock.
    lock_lost,     ///< Its sessions are closed unless it may remain primary.
    without_lock,  ///< It remains primary, in failsafe or maintenance mode.
    refusing,      ///< It holds the lock, but connections to its PostgreSQL fail.
    store_lost,
    members_only,  ///< No DCS is configured.
};

struct Probe {
    std::string member;
    ProbeReason reason = ProbeReason::promotion;
    std::chrono::steady_clock::time_point since{};  ///< Earlier responses do not count.
    /// A probe must have started by then, even if the request budget is used up.
    std::optional<std::chrono::steady_clock::time_point> due = std::nullopt;
};

/// Returns the time before the next probe. `jitter` (0 to 1) spreads the probes of many programs:
/// Patroni's REST API has five workers and serves about 1,300 requests per second.
std::chrono::milliseconds probe_delay(ProbeReason reason, int attempts, double jitter);

}  // namespace patroni::topology
