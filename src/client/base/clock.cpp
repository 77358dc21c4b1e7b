#include "base/clock.hpp"

#include "base/wall_now.hpp"

namespace patroni {
namespace {

thread_local const VirtualTime* virtual_time = nullptr;

}  // namespace

std::chrono::steady_clock::time_point steady_now() noexcept {
    return virtual_time != nullptr ? virtual_time->steady : std::chrono::steady_clock::now();
}

WallTime wall_now() noexcept {
    if (virtual_time != nullptr) {
        return virtual_time->wall;
    }
    return std::chrono::time_point_cast<WallTime::duration>(std::chrono::system_clock::now());
}

void use_virtual_time(const VirtualTime* time) noexcept {
    virtual_time = time;
}

}  // namespace patroni
