#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "console/pages/html.hpp"
#include "console/text/words.hpp"
#include "console/watch/sign.hpp"

#include <chrono>
#include <cstddef>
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

/// A warning for each word that a search does not understand. `syntax`: all its filters.
Html unknown_filters(const std::vector<std::string>& words, std::string_view syntax);

/// With a button that copies the text.
Html command_box(const std::string& text);

/// For a name that identifies a row. Names can differ anywhere, so only absurd ones are cut.
inline constexpr std::size_t k_whole_name = 256;
/// `shortened`, with the whole name as a tooltip.
Html short_name(const std::string& name, std::size_t max = 28);

}  // namespace console
