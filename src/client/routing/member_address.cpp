#include "routing/member_address.hpp"

#include "base/host.hpp"
#include "base/redirect.hpp"

namespace patroni::routing {

bool is_same_server(const std::optional<HostPort>& one, const std::optional<HostPort>& other) {
    if (!one || !other) {
        return !one && !other;
    }
    return has_same_name(*one, *other) &&
           (one->ip.empty() || other->ip.empty() || one->ip == other->ip);
}

HostPort session_address(const TopologyMember& member, const Selector& selector) {
    const bool uses_pooler = selector.pooler && member.pooler && !has_mapped_postgres(member.api);
    HostPort address = uses_pooler ? *member.pooler : *member.postgres;
    if (selector.backend_port != 0) {
        address.port = selector.backend_port;
    }
    return address;
}

}  // namespace patroni::routing
