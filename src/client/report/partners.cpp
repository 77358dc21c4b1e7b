#include "report/partners.hpp"

#include "base/cluster_name.hpp"
#include "cluster_settings/upstream.hpp"
#include "codec/partnerships.hpp"
#include "observe/member_identity.hpp"
#include "observe/published_addresses.hpp"

#include <algorithm>
#include <utility>

namespace patroni::report {
namespace {

/// A DCS can have many copies of one cluster, and each status can take seconds.
constexpr std::size_t k_max_scopes = 8;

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

bool is_linked(const Cluster& other, const ClusterStatus& own, std::string_view upstream) {
    const auto is_upstream = [&](const PublishedMember& member) {
        return member.postgres && cluster_settings::is_upstream(upstream, *member.postgres);
    };
    return std::ranges::any_of(other.members, is_upstream) ||
           has_server(own, cluster_settings::upstream_of(other.config));
}

}  // namespace

bool is_standby_cluster(const ClusterStatus& cluster) {
    return cluster.standby_leader || !cluster.upstream.empty();
}

bool has_server(const ClusterStatus& cluster, std::string_view upstream) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        const auto postgres = observe::published_postgres(member);
        return postgres && cluster_settings::is_upstream(upstream, *postgres);
    });
}

bool follows(const ClusterStatus& standby, const ClusterStatus& source) {
    const MemberHealth* leader = standby.find(standby.standby_leader.value_or(""));
    return has_server(source, standby.upstream) ||
           (leader != nullptr && streams_to(source, observe::name_in_patroni(*leader)));
}

std::vector<Partner> find_partners(const SeenCluster& own, std::string_view upstream,
                                   std::vector<SeenCluster> others,
                                   const std::vector<Partnership>& known) {
    std::erase_if(others, [&](const SeenCluster& other) {
        return codec::is_same_site(own.site, other.site);
    });
    const bool has_one_named = std::ranges::count_if(others, &SeenCluster::is_named) == 1;
    const auto former = known_partners(own, known);
    std::vector<Partner> partners;
    for (const SeenCluster& other : others) {
        auto link = link_of(*own.status, upstream, *other.status, other.is_named && has_one_named);
        const auto is_other = [&](const auto& site) {
            return codec::is_same_site(site, other.site);
        };
        if (link == Partner::Link::unknown && std::ranges::any_of(former, is_other)) {
            link = Partner::Link::former;
        }
        if (link) {
            partners.push_back({*other.status, other.site, *link});
        }
    }
    return partners;
}

std::optional<Partnership> partnership_of(const SeenCluster& own, const Partner& partner) {
    const auto& identifier = own.status->system_identifier;
    if (!identifier || partner.status.system_identifier != identifier) {
        return std::nullopt;
    }
    if (partner.link == Partner::Link::upstream && is_standby_cluster(*own.status)) {
        return Partnership{*identifier, partner.site, own.site};
    }
    if (partner.link == Partner::Link::upstream || partner.link == Partner::Link::downstream) {
        return Partnership{*identifier, own.site, partner.site};
    }
    return std::nullopt;
}

std::vector<Partnership::Site> known_partners(const SeenCluster& own,
                                              const std::vector<Partnership>& known) {
    const std::string identifier = own.status->system_identifier.value_or("");
    std::vector<Partnership::Site> sites;
    for (const Partnership& partnership : known) {
        if (const auto* site = codec::partner_in(partnership, identifier, own.site)) {
            sites.push_back(*site);
        }
    }
    return sites;
}

std::vector<std::string> related_scopes(const Discovery& found, const ClusterStatus& own,
                                        std::string_view upstream) {
    std::vector<std::string> scopes;
    for (const auto& [name, cluster] : found.clusters) {
        const std::string scope = ClusterName::parse(name).scope;
        if (std::ranges::count(scopes, scope) > 0) {
            continue;
        }
        if (is_linked(cluster, own, upstream)) {
            scopes.insert(scopes.begin(), scope);
        } else if (own.system_identifier && cluster.initialize == own.system_identifier) {
            scopes.push_back(scope);
        }
    }
    scopes.resize(std::min(scopes.size(), k_max_scopes));
    return scopes;
}

}  // namespace patroni::report
