#pragma once

#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// A host and a TCP port. The host is a name, an IPv4 address, or an IPv6 address without brackets.
struct HostPort {
    std::string host;
    std::uint16_t port = 0;
    /// If it is not empty, connect to this IP address and do not resolve `host`, as with libpq's
    /// `hostaddr`. The server's certificate must still have the name `host`. It is set for a
    /// PostgreSQL or pooler that has published the name of its pod, which other namespaces cannot
    /// resolve. The same name with another IP address is another server.
    std::string ip = {};

    /// `host:port`, with brackets around IPv6 addresses.
    std::string text() const;
    /// `ip` if there is one, otherwise `host`. Open the socket to it.
    const std::string& ip_or_host() const& noexcept { return ip.empty() ? host : ip; }
    /// A temporary returns a copy.
    std::string ip_or_host() const&& { return ip_or_host(); }

    friend auto operator<=>(const HostPort&, const HostPort&) = default;
};

/// Parses `host:port` or `[v6]:port`. The port is optional if `default_port` is not 0. A host has
/// at most 255 characters: letters, digits, `.`, `-`, `_`, or an IPv6 address with an optional
/// zone.
Result<HostPort> parse_host_port(std::string_view text, std::uint16_t default_port = 0);

class Proxy;
struct Url;

/// The scheme, host and port of a member's REST API or an endpoint of a DCS. Create it from user
/// input with `parse_origin`.
struct Origin {
    bool tls = false;  ///< True for HTTPS.
    HostPort address;
    /// If it is not empty, connect to this IP address, as for a pod whose name does not resolve
    /// here. The certificate must still have the name. Ignored in comparisons.
    std::string ip = {};
    /// The proxy for the connection, with its credentials: `http://`, `https://` or `socks5://`.
    /// Ignored in comparisons.
    std::shared_ptr<const Url> way = nullptr;
    /// The route to a discovered member that may not be reachable directly; see `Seeds::addresses`
    /// and `Seeds::KubernetesAccess::through_api_server`. Set it to nullptr to call `address`
    /// itself. Ignored in comparisons.
    std::shared_ptr<const Proxy> proxy = nullptr;

    /// `http://host:port` or `https://host:port`.
    std::string text() const;

    friend bool operator==(const Origin& a, const Origin& b) {
        return a.tls == b.tls && a.address == b.address;
    }
    friend std::strong_ordering operator<=>(const Origin& a, const Origin& b) {
        const auto by_scheme = a.tls <=> b.tls;
        return by_scheme != 0 ? by_scheme : a.address <=> b.address;  // NOLINT(*-use-nullptr)
    }
};

/// A parsed URL: `scheme://[user[:password]@]host[:port][/path][?query]`.
struct Url {
    std::string scheme;  ///< Lower case.
    std::string user;    ///< Percent-decoded.
    Secret password;     ///< Percent-decoded.
    HostPort address;    ///< The port is 0 if the URL has none.
    std::string path;    ///< As written, with the leading slash; may be empty.
    std::string query;   ///< As written, without the question mark.

    /// The URL without credentials.
    std::string text() const;
};

/// Returns an Error of kind `config` for an invalid URL. Its message never contains the
/// credentials.
Result<Url> parse_url(std::string_view text);

/// Parses an `http` or `https` URL, or `host[:port]` (then http). Path and query are ignored.
/// Without a port, `default_port` is used; if that is 0, a URL means 80 or 443.
Result<Origin> parse_origin(std::string_view text, std::uint16_t default_port);

}  // namespace patroni
