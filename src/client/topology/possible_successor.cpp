#include "topology/possible_successor.hpp"

#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "topology/member_health.hpp"

#include <patroni/problem_kind.hpp>

namespace patroni::topology {
namespace {

/// Longer than the test of `has_lost_dcs`: a replica with a slow HA loop can be promoted.
bool has_missed_dcs_for_ttl(const MemberHealth& member, const ClusterStatus& cluster) {
    return member.store_seen_at && *member.observed_at - *member.store_seen_at > cluster.ttl;
}

/// Only the leader's Patroni can make a replica synchronous. Before Patroni 3.0.2, that role is
/// known only from `GET /cluster`.
bool stays_asynchronous(const MemberHealth& member, const ClusterStatus& cluster,
                        const Value& config) {
    return settings::is_synchronous(config) && !settings::is_quorum_mode(config) &&
           cluster.lock_source != FactSource::none && member.role == Role::replica &&
           member.state == "running";
}

bool stays_ineligible(const MemberHealth& member, const ClusterStatus& cluster,
                      const Value& config) {
    return !settings::allows_promotion(member.tags) || member.watchdog_failed ||
           has_missed_dcs_for_ttl(member, cluster) || stays_asynchronous(member, cluster, config);
}

}  // namespace

Successor find_successor(const ClusterStatus& cluster, std::string_view leader,
                         const Value& config) {
    Successor found = Successor::none;
    if (cluster.has_problem(problem_kind::unlisted_member)) {
        found = Successor::unknown;
    }
    for (const MemberHealth& member : cluster.members) {
        if (member.name == leader || has_left(member)) {
            continue;
        }
        const bool has_responded = member.observed_at && member.role_source == FactSource::live;
        if (has_responded && !stays_ineligible(member, cluster, config)) {
            return Successor::possible;
        }
        if (!has_responded && member.error && member.error->kind != ErrorKind::connect_refused) {
            found = Successor::unknown;
        }
    }
    return found;
}

}  // namespace patroni::topology
