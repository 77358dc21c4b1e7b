#include "base/text.hpp"

#include <patroni/seeds.hpp>

namespace patroni {
namespace {

/// The text is not shown, because it can be a URL with a password.
Error invalid_address() {
    return {.kind = ErrorKind::config,
            .message = "expected HOST:POSTGRES_PORT[:REST_PORT], such as localhost:5433:8009"};
}

}  // namespace

Result<MemberAddress> parse_member_address(std::string_view text) {
    // Two ports without a host would be read as a host and a port.
    if (parse_integer<std::uint16_t>(text.substr(0, text.find(':')))) {
        return invalid_address();
    }
    if (const auto postgres = parse_host_port(text)) {
        return MemberAddress{.postgres = *postgres};
    }
    if (const std::size_t colon = text.rfind(':'); colon != std::string_view::npos) {
        const auto postgres = parse_host_port(text.substr(0, colon));
        const auto api_port = parse_integer<std::uint16_t>(text.substr(colon + 1));
        if (postgres && api_port > 0) {
            return MemberAddress{.postgres = *postgres, .api = HostPort{postgres->host, *api_port}};
        }
    }
    return invalid_address();
}

}  // namespace patroni
