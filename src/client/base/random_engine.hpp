#pragma once

#include "base/owning_process.hpp"

#include <chrono>
#include <random>

namespace patroni {

/// Non-cryptographic random numbers, for jitter and load spreading. One per thread, because a
/// std::random_device takes 10 us in a virtual machine. A child process gets a new seed, or all
/// workers of a server would make the same choices. A simulation seeds it to repeat a run.
inline std::minstd_rand& random_engine() {
    thread_local std::minstd_rand engine(std::random_device{}());
    thread_local OwningProcess owner;
    if (owner.is_inherited()) {
        engine.seed(std::random_device{}());
        owner = OwningProcess();
    }
    return engine;
}

/// Between 80 and 120 percent of `interval`.
inline std::chrono::milliseconds with_jitter(std::chrono::milliseconds interval) {
    return interval * std::uniform_int_distribution(80, 120)(random_engine()) / 100;
}

}  // namespace patroni
