#include "client_config/proxy_environment.hpp"

#include "base/host.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <cstddef>

namespace patroni::client_config {
namespace {

/// The name can be in upper or lower case. An empty variable is ignored.
std::string value_of(const std::string& name, const Environment& environment) {
    return environment.set(name).value_or(environment.set(to_lower(name)).value_or(""));
}

bool is_same_network(const std::string& one, const std::string& other, std::size_t bits) {
    if (one.size() != other.size() || bits > one.size() * 8) {
        return false;
    }
    for (std::size_t bit = 0; bit < bits; ++bit) {
        if (((one[bit / 8] ^ other[bit / 8]) >> (7 - bit % 8) & 1) != 0) {
            return false;
        }
    }
    return true;
}

/// `item` is an entry of NO_PROXY: "*", a network, or an address or domain with an optional port.
bool excepts(std::string item, const HostPort& server, const std::string& address) {
    if (item == "*") {
        return true;
    }
    const auto slash = std::min(item.find('/'), item.size());
    const std::string network = address_bytes(item.substr(0, slash));
    if (const auto bits = parse_integer<std::size_t>(
            std::string_view(item).substr(std::min(slash + 1, item.size())));
        bits && !network.empty()) {
        return !address.empty() && is_same_network(network, address, *bits);
    }
    if (auto parts = network.empty() ? split_host_port(item) : std::nullopt) {
        if (parts->port != 0 && parts->port != server.port) {
            return false;
        }
        item = std::move(parts->host);
    }
    if (const std::string one = address_bytes(item); !one.empty()) {
        return one == address;
    }
    // ".a.b" and "*.a.b" match only subdomains, "a.b" also matches itself.
    item.erase(0, item.starts_with("*.") ? 1 : 0);
    const bool is_below = item.starts_with('.');
    return !item.empty() && ((!is_below && server.host == item) ||
                             server.host.ends_with(is_below ? item : "." + item));
}

}  // namespace

std::shared_ptr<const Url> parse_proxy(const std::string& text) {
    struct Scheme {
        std::string_view name;
        std::uint16_t port;
    };
    constexpr std::array<Scheme, 3> k_schemes = {{{"http", 80}, {"https", 443}, {"socks5", 1080}}};
    auto url = parse_url(text);
    const auto* scheme =
        url ? std::ranges::find(k_schemes, url->scheme, &Scheme::name) : k_schemes.end();
    if (scheme == k_schemes.end()) {
        return nullptr;
    }
    url->address.port = url->address.port == 0 ? scheme->port : url->address.port;
    url->path.clear();
    url->query.clear();
    return std::make_shared<const Url>(*std::move(url));
}

std::shared_ptr<const Url> proxy_of_environment(const Origin& server,
                                                const Environment& environment) {
    const HostPort asked{to_lower(server.address.host), server.address.port};
    const std::string address = address_bytes(asked.host);
    const bool is_here = asked.host == "localhost" || address == address_bytes("::1") ||
                         (address.size() == 4 && address.front() == 127);
    const std::string exceptions = to_lower(value_of("NO_PROXY", environment));
    if (is_here || std::ranges::any_of(split(exceptions, ','), [&](std::string_view item) {
            return excepts(std::string(trim(item)), asked, address);
        })) {
        return nullptr;
    }
    // A CGI program gets HTTP_PROXY from a request header.
    if (!server.tls && environment.set("REQUEST_METHOD")) {
        return nullptr;
    }
    const std::string named = value_of(server.tls ? "HTTPS_PROXY" : "HTTP_PROXY", environment);
    auto proxy = parse_proxy(named);
    return proxy ? proxy : parse_proxy("http://" + named);
}

}  // namespace patroni::client_config
