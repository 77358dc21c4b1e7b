#include "roster/wanted_clusters.hpp"

#include "base/by_address.hpp"
#include "base/cluster_name.hpp"

#include <algorithm>
#include <set>
#include <unordered_map>
#include <unordered_set>

namespace patroni {

IsWantedCluster scope_and_partners(const std::string& scope, const roster::Members& members) {
    std::set<std::string> identifiers;
    for (const RosterEntry& member : members) {
        if (!scope.empty() && member.scope && selects_cluster(scope, *member.scope)) {
            identifiers.insert(member.memory.system_identifier);
        }
    }
    identifiers.erase("");
    return [scope, identifiers](const std::string& other, const std::string& identifier) {
        return other.empty() || selects_cluster(scope, other) || identifiers.contains(identifier);
    };
}

bool is_in_other_cluster(const RosterEntry& member, const IsWantedCluster& is_wanted) {
    return member.scope && member.memory.cluster_source == FactSource::live &&
           !is_wanted(*member.scope, member.memory.system_identifier);
}

namespace roster {
namespace {

class UsedPorts {
public:
    template <class Member>
    void add(const Member& member) {
        if (member.api) {
            ports_.insert(member.api->address);
        }
        if (member.postgres) {
            ports_.insert(*member.postgres);
        }
    }

    bool has_one_of(const DiscoveredMember& member) const {
        return (member.api && ports_.contains(member.api->address)) ||
               (member.postgres && ports_.contains(*member.postgres));
    }

private:
    std::unordered_set<HostPort, AddressHash> ports_;
};

/// Returns the cluster of each listed container, or nullptr if it is in no packed one.
std::vector<const PackedCluster*> packed_clusters_of(const std::vector<DiscoveredMember>& listed,
                                                     const RosterState& known) {
    std::unordered_map<std::int64_t, const PackedCluster*> by_container;
    by_container.reserve(listed.size());
    for (const auto& cluster : known.packed) {
        for (const std::int64_t container : cluster->containers) {
            by_container.emplace(container, cluster.get());
        }
    }
    std::vector<const PackedCluster*> clusters(listed.size());
    for (std::size_t index = 0; index < listed.size(); ++index) {
        const DiscoveredMember& member = listed[index];
        const auto found = member.api
                               ? by_container.find(codec::fingerprint(
                                     member.registrator_id, member.api->address, member.postgres))
                               : by_container.end();
        clusters[index] = found != by_container.end() ? found->second : nullptr;
    }
    return clusters;
}

}  // namespace

void unpack_wanted(RosterState& known, const std::string& scope) {
    codec::unpack(known,
                  [&](const PackedCluster& one) { return selects_cluster(scope, one.scope); });
    if (!known.packed.empty()) {
        const IsWantedCluster is_wanted = scope_and_partners(scope, known.members);
        codec::unpack(known, [&](const PackedCluster& one) {
            return is_wanted(one.scope, one.system_identifier);
        });
    }
}

void drop_packed_containers(std::vector<DiscoveredMember>& listed, RosterState& known) {
    if (known.packed.empty()) {
        return;
    }
    const std::vector<const PackedCluster*> clusters = packed_clusters_of(listed, known);
    UsedPorts used;
    for (const RosterEntry& member : known.members) {
        used.add(member);
    }
    for (std::size_t index = 0; index < listed.size(); ++index) {
        if (clusters[index] == nullptr) {
            used.add(listed[index]);
        }
    }
    std::unordered_map<const PackedCluster*, std::size_t> unchanged;
    for (std::size_t index = 0; index < listed.size(); ++index) {
        if (clusters[index] != nullptr && !used.has_one_of(listed[index])) {
            ++unchanged[clusters[index]];
        }
    }
    const auto has_changed = [&](const PackedCluster& cluster) {
        return unchanged[&cluster] != cluster.containers.size();
    };
    std::vector<DiscoveredMember> kept;
    for (std::size_t index = 0; index < listed.size(); ++index) {
        if (clusters[index] == nullptr || has_changed(*clusters[index])) {
            kept.push_back(std::move(listed[index]));
        }
    }
    listed = std::move(kept);
    codec::unpack(known, has_changed);
}

}  // namespace roster
}  // namespace patroni
