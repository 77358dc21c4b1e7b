#pragma once

#include "pool/pool_connections.hpp"
#include "pool/pool_sessions.hpp"

#include <patroni/monitor.hpp>

#include <chrono>
#include <stop_token>
#include <string>
#include <utility>

namespace patroni {

/// Checks that a new connection has reached the cluster of its pool. Thread-safe.
class PoolIdentity {
public:
    using Time = std::chrono::steady_clock::time_point;

    PoolIdentity(Monitor::Impl& monitor, Selector pool, const PoolSessions& sessions,
                 PoolConnections& connections)
        : monitor_(monitor),
          pool_(std::move(pool)),
          sessions_(sessions),
          connections_(connections) {}

    /// `entry` is in use. After an Error, it must be closed.
    Result<void> check(PoolEntry& entry, Time deadline, const std::stop_token& stop) const;

private:
    Result<std::string> read_identifier(const PoolEntry& entry) const;

    Monitor::Impl& monitor_;
    const Selector pool_;
    const PoolSessions& sessions_;
    PoolConnections& connections_;
};

}  // namespace patroni
