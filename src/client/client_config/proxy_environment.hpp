#pragma once

#include "client_config/environment.hpp"

#include <patroni/types/url.hpp>

#include <memory>
#include <string>

namespace patroni::client_config {

/// Parses an http, https or socks5 URL. nullptr if it is invalid.
std::shared_ptr<const Url> parse_proxy(const std::string& text);

/// The proxy for a server by HTTPS_PROXY, HTTP_PROXY and NO_PROXY, with the rules of Go and so
/// kubectl. Invalid values are ignored. nullptr for a direct connection.
std::shared_ptr<const Url> proxy_of_environment(const Origin& server,
                                                const Environment& environment);

}  // namespace patroni::client_config
