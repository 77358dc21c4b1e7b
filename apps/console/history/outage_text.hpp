// The begins and lengths of outages, for people.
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
/// "14:02:10", or "between 14:02:10 and 14:04:34" if the console has not watched all of it.
/// `recorded_at`: the time of its event, which is that of the leader change or of its end.
std::string begin_text(const Outage& outage, patroni::WallTime recorded_at);

}  // namespace console
