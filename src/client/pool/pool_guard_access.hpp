#pragma once

#include <patroni/pool_guard.hpp>

#include <cstdint>
#include <optional>

namespace patroni {

/// For `patctl follow`, where pools with different selectors share one guard.
struct PoolGuardAccess {
    /// Like `PoolGuard::generation`, with the lag limit of this connection. The lowest limit
    /// applies to all current connections to the server.
    static std::uint64_t generation(const PoolGuard& guard, const HostPort& endpoint,
                                    std::optional<std::uint64_t> max_lag_bytes);
};

}  // namespace patroni
