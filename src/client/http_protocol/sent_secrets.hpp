#pragma once

#include <patroni/types/secret.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::http_protocol {

struct Request;

/// Returns the secrets of a request, also those within its headers.
std::vector<Secret> secrets_of(const Request& request);

/// Removes secrets that a server repeats, for example on an error page: plain, in base64, or
/// escaped for JSON, HTML or a URL.
std::string hide_secrets(std::string_view text, const std::vector<Secret>& secrets,
                         std::size_t max_bytes = static_cast<std::size_t>(-1));

}  // namespace patroni::http_protocol
