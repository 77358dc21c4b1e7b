#pragma once

#include <patroni/timestamp.hpp>

#include <chrono>
#include <cstdint>

namespace patroni {

inline WallTime wall_now() {
    return std::chrono::time_point_cast<std::chrono::microseconds>(
        std::chrono::system_clock::now());
}

inline std::uint64_t epoch_seconds(WallTime time) {
    return static_cast<std::uint64_t>(
        std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count());
}

}  // namespace patroni
