#include "monitor/write_permission.hpp"

#include "base/clock.hpp"
#include "base/wall_now.hpp"

#include <algorithm>

namespace patroni::monitoring {

Renewal Renewal::now() {
    return {steady_now(), wall_now()};
}

Duration Renewal::age() const {
    return std::max(std::chrono::floor<Duration>(steady_now() - steady),
                    std::chrono::floor<Duration>(wall_now() - wall));
}

WritePermission::WritePermission(const topology::LiveCluster& cluster)
    : hold_at_(cluster.lock_expiry().due()), is_suspended_(cluster.awaits_confirmation()) {
    const topology::LockTiming timing = cluster.lock_expiry().timing();
    longest_ = std::max<Duration>(timing.ttl - 2 * timing.loop_wait, k_min_write_permission);
}

Duration WritePermission::from_now() const {
    if (is_suspended_) {
        return {};
    }
    if (!hold_at_) {
        return longest_;
    }
    return std::clamp(std::chrono::floor<Duration>(*hold_at_ - steady_now()),
                      k_min_write_permission, longest_);
}

bool WritePermission::is_valid(const Renewal& last) const {
    return !is_suspended_ && last.age() < longest_ && (!hold_at_ || steady_now() < *hold_at_);
}

}  // namespace patroni::monitoring
