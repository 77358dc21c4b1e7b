#pragma once

#include <patroni/types/url.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patroni {

/// The parts of `host`, `host:port`, `[v6]` or `[v6]:port`. The host is not checked;
/// `parse_host_port` of patroni/types/url.hpp does that too.
struct HostParts {
    std::string host;  ///< Without brackets.
    bool bracketed = false;
    std::uint16_t port = 0;  ///< 0 if the text has none.
};

/// nullopt if a bracket is missing or the port is not 1 to 65535.
std::optional<HostParts> split_host_port(std::string_view text);

/// A name of letters, digits, `.`, `-` and `_`, or an IP address. IPv6 can have a zone.
bool is_host(std::string_view text) noexcept;

/// True for loopback and wildcard addresses, which other hosts cannot connect to.
bool is_local_host(std::string_view host) noexcept;

/// The 4 or 16 bytes of an IP address; empty for any other text.
std::string address_bytes(const std::string& host);

/// Where a socket for this origin goes.
const std::string& ip_or_host(const Origin& origin) noexcept;

/// True if they differ at most in `HostPort::ip`.
bool has_same_name(const HostPort& one, const HostPort& other) noexcept;

/// Puts an IPv6 address in brackets, as needed before a port.
std::string bracketed(std::string_view host);

/// The same text for all spellings of a name or an IP address.
std::string host_key(const std::string& host);

/// True if a member on another host publishes localhost. It does not mean the server on this one.
bool is_local_to_other_host(const HostPort& postgres, const Origin& api);

}  // namespace patroni
