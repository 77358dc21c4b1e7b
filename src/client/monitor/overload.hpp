#pragma once

#include <patroni/status.hpp>

#include <chrono>
#include <vector>

namespace patroni {

/// Whether the members of a cluster get more requests than they can handle.
///
/// Any number of accepted connections can wait for a thread of Patroni, even after their clients
/// have given up. If clients kept trying, the members could no longer query each other. In failsafe
/// mode, the primary would then demote itself.
enum class Overload {
    none,
    seen_once,  ///< It may be brief: after a failover, all clients poll at the same time.
    lasting,
};

/// `members` are the result of a poll that has taken `poll_time`.
Overload overload_after_poll(Overload before, const std::vector<MemberHealth>& members,
                             std::chrono::steady_clock::duration poll_time);

}  // namespace patroni
