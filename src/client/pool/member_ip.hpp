#pragma once

#include <patroni/types/topology.hpp>
#include <patroni/types/url.hpp>

namespace patroni {

/// Programs that do not know `HostPort::ip` name a server by host and port. Returns the address of
/// that member, or else `endpoint`. `cluster` can be nullptr.
HostPort with_ip(const Topology* cluster, const HostPort& endpoint);

}  // namespace patroni
