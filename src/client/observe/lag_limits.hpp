#pragma once

#include "base/earlier.hpp"

#include <patroni/types/topology.hpp>

#include <cmath>
#include <cstdint>
#include <optional>

namespace patroni::observe {

/// PostgreSQL lets a query delay the replay for 30 s by default, so a healthy replica can be that
/// old.
inline constexpr double k_default_max_lag_seconds = 60;

/// The limits of one selector, or the lowest ones of several.
struct LagLimits {
    std::optional<std::uint64_t> bytes = std::nullopt;
    std::optional<double> seconds = std::nullopt;
    bool needs_known_age = false;  ///< False for the default, which acts only on evidence.

    static LagLimits of(const Selector& selector) {
        LagLimits limits{.bytes = selector.max_lag_bytes};
        if (!selector.max_lag_seconds && selector.names.empty()) {
            limits.seconds = k_default_max_lag_seconds;
        } else if (selector.max_lag_seconds && !std::isinf(*selector.max_lag_seconds)) {
            limits.seconds = selector.max_lag_seconds;
            limits.needs_known_age = true;
        }
        return limits;
    }

    /// True if a standby needs a sample before it can match.
    bool is_strict() const noexcept { return bytes || needs_known_age; }
    LagLimits operator|(const LagLimits& other) const noexcept {
        return {earlier(bytes, other.bytes), earlier(seconds, other.seconds),
                needs_known_age || other.needs_known_age};
    }
    friend bool operator==(const LagLimits&, const LagLimits&) = default;
};

}  // namespace patroni::observe
