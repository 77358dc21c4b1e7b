// The versions of Patroni whose behaviour the rules of this library describe.
#pragma once

#include <patroni/types/version.hpp>

#include <string_view>

namespace patroni::cluster_settings {

/// False for an unknown version.
inline bool is_newer_than_known(std::string_view patroni_version) {
    constexpr Version k_first_unknown{5, 1, 0};
    return Version::parse(patroni_version) >= k_first_unknown;
}

inline constexpr Version k_patroni_5{5, 0, 0};

/// False for an unknown version.
inline bool is_5_or_later(std::string_view patroni_version) {
    return Version::parse(patroni_version) >= k_patroni_5;
}

}  // namespace patroni::cluster_settings
