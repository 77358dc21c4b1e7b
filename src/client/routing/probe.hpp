#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace patroni::routing {

enum class ProbeReason {
    promotion,  ///< It has acquired the leader lock.
    lock_lost,  ///< Its sessions are closed unless it may remain primary.
    refusing,   ///< It holds the lock, but connections to its PostgreSQL fail.
    routine,    ///< It is the leader, and no watch would report the end of that.
};

struct Probe {
    std::string member;
    ProbeReason reason = ProbeReason::promotion;
    std::chrono::steady_clock::time_point since{};  ///< Earlier responses do not count.
};

}  // namespace patroni::routing
