#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace patroni::transport {

/// Return hexadecimal digits, or nullopt if OpenSSL refuses the algorithm, as for MD5 in FIPS mode.
std::optional<std::string> md5(std::string_view text);
std::optional<std::string> sha256(std::string_view text);

/// Returns 256 random bits as hexadecimal digits.
std::optional<std::string> random_token();

}  // namespace patroni::transport
