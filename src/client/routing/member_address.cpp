#include "routing/member_address.hpp"

#include "base/host.hpp"

namespace patroni::topology {

bool is_same_server(const std::optional<HostPort>& one, const std::optional<HostPort>& other) {
    if (!one || !other) {
        return !one && !other;
    }
    return has_same_name(*one, *other) &&
           (one->ip.empty() || other->ip.empty() || one->ip == other->ip);
}

HostPort with_ip(const Topology* cluster, const HostPort& endpoint) {
    if (cluster == nullptr || !endpoint.ip.empty()) {
        return endpoint;
    }
    for (const TopologyMember& member : cluster->members) {
        if (member.postgres && has_same_name(*member.postgres, endpoint)) {
            return *member.postgres;
        }
    }
    return endpoint;
}

}  // namespace patroni::topology
