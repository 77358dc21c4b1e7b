// Members can publish addresses that work only inside their own network.
#pragma once

#include "base/redirect.hpp"

#include <patroni/status.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patroni::observe {

/// The addresses that the other servers use for a member; see Redirect.
inline std::optional<Origin> published_api(const MemberHealth& member) {
    return patroni::published_api(member.discovered.api);
}
inline std::optional<HostPort> published_postgres(const MemberHealth& member) {
    return patroni::published_postgres(member.discovered.api, member.postgres);
}

/// True if the request has got no connection to its address.
bool is_unreached(const Error& error);

/// `Seeds::addresses` in messages, which all programs and packages share.
inline constexpr std::string_view k_address_option =
    "--address NAME=HOST:POSTGRES_PORT:REST_PORT (in a program or the router: addresses)";

/// Says that the published addresses do not work, and names the option.
std::string address_advice();
/// Returns an empty text if a published address works, or a dead member explains the status.
std::string address_advice(const ClusterStatus& cluster);

}  // namespace patroni::observe
