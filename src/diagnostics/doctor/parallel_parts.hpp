#pragma once

#include <chrono>
#include <cstddef>
#include <functional>

namespace patroni::doctor {

struct ParallelParts {
    std::size_t count = 0;
    std::chrono::steady_clock::time_point end;  ///< When all parts should have ended.
    std::size_t first_threads = 16;
    std::size_t max_threads = count;
};

/// Calls `run` with the number of each part, in that order, and returns when all have ended.
///
/// The first threads take one part after the other. Hung servers can occupy all of them, so more
/// are started if the parts would not all begin in the first half of the time.
void run_in_parallel(const ParallelParts& parts, const std::function<void(std::size_t)>& run);

}  // namespace patroni::doctor
