#pragma once

#include <string_view>

namespace patroni::codec {

/// Begins the line after a usage error of patctl. Programs that run it leave that line out.
inline constexpr std::string_view k_usage_hint = "\nTry: ";

}  // namespace patroni::codec
