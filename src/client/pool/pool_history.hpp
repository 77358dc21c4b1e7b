#pragma once

#include "pool/pool_call.hpp"

#include <patroni/monitor.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/topology.hpp>

#include <cstdint>
#include <memory>

namespace patroni {

/// Gets Patroni's history of timelines from the Monitor, once for each timeline. PostgreSQL shows
/// its own history only to superusers. Thread-safe.
class PoolHistory {
public:
    explicit PoolHistory(Monitor::Impl& monitor);

    /// Returns the history that leads to `timeline`. nullptr: a later try may succeed, and
    /// `call.last_error` has the reason. Throws Failure (conflict) if Patroni has no history.
    std::shared_ptr<const History> find(PoolCall& call, const Topology& cluster,
                                        std::int64_t timeline);
    /// Like `find`, but never reads.
    std::shared_ptr<const History> known(std::int64_t timeline);

private:
    struct Reads;

    void start_read_if_due(const Topology& cluster, std::int64_t timeline);

    Monitor::Impl& monitor_;
    const std::shared_ptr<Reads> reads_;  ///< A read can outlast its call, and the pool.
};

}  // namespace patroni
