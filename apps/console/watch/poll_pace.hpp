// How often the console polls the members of a cluster, and how long it waits for them.
#pragma once

#include "console/watch/watched_cluster.hpp"
#include "status/member_poll.hpp"

#include <chrono>
#include <cstddef>

namespace console {

inline constexpr std::chrono::seconds k_problem_poll_interval{5};
/// Without a watch of the DCS, only polls show a change.
inline constexpr std::chrono::milliseconds k_unwatched_poll_interval{3000};
/// For the responses of the members, and the further requests of the same poll.
inline constexpr std::chrono::seconds k_poll_timeout{6};

struct StoreCondition {
    bool has_error = false;
    std::size_t clusters = 0;
    bool is_watched = true;  ///< False if the source is a member.
};

/// `is_running`: false for a cluster without keys in which no member responds.
std::chrono::milliseconds poll_interval(const WatchedCluster& cluster, bool is_running,
                                        StoreCondition store, patroni::WallTime now);
/// `cluster` is nullptr before it is known.
patroni::ResponseTimeout response_timeout(const WatchedCluster* cluster, patroni::WallTime now);

}  // namespace console
