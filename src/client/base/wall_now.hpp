#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstdint>

namespace patroni {

/// The date of the system, or that of a simulation; see base/clock.hpp.
WallTime wall_now() noexcept;

inline std::uint64_t epoch_seconds(WallTime time) {
    return static_cast<std::uint64_t>(
        std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count());
}

}  // namespace patroni
