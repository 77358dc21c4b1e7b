#pragma once

#include <chrono>
#include <cstdint>
#include <initializer_list>
#include <random>

namespace patroni::many_clients {

/// Unlike the distributions of <random>, it gives the same numbers with each standard library.
class Dice {
public:
    explicit Dice(std::uint32_t seed) : engine_(seed) {}

    int below(int limit) { return static_cast<int>(engine_() % static_cast<unsigned>(limit)); }
    bool one_in(int count) { return below(count) == 0; }

    std::chrono::nanoseconds between(std::chrono::nanoseconds least,
                                     std::chrono::nanoseconds most) {
        constexpr int k_steps = 10'000;
        return least + (most - least) * below(k_steps) / k_steps;
    }

    template <class T>
    T pick(std::initializer_list<T> choices) {
        return choices.begin()[below(static_cast<int>(choices.size()))];
    }

private:
    std::mt19937 engine_;
};

}  // namespace patroni::many_clients
