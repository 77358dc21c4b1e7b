#include "monitor/write_permission.hpp"

#include "base/clock.hpp"
#include "base/wall_now.hpp"

#include <algorithm>

namespace patroni::monitor {

Renewal Renewal::now() {
    return {steady_now(), wall_now()};
}

requests::Duration Renewal::age() const {
    return std::max(std::chrono::floor<requests::Duration>(steady_now() - steady),
                    std::chrono::floor<requests::Duration>(wall_now() - wall));
}

WritePermission::WritePermission(const routing::LiveCluster& cluster)
    : hold_at_(cluster.lock_expiry().due()), is_suspended_(cluster.awaits_confirmation()) {
    const routing::LockTiming timing = cluster.lock_expiry().timing();
    longest_ =
        std::max<requests::Duration>(timing.ttl - 2 * timing.loop_wait, k_min_write_permission);
}

requests::Duration WritePermission::from_now() const {
    if (is_suspended_) {
        return {};
    }
    if (!hold_at_) {
        return longest_;
    }
    return std::clamp(std::chrono::floor<requests::Duration>(*hold_at_ - steady_now()),
                      k_min_write_permission, longest_);
}

bool WritePermission::is_valid(const Renewal& last) const {
    return !is_suspended_ && last.age() < longest_ && (!hold_at_ || steady_now() < *hold_at_);
}

}  // namespace patroni::monitor
