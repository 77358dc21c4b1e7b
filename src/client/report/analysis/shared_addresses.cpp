#include "base/host.hpp"
#include "observe/published_addresses.hpp"
#include "report/analysis/cluster_problems.hpp"

#include <algorithm>
#include <map>

namespace patroni::report {
namespace {

/// False for an address that is left from a stopped member or pod, and can be in use again. The
/// loopback address of a member on another host is `misconfigured` instead.
bool is_current_address(const HostPort& postgres, const MemberHealth& member) {
    return member.discovered.api && member.role != Role::gone &&
           (!member.pod || member.role_source == FactSource::live) &&
           (!is_local_host(postgres.host) ||
            is_local_host(observe::published_api(member)->address.host));
}

bool is_on_own_host(const MemberHealth& member) {
    return host_key(observe::published_postgres(member)->host) ==
           host_key(observe::published_api(member)->address.host);
}

/// If only one member has its REST API on the host of the address, the others are wrong.
void add_sharing_members(const std::vector<const MemberHealth*>& members, Problems& problems) {
    const bool has_owner = std::ranges::count_if(members, [](const MemberHealth* member) {
                               return is_on_own_host(*member);
                           }) == 1;
    const MemberHealth* first = members.front();
    // Two keys with one REST API are one server, which was renamed.
    const auto second = std::ranges::find_if(members, [&](const MemberHealth* member) {
        return member->discovered.api != first->discovered.api;
    });
    if (second == members.end()) {
        return;
    }
    for (const MemberHealth* member : members) {
        if (has_owner && is_on_own_host(*member)) {
            continue;
        }
        const MemberHealth* other = member == first ? *second : first;
        problems.push_back({problem_kind::shared_address, member->name,
                            "publishes the same address as " + other->name + ", " +
                                observe::published_postgres(*member)->text() +
                                ", so connections can reach the wrong PostgreSQL. Check "
                                "postgresql.connect_address in its configuration"});
    }
}

}  // namespace

Problems find_shared_addresses(const ClusterStatus& cluster) {
    std::map<HostPort, std::vector<const MemberHealth*>> by_address;
    for (const MemberHealth& member : cluster.members) {
        const auto postgres = observe::published_postgres(member);
        if (postgres && is_current_address(*postgres, member)) {
            by_address[{host_key(postgres->host), postgres->port}].push_back(&member);
        }
    }
    Problems problems;
    for (const auto& [address, members] : by_address) {
        if (members.size() > 1) {
            add_sharing_members(members, problems);
        }
    }
    return problems;
}

}  // namespace patroni::report
