#pragma once

#include <cstdint>
#include <string>

namespace patroni {

/// Formats a `server_version` number: 160004 is 16.4, 90624 is 9.6.24.
inline std::string postgres_version(std::int64_t number) {
    const std::string major = std::to_string(number / 10'000);
    const std::string last = "." + std::to_string(number % 100);
    return number < 100'000 ? major + "." + std::to_string(number / 100 % 100) + last
                            : major + last;
}

}  // namespace patroni
