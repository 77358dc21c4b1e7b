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

}  // namespace patroni::topology
