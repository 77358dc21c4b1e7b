#pragma once

#include "postmortem/log.hpp"

#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace patroni::postmortem {

/// A clock that is wrong by more than this cannot be corrected.
inline constexpr std::chrono::minutes k_max_clock_error{5};

/// Converts local times to UTC where the same moment is in a log with a zone, and sets `has_zone`
/// for them. The other times get the zone that their neighbours have. A commit gets its own time.
void align_zones(std::vector<Log>& logs);

/// Corrects the times of members whose clocks were wrong, and returns how far these were ahead.
std::map<std::string, std::chrono::seconds> align_clocks(std::vector<Log>& logs);

}  // namespace patroni::postmortem
