#include "topology/probe.hpp"

#include <algorithm>
#include <cmath>

namespace patroni::topology {

std::chrono::milliseconds probe_delay(ProbeReason reason, int attempts, double jitter) {
    using std::chrono::milliseconds;
    const auto spread = [jitter](double middle, double part) {
        return milliseconds(std::llround(middle * (1 - part + 2 * part * jitter)));
    };
    switch (reason) {
        case ProbeReason::promotion:
            // PostgreSQL usually accepts writes 70 to 200 ms after Patroni acquires the lock.
            if (attempts == 0) {
                return milliseconds(50 + std::llround(200 * jitter));
            }
            return spread(std::min(100 * std::pow(1.5, std::clamp(attempts - 3, 0, 10)), 600.0),
                          0.5);
        case ProbeReason::lock_lost:
            // If Patroni was killed, its replicas stop following it 300 ms after the lock expires.
            if (attempts == 0) {
                return milliseconds(std::llround(100 * jitter));
            }
            return spread(attempts < 3 ? 250 : 600, 0.2);
        case ProbeReason::refusing:
            return attempts == 0 ? milliseconds(0) : spread(500, 0.2);
        case ProbeReason::without_lock:
            return spread(3000, 0.2);
        case ProbeReason::members_only:
        case ProbeReason::store_lost:
            break;
    }
    return spread(5000, 0.2);
}

}  // namespace patroni::topology
