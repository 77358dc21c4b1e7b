#include "pool/member_ip.hpp"

#include "base/host.hpp"

namespace patroni {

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

}  // namespace patroni
