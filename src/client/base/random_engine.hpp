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

/// From 0 to 1. With std::uniform_real_distribution, a seed of the simulation would give another
/// run with GCC 16 than with GCC 12.
inline double random_fraction() {
    constexpr double k_range = std::minstd_rand::max() - std::minstd_rand::min() + 1;
    const auto low = static_cast<double>(random_engine()() - std::minstd_rand::min());
    const auto high = static_cast<double>(random_engine()() - std::minstd_rand::min());
    return (low + high * k_range) / (k_range * k_range);
}

inline std::chrono::milliseconds random_part_of(std::chrono::milliseconds time) {
    return std::chrono::round<std::chrono::milliseconds>(time * random_fraction());
}

/// Between 80 and 120 percent of `interval`.
inline std::chrono::milliseconds with_jitter(std::chrono::milliseconds interval) {
    return interval * std::uniform_int_distribution(80, 120)(random_engine()) / 100;
}

}  // namespace patroni
