#include "topology/partners.hpp"

#include "settings/upstream.hpp"

#include <algorithm>
#include <utility>

namespace patroni::topology {
namespace {

/// Both sites can use the same names for the cluster and its members.
bool is_same_cluster(const ClusterStatus& one, const ClusterStatus& other) {
    return std::ranges::any_of(one.members, [&](const MemberHealth& member) {
        const MemberHealth* namesake = other.find(member.name);
        return one.scope == other.scope && namesake != nullptr && member.discovered.api &&
               member.discovered.api == namesake->discovered.api;
    });
}

/// This also finds a standby cluster that connects through a proxy or a virtual address.
bool streams_to(const ClusterStatus& source, const std::string& standby_leader) {
    if (source.find(standby_leader) != nullptr) {
        return false;  // The connection may be that of its own member.
    }
    return std::ranges::any_of(source.members, [&](const MemberHealth& member) {
        return std::ranges::count(member.replication, standby_leader,
                                  &ReplicationConnection::application_name) > 0;
    });
}

std::optional<Partner::Link> link_of(const ClusterStatus& own, std::string_view upstream,
                                     const ClusterStatus& other, bool is_named) {
    using Link = Partner::Link;
    const bool is_comparable = own.system_identifier && other.system_identifier;
    const bool has_same_data = is_comparable && own.system_identifier == other.system_identifier;
    if (has_server(other, upstream)) {
        return is_comparable && !has_same_data ? Link::other_data : Link::upstream;
    }
    if (is_named && is_comparable) {
        return has_same_data ? Link::upstream : Link::other_data;
    }
    if (!has_same_data) {
        return std::nullopt;
    }
    if (follows(own, other)) {
        return Link::upstream;
    }
    return follows(other, own) ? Link::downstream : Link::unknown;
}

}  // namespace

bool has_server(const ClusterStatus& cluster, std::string_view upstream) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return member.postgres && settings::is_upstream(upstream, *member.postgres);
    });
}

bool follows(const ClusterStatus& standby, const ClusterStatus& source) {
    return has_server(source, standby.upstream) ||
           (standby.standby_leader && streams_to(source, *standby.standby_leader));
}

std::vector<Partner> find_partners(const ClusterStatus& own, std::string_view upstream,
                                   std::vector<ClusterStatus> others, bool are_named) {
    std::erase_if(others, [&](const ClusterStatus& other) { return is_same_cluster(own, other); });
    const bool is_named = are_named && others.size() == 1;
    std::vector<Partner> partners;
    for (ClusterStatus& other : others) {
        if (const auto link = link_of(own, upstream, other, is_named)) {
            partners.push_back({std::move(other), *link});
        }
    }
    return partners;
}

}  // namespace patroni::topology
