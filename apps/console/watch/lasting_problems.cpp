#include "console/watch/lasting_problems.hpp"

#include <algorithm>
#include <chrono>
#include <string>

namespace console {
namespace {

constexpr std::chrono::hours k_long_pause{24};
constexpr std::size_t k_many_failures = 3;

}  // namespace

void LastingProblems::restore(const std::vector<TimedProblem>& open) {
    const auto pause = std::ranges::find(open, k_paused_long,
                                         [](const TimedProblem& one) { return one.what.kind; });
    if (pause != open.end()) {
        paused_since_ = pause->since - k_long_pause;
    }
}

void LastingProblems::add_to(patroni::ClusterStatus& status, std::size_t failures,
                             patroni::WallTime now) {
    if (status.paused) {
        paused_since_ = *status.paused ? std::optional(paused_since_.value_or(now)) : std::nullopt;
    }
    if (paused_since_ && now - *paused_since_ >= k_long_pause) {
        status.problems.push_back({std::string(k_paused_long), "",
                                   "paused for more than a day: there is no automatic failover"});
    }
    if (failures >= k_many_failures) {
        status.problems.push_back(
            {std::string(k_restless), "",
             std::to_string(failures) + " failovers or restarts of the primary in the last hour"});
    }
}

}  // namespace console
