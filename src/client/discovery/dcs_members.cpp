#include "discovery/dcs_members.hpp"

#include "base/certificate_expiry.hpp"
#include "base/wall_now.hpp"
#include "codec/seeds_url.hpp"
#include "dcs/find_endpoints.hpp"
#include "discovery/kubernetes_advice.hpp"

#include <map>

namespace patroni::discovery {
namespace {

using Keys = std::vector<codec::Entry>;

/// Groups the keys by cluster and drops those of other tools. `prefix` belongs to `only_scope`, or
/// to the namespace if that is empty.
std::map<ClusterName, Keys> split_clusters(const std::string& only_scope, dcs::Snapshot snapshot,
                                           const std::string& prefix) {
    std::map<ClusterName, Keys> clusters;
    for (auto& entry : snapshot.entries) {
        if (auto found = locate(entry.key, prefix, only_scope)) {
            clusters[std::move(found->cluster)].push_back({std::string(found->relative),
                                                           std::move(entry.value), entry.revision,
                                                           std::move(entry.object)});
        }
    }
    std::erase_if(clusters, [](const auto& item) { return !has_patroni_key(item.second); });
    return clusters;
}

std::string not_found(const Seeds& seeds, const std::string& prefix) {
    if (seeds.kind == Seeds::Kind::kubernetes) {
        return "no Patroni cluster has objects below " + prefix +
               (is_namespace_list(seeds.name_space)
                    ? " (with several namespaces, names are like demo@default"
                    : " (for all namespaces, use \"*\"") +
               "; CloudNativePG does not use Patroni: kubectl cnpg status)" + label_hint(seeds);
    }
    return "no Patroni cluster has keys " + std::string(seeds.scope.empty() ? "below " : "at ") +
           prefix + " (check the namespace)";
}

}  // namespace

std::vector<Cluster> clusters_of_snapshot(const std::string& name_space, const std::string& scope,
                                          dcs::Snapshot snapshot) {
    std::vector<Cluster> clusters;
    auto objects = std::move(snapshot.objects);
    for (auto& [name, keys] :
         split_clusters(scope, std::move(snapshot), dcs_prefix(name_space, scope))) {
        clusters.push_back(decode_keys(name_space, name, std::move(keys), codec::RawKeys::kept));
        if (const auto found = objects.find(clusters.back().path); found != objects.end()) {
            clusters.back().objects = std::move(found->second);
        }
    }
    return clusters;
}

std::vector<Problem> snapshot_problems(const dcs::Snapshot& snapshot, const std::string& scope) {
    std::vector<Problem> problems = hidden_key_problems(snapshot.hidden, scope, snapshot.endpoint);
    const std::string expiry =
        snapshot.certificate ? expiry_warning(*snapshot.certificate, wall_now()) : "";
    if (!expiry.empty()) {
        problems.push_back({problem_kind::certificate_expires, snapshot.endpoint,
                            "its certificate " + expiry + ": renew it"});
    }
    return problems;
}

std::vector<Problem> hidden_key_problems(dcs::HiddenKeys hidden, const std::string& scope,
                                         const std::string& where) {
    std::vector<Problem> problems;
    if (hidden == dcs::HiddenKeys::some) {
        problems.push_back({"partial_view", where,
                            "Consul hides entries that this token may not read, so clusters or "
                            "members are missing. Use a token that may read all of them"});
    }
    // A policy usually covers a whole cluster, so only other clusters are in doubt.
    if (hidden == dcs::HiddenKeys::unknown && scope.empty()) {
        problems.push_back({"partial_view", where,
                            "Consul may hide clusters from the anonymous token. Use a token that "
                            "may read all of them"});
    }
    return problems;
}

void add_cluster(Discovery& discovery, Cluster cluster) {
    for (const PublishedMember& published : cluster.members) {
        DiscoveredMember& member = discovery.members.emplace_back();
        member.name = published.name;
        member.scope = cluster.scope;
        member.api = published.api;
        member.postgres = published.postgres;
    }
    const std::string scope = cluster.scope;
    discovery.clusters.emplace(scope, std::move(cluster));
}

Result<Discovery> members_of_snapshot(const Seeds& seeds, dcs::Snapshot snapshot) {
    const std::string prefix = dcs_prefix(seeds.name_space, seeds.scope);
    Discovery discovery;
    discovery.problems = snapshot_problems(snapshot, seeds.scope);
    const std::string answered =
        snapshot.endpoint.empty() ? dcs::first_endpoint(seeds) : snapshot.endpoint;
    const std::string forbidden =
        snapshot.forbidden.empty()
            ? ""
            : "; this Kubernetes user is not allowed to " + snapshot.forbidden;
    for (auto& [name, keys] : split_clusters(seeds.scope, std::move(snapshot), prefix)) {
        Cluster cluster =
            decode_keys(seeds.name_space, name, std::move(keys), codec::RawKeys::dropped);
        if (std::string text = missing_state_text(seeds, cluster); !text.empty()) {
            discovery.problems.push_back({"no_state", cluster.path, std::move(text)});
        }
        add_cluster(discovery, std::move(cluster));
    }
    if (discovery.clusters.empty()) {
        return Error{.kind = ErrorKind::not_found,
                     .message = not_found(seeds, prefix) + forbidden,
                     .endpoint = answered,
                     .delivery = Delivery::answered};
    }
    return discovery;
}

}  // namespace patroni::discovery
