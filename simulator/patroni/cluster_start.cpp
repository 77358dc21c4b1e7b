#include "base/base64.hpp"
#include "base/simulated_identifier.hpp"
#include "simulator/patroni/transitions.hpp"

#include <algorithm>
#include <stdexcept>

namespace patroni::simulation {
namespace {

constexpr std::uint64_t first_location = 0x6000060;

/// Returns a decimal text, as PostgreSQL's identifiers are. It depends only on the cluster name.
std::string system_identifier(std::string_view scope) {
    std::uint64_t hash = 14695981039346656037ULL;  // FNV-1a
    for (const char c : scope) {
        hash = (hash ^ static_cast<unsigned char>(c)) * 1099511628211ULL;
    }
    return std::to_string((7700000000000000000ULL + hash % 100000000000000000ULL) |
                          k_simulated_identifier_bits);
}

/// For new clusters and for members added later. Throws std::invalid_argument if the name exists.
MemberState new_member(const ClusterState& cluster, const SimulatedMember& wanted, WallTime now) {
    if (cluster.find(wanted.name) != nullptr) {
        throw std::invalid_argument("patroni::Simulator: member '" + wanted.name +
                                    "' already exists");
    }
    MemberState member;
    member.name = wanted.name;
    member.tags = effective_tags(wanted.tags);
    member.seen = now;
    return member;
}

}  // namespace

ClusterState make_cluster(const SimulatedCluster& options, WallTime now) {
    ClusterState cluster;
    cluster.version = simulated_version(options.patroni_version);
    cluster.number = Version::parse(cluster.version).value();
    if (options.members.empty()) {
        throw std::invalid_argument("patroni::Simulator: a cluster needs at least one member");
    }
    cluster.scope = options.scope;
    cluster.name_space = options.name_space;
    const bool etcd3 = cluster.since(2);  // earlier versions use only etcd's v2 API
    cluster.store = options.store.value_or(etcd3 ? SimulatedStore::etcd3 : SimulatedStore::etcd2);
    if (cluster.store == SimulatedStore::etcd3 && !etcd3) {
        throw std::invalid_argument("patroni::Simulator: Patroni " + cluster.version +
                                    " does not support etcd 3");
    }
    cluster.standby_of = options.standby_of;
    if (cluster.standby_of && !cluster.since(1, 5, 6)) {
        throw std::invalid_argument("patroni::Simulator: Patroni " + cluster.version +
                                    " has no standby clusters");
    }
    cluster.ttl = options.ttl;
    cluster.loop_wait = options.loop_wait;
    cluster.retry_timeout = options.retry_timeout;
    cluster.timings = options.timings;
    if (!options.rest_user.empty()) {
        cluster.authorization = basic_authorization(options.rest_user, options.rest_password);
    }
    cluster.config = first_config(cluster);
    cluster.system_identifier = options.system_identifier.empty() ? system_identifier(options.scope)
                                                                  : options.system_identifier;
    for (const SimulatedMember& wanted : options.members) {
        MemberState member = new_member(cluster, wanted, now);
        const bool first = cluster.members.empty();
        member.primary = first && !cluster.standby_of;
        member.location = member.replayed = first_location;
        // Standbys are copies of the primary, so they started later, each at a different time.
        member.started_at = cluster.last_start =
            first ? now - std::chrono::seconds(60)
                  : cluster.last_start + std::chrono::milliseconds(137);
        cluster.members.push_back(std::move(member));
    }
    cluster.lock = cluster.members.front().name;
    std::ranges::sort(cluster.members, {}, &MemberState::name);
    return cluster;
}

MemberState& add_member(ClusterState& cluster, const SimulatedMember& wanted, WallTime now) {
    if (!cluster.since(1)) {
        throw std::logic_error(
            "patroni::Simulator: members cannot be added to a cluster of Patroni 0.90");
    }
    MemberState member = new_member(cluster, wanted, now);
    member.state = Postgres::creating_replica;
    member.started_at = now;
    member.renewed = cluster.time;
    // Without automatic failover the copy starts immediately and ends when the test requests it.
    if (!cluster.automatic && cluster.lock) {
        member.action = "bootstrap from leader '" + *cluster.lock + "'";
    }
    cluster.members.push_back(std::move(member));
    std::ranges::sort(cluster.members, {}, &MemberState::name);
    return *cluster.find(wanted.name);
}

}  // namespace patroni::simulation
