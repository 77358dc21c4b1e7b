#pragma once

#include "console/watch/watched_cluster.hpp"

#include <patroni/types/timestamp.hpp>

#include <optional>
#include <string>

namespace console {

struct WriteOutage {
    patroni::WallTime since{};
    /// The latest time at which Patroni should promote a replica; nullopt: it will not.
    std::optional<patroni::WallTime> failover_by = {};
};

/// Returns nullopt if the cluster accepts writes, or if that is unknown.
std::optional<WriteOutage> write_outage(const WatchedCluster& cluster);

/// "Writes have been down since 14:02:10 UTC."
std::string since_text(const WriteOutage& outage);

}  // namespace console
