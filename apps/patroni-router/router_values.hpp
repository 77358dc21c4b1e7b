#pragma once

// Reads single values of patroni-router.yml. The Section keeps the first error.

#include "base/text.hpp"
#include "client_config/section.hpp"
#include "cluster_settings/quantity.hpp"
#include "patroni-router/router_settings.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace patroni::router {

inline constexpr std::uint16_t k_postgres_port = 5432;

/// A number without a unit is in seconds.
void read_duration(client_config::Section& section, std::string_view key, auto& value,
                   int min_seconds = 0) {
    using Duration = std::remove_reference_t<decltype(value)>;
    const std::string text = section.text(key);
    if (text.empty()) {
        return;
    }
    const auto seconds = cluster_settings::number_in(text, "s");
    if (!seconds || !(*seconds >= min_seconds && *seconds <= 86400)) {
        return section.fail(key, min_seconds == 0 ? "expected a time, such as 30s or 500ms"
                                                  : "expected a time of at least a second");
    }
    value = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(*seconds));
}

template <class Number>
void read_count(client_config::Section& section, std::string_view key, Number& value) {
    const std::string text = section.text(key);
    if (text.empty()) {
        return;
    }
    const auto number = parse_integer<Number>(text);
    if (!number || *number < 1) {
        return section.fail(key, "expected a number, 1 or more");
    }
    value = *number;
}

bool read_choice(client_config::Section& section, std::string_view key, std::string_view yes,
                 std::string_view no, bool fallback);
std::optional<daemon_support::ListenAddress> parse_address(client_config::Section& section,
                                                           std::string_view key,
                                                           const std::string& text);
void read_selector(client_config::Section& section, Selector& selector);
std::vector<daemon_support::ListenAddress> read_listen(client_config::Section& section);

}  // namespace patroni::router
