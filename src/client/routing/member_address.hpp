#pragma once

#include <patroni/types/topology.hpp>
#include <patroni/types/url.hpp>

#include <optional>

namespace patroni::routing {

/// True if host and port are equal, and the IP addresses are not known to differ. The IP address of
/// a pod can become known or unknown while its sessions continue.
bool is_same_server(const std::optional<HostPort>& one, const std::optional<HostPort>& other);

/// Where the sessions of `selector` connect. Requires `member.postgres`.
HostPort session_address(const TopologyMember& member, const Selector& selector);

}  // namespace patroni::routing
