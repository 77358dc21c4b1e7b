#pragma once

#include "pool/pool_entry.hpp"

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>

namespace patroni {

/// Sends cancel requests, because PostgreSQL does not notice a closed socket during a statement.
/// Thread-safe. Each request has a detached thread: libpq cannot interrupt or limit it, and a hung
/// server must not block the destructor of the pool.
class PoolCanceller {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// A server with this many unanswered requests gets no more.
    explicit PoolCanceller(std::size_t max_per_server);

    /// Sends a request, and then shuts the socket down. In the other order, PgBouncer would no
    /// longer know the client. Waits for both until `deadline`, if there is one. Returns false if
    /// it has done nothing.
    bool cancel(PoolEntry& entry, std::optional<Time> deadline = std::nullopt) noexcept;

private:
    struct Requests;

    const std::size_t max_per_server_;
    const std::shared_ptr<Requests> requests_;
};

}  // namespace patroni
