#include "base/host.hpp"

#include "base/redirect.hpp"
#include "base/text.hpp"

#include <patroni/types/url.hpp>

#include <algorithm>
#include <arpa/inet.h>

namespace patroni {
namespace {

// An IPv6 address, optionally with a zone such as `%eth0`, which inet_pton does not support.
bool is_ipv6(std::string_view text) noexcept {
    const std::size_t percent = std::min(text.find('%'), text.size());
    if (percent < text.size()) {
        const std::string_view zone = text.substr(percent + 1);
        const bool clean = std::all_of(zone.begin(), zone.end(), [](char c) {
            return is_letter(c) || is_digit(c) || c == '.' || c == '-' || c == '_';
        });
        if (zone.empty() || zone.size() > 32 || !clean) {
            return false;
        }
    }
    char address[INET6_ADDRSTRLEN] = {};
    // inet_pton stops at a NUL.
    if (percent >= sizeof address || text.find('\0') != std::string_view::npos) {
        return false;
    }
    text.copy(address, percent);
    in6_addr ignored{};
    return inet_pton(AF_INET6, address, &ignored) == 1;
}

bool is_name(std::string_view text) noexcept {
    if (text.front() == '-' || text.front() == '.' || text.find("..") != std::string_view::npos) {
        return false;
    }
    return std::all_of(text.begin(), text.end(), [](char c) {
        return is_letter(c) || is_digit(c) || c == '.' || c == '-' || c == '_';
    });
}

// At most five digits: "000008008" is a mistake.
std::optional<std::uint16_t> parse_port(std::string_view text) {
    const auto port = parse_integer<std::uint16_t>(text);
    return port && *port != 0 && text.size() <= 5 ? port : std::nullopt;
}

}  // namespace

bool is_host(std::string_view text) noexcept {
    if (text.empty() || text.size() > 255) {
        return false;
    }
    return text.find(':') == std::string_view::npos ? is_name(text) : is_ipv6(text);
}

std::optional<HostParts> split_host_port(std::string_view text) {
    HostParts parts;
    // In brackets, only a colon behind them starts the port.
    std::size_t end = text.find(':');
    if (!text.empty() && text.front() == '[') {
        const std::size_t close = text.find(']');
        if (close == std::string_view::npos) {
            return std::nullopt;
        }
        parts.bracketed = true;
        parts.host = text.substr(1, close - 1);
        end = close + 1;
    } else {
        parts.host = text.substr(0, end);
    }
    if (end < text.size()) {
        const auto port = text[end] == ':' ? parse_port(text.substr(end + 1)) : std::nullopt;
        if (!port) {
            return std::nullopt;
        }
        parts.port = *port;
    }
    return parts;
}

const std::string& ip_or_host(const Origin& origin) noexcept {
    return origin.ip.empty() ? origin.address.ip_or_host() : origin.ip;
}

bool has_same_name(const HostPort& one, const HostPort& other) noexcept {
    return one.port == other.port && one.host == other.host;
}

bool is_local_to_other_host(const HostPort& postgres, const Origin& api) {
    return is_local_host(postgres.host) && !has_mapped_postgres(api) &&
           !is_local_host(published_api(api)->address.host);
}

std::string bracketed(std::string_view host) {
    return host.find(':') == std::string_view::npos ? std::string(host)
                                                    : '[' + std::string(host) + ']';
}

bool is_local_host(std::string_view host) noexcept {
    return host == "localhost" || host == "::1" || host == "0.0.0.0" || host == "::" ||
           host == "*" || host.starts_with("127.");
}

std::string address_bytes(const std::string& host) {
    std::array<char, sizeof(in6_addr)> bytes{};
    for (const auto& [family, size] : {std::pair{AF_INET, 4}, std::pair{AF_INET6, 16}}) {
        if (inet_pton(family, host.c_str(), bytes.data()) == 1) {
            return {bytes.data(), static_cast<std::size_t>(size)};
        }
    }
    return {};
}

std::string HostPort::text() const {
    return bracketed(host) + ':' + std::to_string(port);
}

Result<HostPort> parse_host_port(std::string_view text, std::uint16_t default_port) {
    // A text with an @ can contain a password, so it is not repeated.
    const auto fail = [&](const std::string& what) {
        Error error{.kind = ErrorKind::config};
        if (text.find('@') == std::string_view::npos) {
            error.message = '"' + escape_untrusted(text, 80) + "\": ";
        }
        error.message += what;
        return error;
    };
    if (default_port != 0 && text.find(':') != std::string_view::npos && is_host(text)) {
        return HostPort{std::string(text), default_port};
    }
    if (parse_port(text)) {
        return fail("the host is missing, such as 127.0.0.1:" + std::string(text));
    }
    auto parts = split_host_port(text);
    if (!parts) {
        return fail("expected HOST:PORT, with a port from 1 to 65535");
    }
    // Only IPv6 addresses have brackets, and before a port they need them.
    if (!is_host(parts->host) || (parts->host.find(':') != std::string::npos) != parts->bracketed) {
        return fail("not a valid host name or IP address");
    }
    if (parts->port == 0 && default_port == 0) {
        return fail("the port is missing");
    }
    return HostPort{std::move(parts->host), parts->port != 0 ? parts->port : default_port};
}

std::string host_key(const std::string& host) {
    if (std::string bytes = address_bytes(host); !bytes.empty()) {
        return bytes;
    }
    return to_lower(host.ends_with('.') ? host.substr(0, host.size() - 1) : host);
}

}  // namespace patroni
