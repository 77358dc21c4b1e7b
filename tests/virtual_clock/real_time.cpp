#include "virtual_clock/real_time.hpp"

#include <atomic>

namespace patroni::testing {
namespace {

std::atomic<int> real_time_users = 0;

}  // namespace

RealTime::RealTime() noexcept {
    ++real_time_users;
}

RealTime::~RealTime() {
    --real_time_users;
}

bool RealTime::is_wanted() {
    return real_time_users > 0;
}

}  // namespace patroni::testing
