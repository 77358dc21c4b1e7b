#pragma once

#include "unit/directories/truth.hpp"

namespace patroni::testing::directories {

/// Runs the scenario as it is, with other container names, and with a single scope. Compares each
/// run with the truth, and the runs with each other.
Violations check_scenario(const Scenario& scenario);

/// Removes the clusters and steps that are not needed to violate this rule.
Scenario shrink(Scenario scenario, const std::string& rule);

}  // namespace patroni::testing::directories
