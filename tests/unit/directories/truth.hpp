#pragma once

#include "unit/directories/observer.hpp"

namespace patroni::testing::directories {

/// The details of the first violation of each rule.
using Violations = std::map<std::string, std::string>;

/// Compares a report with the truth. README.md has the allowances.
Violations check_report(const World& world, const Observation& seen);

/// Compares the selections of new Monitors with the primary of this cluster.
Violations check_selection(const World& world, std::size_t cluster);

}  // namespace patroni::testing::directories
