#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "console/pages/html.hpp"
#include "console/watch/sign.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace console {

// Parts of several pages. Signs differ in shape, and also in colour.

Html mark(Urgency urgency, std::optional<patroni::Verdict> verdict, int size = 13);

Html draw(Sign sign, const std::string& member);
Html draw(const std::vector<std::pair<std::string, Sign>>& signs);
Html sparkline(const std::vector<std::optional<std::uint64_t>>& lags);

/// With a button that copies the text.
Html command_box(const std::string& text);

/// Cuts the middle of a name that is longer than `max` characters. Names often differ at their end.
std::string shortened(std::string_view name, std::size_t max);
/// The same, with the whole name as a tooltip.
Html short_name(const std::string& name, std::size_t max = 28);
/// "14:02:10" in UTC; with the date, unless it is today.
std::string time_text(patroni::WallTime at);

/// "5,012".
std::string count_text(std::size_t count);
/// "three" up to twelve, then digits.
std::string number_word(std::size_t count);
std::string capitalized(std::string text);
/// For lists: "Receive lag".
std::string problem_name(std::string_view kind);

}  // namespace console
