#pragma once

#include <patroni/detail/language.hpp>

#include <compare>
#include <optional>
#include <string>
#include <string_view>

/// The release of these headers, for `#if`. scripts/release sets the three numbers.
#define LIBPATRONI_VERSION_MAJOR 0
#define LIBPATRONI_VERSION_MINOR 7
#define LIBPATRONI_VERSION_PATCH 0
/// One number for comparisons: 10203 is release 1.2.3.
#define LIBPATRONI_VERSION \
    (LIBPATRONI_VERSION_MAJOR * 10000 + LIBPATRONI_VERSION_MINOR * 100 + LIBPATRONI_VERSION_PATCH)

namespace [[gnu::visibility("default")]] patroni {

/// A version of Patroni, for comparisons such as `status.version >= patroni::Version{3, 0, 4}`.
/// "0.90" is {0, 90, 0}. Suffixes such as "rc1" are ignored.
struct Version {
    int major = 0;
    int minor = 0;
    int patch = 0;

    /// nullopt if the text does not begin with a number.
    static std::optional<Version> parse(std::string_view text);

    friend constexpr auto operator<=>(const Version&, const Version&) = default;
};

/// "4.1.4", "4.1", "0.90".
std::string to_string(const Version& version);

}  // namespace patroni
