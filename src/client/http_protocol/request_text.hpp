#pragma once

#include "http_protocol/http_message.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <string>
#include <string_view>

namespace patroni::http_protocol {

/// Returns an HTTP/1.1 request. Error kind `config` if a method, target or header has an invalid
/// character, such as a line end that could add a second request, or if a header defines the length
/// or the connection. The message contains no values, which may be secret.
Result<std::string> request_text(const Request& request, std::string_view host, bool keep_alive);

/// Returns `host:port` without an IPv6 zone, which has a meaning only on this host.
std::string host_header(const HostPort& address);

}  // namespace patroni::http_protocol
