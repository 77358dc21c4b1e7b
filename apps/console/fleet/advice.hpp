#pragma once

#include "console/fleet/fleet_monitor.hpp"

#include <string>
#include <vector>

namespace console {

/// The state of a cluster in a few sentences, the most important first.
std::string state_text(const WatchedCluster& cluster);

/// The worst problem that the last poll has found; nullptr: none.
const TimedProblem* current_problem(const Row& row);

/// True if Patroni can end the problem, and has not yet taken too long for that.
bool may_recover(const Row& row, const TimedProblem& problem);

/// The first step for a cluster with a problem, in a sentence.
std::string advice(const Row& row);

struct Step {
    std::string text;
    std::string command;  ///< Can be empty.
};
/// Only the steps for a split brain change something as they are printed.
std::vector<Step> next_steps(const Row& row);

}  // namespace console
