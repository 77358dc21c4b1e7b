#pragma once

#include <patroni/pool_guard.hpp>

#include <cstdint>

namespace patroni {

/// For a guard whose connections have different selectors, as in `patctl follow`.
struct PoolGuardAccess {
    /// Like `PoolGuard::generation`, with the selector of this connection. When it becomes stale,
    /// so do the earlier connections to its server, whatever their selectors are.
    static std::uint64_t generation(const PoolGuard& guard, const HostPort& endpoint,
                                    const Selector& selector);
};

}  // namespace patroni
