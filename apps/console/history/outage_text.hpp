// The lengths of outages, for people.
#pragma once

#include "console/watch/outage.hpp"

#include <chrono>
#include <string>

namespace console {

/// "2.5 s" or "283.0 s", rounded up, because outages are upper limits.
std::string seconds_text(std::chrono::milliseconds time);
/// "up to 2.5 s" or "about 2.5 s".
std::string length_text(std::chrono::milliseconds length, bool is_estimate);
/// The same, or "at least 3.6 s" or "an unknown time" for an outage without a length.
std::string length_text(const Outage& outage);

}  // namespace console
