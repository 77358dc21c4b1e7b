#pragma once

#include "postmortem/event.hpp"

#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace patroni::postmortem {

/// Converts local times to UTC, and sorts the events. `known` are more times in UTC at which
/// something happened. Returns false if no time has a zone: then all get that of one log.
bool align_zones(Events& events, std::vector<WallTime> known = {});

/// Corrects the times of members whose clocks were wrong, and returns how far these were ahead.
std::map<std::string, std::chrono::seconds> align_clocks(Events& events);

}  // namespace patroni::postmortem
