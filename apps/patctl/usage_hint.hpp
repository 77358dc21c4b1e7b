#pragma once

#include <string_view>

namespace patctl {

/// Begins the line after a usage error. Programs that run patctl leave that line out.
inline constexpr std::string_view k_usage_hint = "\nTry: ";

}  // namespace patctl
