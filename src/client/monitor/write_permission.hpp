#pragma once

#include "requests/need.hpp"
#include "routing/live_cluster.hpp"

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <optional>

namespace patroni::monitor {

/// How often a Monitor's loop shows that it is running.
inline constexpr std::chrono::seconds k_renewal_interval{1};
/// A late renewal must not stop writes. While the loop runs, it closes the sessions in time.
inline constexpr requests::Duration k_min_write_permission = 3 * k_renewal_interval;

/// A time on both clocks, because the steady clock stands still while the system is suspended.
struct Renewal {
    requests::Time steady;
    WallTime wall;

    static Renewal now();
    requests::Duration age() const;
};

/// How long writes to the present primary stay safe without further news.
class WritePermission {
public:
    /// For an unknown cluster.
    WritePermission() = default;
    explicit WritePermission(const routing::LiveCluster& cluster);

    /// No other member can acquire the lock within this time after Patroni has stopped.
    requests::Duration longest() const noexcept { return longest_; }
    /// For another process, if the loop is running now. 0: it must not write.
    requests::Duration from_now() const;
    /// `last` is the last time at which the loop was running.
    bool is_valid(const Renewal& last) const;

private:
    requests::Duration longest_ = k_min_write_permission;
    std::optional<requests::Time> hold_at_;  ///< Without news, writes wait from then on.
    bool is_suspended_ = false;
};

}  // namespace patroni::monitor
