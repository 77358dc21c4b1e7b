#include "topology/possible_successor.hpp"

#include "codec/setting_value.hpp"

#include <algorithm>

namespace patroni::topology {
namespace {

bool has_lost_dcs(const MemberHealth& member, const ClusterStatus& cluster) {
    return member.store_seen_at && *member.observed_at - *member.store_seen_at > cluster.ttl;
}

/// Only the leader's Patroni can make a replica synchronous. Before Patroni 3.0.2, that role is
/// known only from `GET /cluster`.
bool stays_asynchronous(const MemberHealth& member, const ClusterStatus& cluster,
                        const Value& config) {
    return codec::is_synchronous(config) && !codec::is_quorum_mode(config) &&
           cluster.lock_source != FactSource::none && member.role == Role::replica &&
           member.state == "running";
}

}  // namespace

bool has_possible_successor(const ClusterStatus& cluster, std::string_view leader,
                            const Value& config) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        const bool has_responded = member.observed_at && member.role_source == FactSource::live;
        return member.name != leader && has_responded && codec::allows_promotion(member.tags) &&
               !member.watchdog_failed && !has_lost_dcs(member, cluster) &&
               !stays_asynchronous(member, cluster, config);
    });
}

}  // namespace patroni::topology
