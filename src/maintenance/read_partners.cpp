#include "maintenance/read_partners.hpp"

#include "settings/upstream.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::maintenance {
namespace {

/// A DCS can have many copies of one cluster, and each status can take seconds.
constexpr std::size_t k_max_scopes = 8;

bool is_linked(const Cluster& other, const ClusterStatus& own, const std::string& upstream) {
    const auto is_upstream = [&](const PublishedMember& member) {
        return member.postgres && settings::is_upstream(upstream, *member.postgres);
    };
    return std::ranges::any_of(other.members, is_upstream) ||
           topology::has_server(own, settings::upstream_of(other.config));
}

/// The scopes that can have a partner, the probable ones first.
std::vector<std::string> related_scopes(const Discovery& found, const ClusterStatus& own,
                                        const std::string& upstream) {
    std::vector<std::string> scopes;
    for (const auto& [name, cluster] : found.clusters) {
        const std::string scope = name.substr(0, name.find('/'));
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

/// Queries only the members of related clusters. Throws Failure.
std::vector<ClusterStatus> read_related(Session& session, Seeds seeds, const ClusterStatus& own,
                                        const std::string& upstream) {
    ClientOptions options = session.client_options();
    options.known = {};  // They are those of `own`.
    const auto timeout = std::min(session.request_timeout(), k_status_timeout);
    if (!is_store(seeds.kind)) {
        auto listed = Client(seeds, options).status(timeout).clusters;
        std::erase_if(listed, [&](const ClusterStatus& one) {
            return !seeds.scope.empty() && one.scope != seeds.scope;
        });
        return listed;
    }
    std::vector<ClusterStatus> clusters;
    std::vector<std::string> scopes{seeds.scope};
    if (seeds.scope.empty()) {
        scopes = related_scopes(Client(seeds, options).discover(timeout), own, upstream);
    }
    for (std::string& scope : scopes) {
        if (session.loop().is_cancelled()) {
            throw Failure(session.loop().interruption());
        }
        seeds.scope = std::move(scope);
        try {
            std::ranges::move(Client(seeds, options).status(timeout).clusters,
                              std::back_inserter(clusters));
        } catch (const Failure&) {
            if (clusters.empty()) {
                throw;  // Otherwise the evidence of the probable partners would be lost.
            }
        }
    }
    return clusters;
}

}  // namespace

Result<std::vector<topology::Partner>> read_partners(Session& session, const ClusterStatus& own,
                                                     const std::string& upstream,
                                                     const std::optional<Seeds>& named) {
    if (!named && !session.has_dcs() && session.seeds().kind != Seeds::Kind::registrator) {
        return std::vector<topology::Partner>();  // Such a source has one cluster.
    }
    Seeds seeds = named.value_or(session.seeds());
    if (!named) {
        seeds.scope.clear();
    }
    try {
        return topology::find_partners(own, upstream,
                                       read_related(session, std::move(seeds), own, upstream),
                                       named.has_value());
    } catch (const Failure& failure) {
        return failure.error();
    }
}

}  // namespace patroni::maintenance
