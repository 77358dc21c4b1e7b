#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "console/pages/html.hpp"
#include "console/text/words.hpp"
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

/// `shortened`, with the whole name as a tooltip.
Html short_name(const std::string& name, std::size_t max = 28);

}  // namespace console
