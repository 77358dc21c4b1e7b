#pragma once

#include <patroni/topology.hpp>
#include <patroni/url.hpp>

#include <optional>

namespace patroni::topology {

/// True if host and port are equal, and the IP addresses are not known to differ. The IP address of
/// a pod can become known or unknown while its sessions continue.
bool is_same_server(const std::optional<HostPort>& one, const std::optional<HostPort>& other);

/// Programs that do not know `HostPort::ip` name a server by host and port. Returns the address of
/// that member, or else `endpoint`. `cluster` can be nullptr.
HostPort with_ip(const Topology* cluster, const HostPort& endpoint);

}  // namespace patroni::topology
