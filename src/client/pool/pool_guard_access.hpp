#pragma once

#include <patroni/pool_guard.hpp>

#include <cstdint>
#include <stop_token>

namespace patroni {

/// What only our own pools need from a guard.
struct PoolGuardAccess {
    /// Like `PoolGuard::generation`, with the selector of this connection. When it becomes stale,
    /// so do the earlier connections to its server, whatever their selectors are.
    ///
    /// With `generation_per_connection`, it returns the first of `count` consecutive generations.
    static std::uint64_t generation(const PoolGuard& guard, const HostPort& endpoint,
                                    const Selector& selector, std::uint64_t count = 1);
    /// Has a stop request after `Monitor::forget_cluster` for the cluster of the guard.
    static std::stop_token forgotten(const PoolGuard& guard);
};

}  // namespace patroni
