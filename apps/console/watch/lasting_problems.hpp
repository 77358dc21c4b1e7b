#pragma once

#include "console/text/kinds.hpp"
#include "console/watch/problem_list.hpp"

#include <array>
#include <cstddef>
#include <optional>
#include <vector>

namespace console {

inline constexpr std::array k_lasting_problems{k_restless, k_paused_long, k_keys_lost};

/// Finds a long pause and repeated failures, which no single status shows.
class LastingProblems {
public:
    /// `open`: the problems of an earlier run.
    void restore(const std::vector<TimedProblem>& open);
    /// `failures`: see `Leadership::recent_failures`.
    void add_to(patroni::ClusterStatus& status, std::size_t failures, patroni::WallTime now);

private:
    std::optional<patroni::WallTime> paused_since_;
};

}  // namespace console
