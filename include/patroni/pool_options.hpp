#pragma once

#include <patroni/topology.hpp>

#include <chrono>
#include <cstddef>

namespace [[gnu::visibility("default")]] patroni {

/// The members and the limits of a Pool.
struct PoolOptions {
    /// This selects the members to connect to. The default is the primary.
    Selector selector = {};
    /// Callers wait while this many connections are in use.
    std::size_t max_connections = 10;
    /// This limits each wait for a member or a free connection. Zero selects the default. Set the
    /// limits for connecting and for statements in the driver.
    std::chrono::milliseconds timeout{30'000};
    /// `Pool::transaction` runs a transaction at most this many times, because the transaction
    /// itself may be what crashes the server.
    int max_attempts = 3;
};

}  // namespace patroni
