#pragma once

#include "base/start_thread.hpp"

#include <future>
#include <utility>

namespace patroni {

/// `std::async` on a thread that blocks all signals, like those of `start_thread`.
template <class Function, class... Arguments>
auto start_task(Function&& function, Arguments&&... arguments) {
    const BlockedSignals blocked;
    return std::async(std::launch::async, std::forward<Function>(function),
                      std::forward<Arguments>(arguments)...);
}

}  // namespace patroni
