#include "client_config/dcs_url.hpp"

#include "base/text.hpp"

#include <patroni/types/url.hpp>

#include <algorithm>
#include <array>
#include <optional>

namespace patroni::client_config {
namespace {

struct Scheme {
    std::string_view name;
    std::uint16_t port;
};

/// For a URL without a scheme, the first one with its port is used: 2379 is `etcd`, not `etcd3`.
constexpr std::array k_dcs_schemes = {Scheme{"zookeeper", 2181}, Scheme{"exhibitor", 8181},
                                      Scheme{"consul", 8500}, Scheme{"etcd", 2379},
                                      Scheme{"etcd3", 2379}};

/// patronictl prints only the message, as the original does.
Error url_error(const Place& place, Dialect dialect, std::string message) {
    Error error;
    error.kind = ErrorKind::config;
    if (dialect == Dialect::patctl) {
        error.endpoint = place.text();
    }
    error.message = std::move(message);
    return error;
}

const Scheme* find_scheme(std::string_view name) {
    for (const auto& scheme : k_dcs_schemes) {
        if (scheme.name == name) {
            return &scheme;
        }
    }
    return nullptr;
}

const Scheme& scheme_of_port(std::uint16_t port) {
    for (const auto& scheme : k_dcs_schemes) {
        if (scheme.port == port) {
            return scheme;
        }
    }
    return *find_scheme("etcd");
}

/// The parts as Python's urlparse returns them. `parse_url` is stricter than Patroni.
struct Parts {
    std::string_view scheme;
    std::optional<std::string_view> user;
    std::string_view host;
    std::string_view port;
    std::string_view path;
};

Parts split_url(std::string_view url) {
    Parts parts;
    const auto slashes = url.find("//");
    if (slashes != std::string_view::npos) {
        parts.scheme = url.substr(0, slashes);
        if (parts.scheme.ends_with(':')) {
            parts.scheme.remove_suffix(1);
        }
        url.remove_prefix(slashes + 2);
    }
    url = url.substr(0, url.find_first_of("?#"));
    const auto slash = std::min(url.find('/'), url.size());
    parts.path = url.substr(slash);
    std::string_view authority = url.substr(0, slash);
    const auto at = authority.rfind('@');
    if (at != std::string_view::npos) {
        parts.user = authority.substr(0, at);
        authority.remove_prefix(at + 1);
    }
    // Ignores colons in the brackets of an IPv6 address.
    const auto bracket = authority.find(']');
    const auto colon = authority.find(':', bracket == std::string_view::npos ? 0 : bracket);
    parts.host = authority.substr(0, colon);
    if (colon != std::string_view::npos) {
        parts.port = authority.substr(colon + 1);
    }
    return parts;
}

/// `parse_url` decodes escapes, but needs a complete URL.
Result<void> set_user(Configuration& read, const Scheme& scheme, std::string_view user,
                      const Place& place) {
    auto parsed = parse_url("http://" + std::string(user) + "@host");
    if (!parsed) {
        return url_error(place, Dialect::patctl, parsed.error().message);
    }
    read.set(scheme.name, "username", std::move(parsed->user), place);
    read.set(scheme.name, "password", parsed->password.reveal(), place);
    return {};
}

/// Each kind of DCS has other keys for its address.
void set_address(Configuration& read, const Scheme& scheme, const std::string& host,
                 std::uint16_t port, const Place& place) {
    const std::string address = host + ":" + std::to_string(port);
    if (scheme.name == "zookeeper") {
        read.set(scheme.name, "hosts", Value::Array{Value(address)}, place);
    } else if (scheme.name == "exhibitor") {
        read.set(scheme.name, "hosts", Value::Array{Value(host)}, place);
        read.set(scheme.name, "port", std::int64_t{port}, place);
    } else {
        read.set(scheme.name, "host", address, place);
    }
}

/// 0 if the URL has no port.
Result<std::uint16_t> parse_port(std::string_view text, const Place& place, Dialect dialect) {
    const auto port =
        text.empty() ? std::optional<std::uint16_t>(0) : parse_integer<std::uint16_t>(text);
    if (!port || (*port == 0 && !text.empty())) {
        return url_error(place, dialect, "the port of the DCS URL is not a number from 1 to 65535");
    }
    return *port;
}

Error unknown_scheme(const std::string& name, const Place& place, Dialect dialect) {
    // A text with an @ was mistyped and may contain a password.
    const bool is_word = name.find('@') == std::string::npos;
    std::string message =
        "Unknown dcs scheme: " + (is_word ? escape_untrusted(name, 40) : std::string("***"));
    if (dialect == Dialect::patctl) {
        message += "; expected consul, etcd, etcd3, exhibitor or zookeeper";
    }
    return url_error(place, dialect, std::move(message));
}

}  // namespace

Result<Configuration> read_dcs_url(const std::string& url, const Place& place, Dialect dialect) {
    const Parts parts = split_url(trim(url));
    const auto port = parse_port(parts.port, place, dialect);
    if (!port) {
        return port.error();
    }
    const std::string name = to_lower(parts.scheme);
    const Scheme* scheme = name.empty() ? &scheme_of_port(*port) : find_scheme(name);
    if (scheme == nullptr) {
        return unknown_scheme(name, place, dialect);
    }
    Configuration read(dialect);
    // Python's urlparse also returns the host in lower case.
    const std::string host = parts.host.empty() ? "localhost" : to_lower(parts.host);
    set_address(read, *scheme, host, *port == 0 ? scheme->port : *port, place);
    const bool is_etcd = scheme->name.starts_with("etcd");
    if (parts.user && dialect == Dialect::patctl && is_etcd) {
        if (auto set = set_user(read, *scheme, *parts.user, place); !set) {
            return std::move(set).error();
        }
    }
    const auto path = trim(parts.path);
    if (dialect == Dialect::patctl && path.find('@') != std::string_view::npos) {
        return url_error(place, dialect,
                         "the DCS URL has an @ after its address. User and password belong "
                         "directly after SCHEME://");
    }
    if (!path.empty() && path != "/") {
        read.set("", "namespace", path, place);
    }
    return read;
}

void apply_dcs_url(const Configuration& store, Configuration& configuration) {
    for (const auto& scheme : k_dcs_schemes) {
        configuration.remove(scheme.name);
    }
    configuration.patch(store);
}

}  // namespace patroni::client_config
