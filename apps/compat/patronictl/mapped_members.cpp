#include "patronictl/mapped_members.hpp"

#include "rest/address_map.hpp"

namespace patronictl {

void map_members(const patroni::Seeds& seeds, const std::string& scope, DcsCluster& cluster) {
    const auto map = [&](DcsMember& member) {
        const auto address = patroni::rest::find_address(seeds, scope, {member.name});
        if (address.postgres) {
            member.data.set("conn_url", "postgres://" + address.postgres->text());
        }
        if (address.api) {
            const patroni::Origin api{member.api_url().starts_with("https:"), *address.api};
            member.data.set("api_url", api.text() + "/patroni");
        }
    };
    for (DcsMember& member : cluster.members) {
        map(member);
    }
    if (cluster.leader) {
        map(*cluster.leader);
    }
    for (DcsCluster& worker : cluster.workers) {
        map_members(seeds, scope, worker);
    }
}

}  // namespace patronictl
