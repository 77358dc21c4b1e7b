#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>

namespace patroni {

/// The library reads the time only through this function and `wall_now`.
std::chrono::steady_clock::time_point steady_now() noexcept;

/// What the two clocks show in a simulation. Timers follow it through `transport::VirtualIo`.
struct VirtualTime {
    std::chrono::steady_clock::time_point steady;
    WallTime wall;
};

/// Replaces the clocks of the calling thread. nullptr restores those of the system.
void use_virtual_time(const VirtualTime* time) noexcept;

}  // namespace patroni
