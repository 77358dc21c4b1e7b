#pragma once

#include "console/fleet/fleet_monitor.hpp"

#include <string>
#include <vector>

namespace console {

/// The state of a cluster in a few sentences, the most important first.
std::string state_text(const WatchedCluster& cluster);

/// The first step for a cluster with a problem, in a sentence.
std::string advice(const Row& row);

struct Step {
    std::string text;
    std::string command;  ///< Can be empty.
};
/// Only the steps for a split brain change something as they are printed.
std::vector<Step> next_steps(const Row& row);

}  // namespace console
