#include "observe/observed_cluster.hpp"

#include "codec/member_names.hpp"

#include <algorithm>

namespace patroni::observe {

const MemberHealth* ObservedCluster::find(std::string_view member) const noexcept {
    const auto found = std::ranges::lower_bound(members, member, {}, &MemberHealth::name);
    if (found != members.end() && found->name == member) {
        return &*found;
    }
    return codec::find_by_any_name(members, member);
}

const MemberHealth* ObservedCluster::leader() const noexcept {
    const auto& name = primary ? primary : standby_leader;
    return name ? find(*name) : nullptr;
}

ClusterRef::ClusterRef(const ObservedCluster& cluster)
    : scope(cluster.scope),
      system_identifier(cluster.system_identifier),
      members(cluster.members),
      lock_holder(cluster.lock_holder),
      leader(cluster.leader()) {}

ClusterRef::ClusterRef(const ClusterStatus& cluster)
    : scope(cluster.scope),
      system_identifier(cluster.system_identifier),
      members(cluster.members),
      lock_holder(cluster.lock_holder),
      leader(cluster.leader()) {}

}  // namespace patroni::observe
