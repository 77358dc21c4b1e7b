#pragma once

#include "base/text.hpp"

#include <cstdint>
#include <string_view>

namespace patroni {

/// PostgreSQL keeps the microseconds of `initdb` in these bits of a system identifier. That number
/// is below a million, so no real server has all of them set.
constexpr std::uint64_t k_simulated_identifier_bits = 0xFFFF'F000;

/// True for the identifier that the Simulator gives a cluster. It belongs to no PostgreSQL.
inline bool is_simulated_identifier(std::string_view system_identifier) {
    const std::uint64_t bits = parse_integer<std::uint64_t>(system_identifier).value_or(0);
    return (bits & k_simulated_identifier_bits) == k_simulated_identifier_bits;
}

}  // namespace patroni
