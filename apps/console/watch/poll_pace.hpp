// How often the console polls the members of a cluster, and how long it waits for them.
#pragma once

#include "codec/roster_types.hpp"
#include "console/watch/watched_cluster.hpp"

#include <chrono>
#include <cstddef>

namespace console {

inline constexpr std::chrono::seconds k_problem_poll_interval{5};
/// While PostgreSQL is starting, Patroni repeats its query after a pause of up to two seconds.
inline constexpr std::chrono::milliseconds k_response_timeout{3000};

struct StoreCondition {
    bool has_error = false;
    std::size_t clusters = 0;
};

/// `is_running`: false for a cluster without keys in which no member responds.
std::chrono::milliseconds poll_interval(const WatchedCluster& cluster, bool is_running,
                                        StoreCondition store, patroni::WallTime now);
std::chrono::milliseconds response_timeout(const WatchedCluster& cluster,
                                           const patroni::RosterEntry& member,
                                           patroni::WallTime now);

}  // namespace console
