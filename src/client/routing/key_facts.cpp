#include "routing/key_facts.hpp"

#include "cluster_settings/setting_value.hpp"
#include "routing/topology_members.hpp"

#include <algorithm>

namespace patroni::routing {
namespace {

/// The leader, if a switchover from it was requested. Patroni deletes the request a moment after
/// the switchover.
std::string leader_handing_over(const Cluster& cluster) {
    const auto& request = cluster.waiting_switchover;
    if (!request || !cluster.leader) {
        return {};
    }
    const bool is_done =
        request->from ? request->from != cluster.leader : request->to == cluster.leader;
    return is_done ? "" : *cluster.leader;
}

}  // namespace

std::uint64_t revision_of(const Cluster& cluster, const std::string& key) {
    const auto found = cluster.keys.find(key);
    return found == cluster.keys.end() ? 0 : found->second.revision;
}

RouteRules::Config route_config(const Cluster& cluster,
                                const std::vector<TopologyMember>& members) {
    const auto unseen = std::ranges::find(cluster.gone, true, &GoneMember::may_have_led);
    return {.standby_cluster = cluster.standby_cluster,
            .paused = cluster.paused == true,
            .failsafe_mode = cluster_settings::is_truthy(cluster.config.find("failsafe_mode")),
            .handing_over = leader_handing_over(cluster),
            .unseen_leader = unseen != cluster.gone.end() ? unseen->name : "",
            .address_owner = owner_of_leader_address(members, cluster.leader)};
}

std::optional<RouteRules::Lock> lock_of(const Cluster& cluster) {
    if (!cluster.leader) {
        return std::nullopt;
    }
    const PublishedMember* leader = cluster.find(*cluster.leader);
    return RouteRules::Lock{*cluster.leader, revision_of(cluster, "leader"),
                            leader != nullptr ? leader->timeline : std::nullopt};
}

}  // namespace patroni::routing
