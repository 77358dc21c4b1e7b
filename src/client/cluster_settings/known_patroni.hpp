// The versions of Patroni whose behaviour the rules of this library describe.
#pragma once

#include <patroni/types/version.hpp>

#include <string_view>

namespace patroni::cluster_settings {

/// A rule assumes no new feature of such a version, and takes the cautious side where it may
/// differ.
inline bool is_newer_than_known(const Version& patroni) {
    constexpr Version k_first_unknown{4, 2, 0};
    return patroni >= k_first_unknown;
}

inline bool is_newer_than_known(std::string_view patroni_version) {
    const auto version = Version::parse(patroni_version);
    return version && is_newer_than_known(*version);
}

}  // namespace patroni::cluster_settings
