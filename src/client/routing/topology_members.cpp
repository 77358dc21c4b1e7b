#include "routing/topology_members.hpp"

#include "base/host.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"

#include <algorithm>

namespace patroni::routing {
namespace {

TopologyMember to_member(const PublishedMember& published) {
    TopologyMember member;
    member.name = published.name;
    member.patroni_name = published.name;
    member.role = published.role;
    member.state = published.state;
    member.postgres = published.postgres;
    member.api = published.api;
    member.timeline = published.timeline;
    member.lag = std::max(published.lag, published.replay_lag);
    member.tags = published.tags;
    member.pooler = published.pooler;
    return member;
}

TopologyMember to_member(const MemberHealth& health) {
    TopologyMember member;
    member.name = health.name;
    member.patroni_name = health.patroni_name;
    member.alias = health.discovered.alias;
    member.role = health.role;
    member.state = health.replication_state.value_or(health.state);
    member.postgres = health.postgres;
    member.api = health.discovered.api;
    member.timeline = health.timeline;
    member.lag = std::max(health.lag_bytes, health.replay_lag_bytes);
    member.tags = health.tags;
    member.round_trip = health.round_trip;
    return member;
}

}  // namespace

std::vector<TopologyMember> make_members(const std::vector<PublishedMember>& published) {
    std::vector<TopologyMember> members;
    members.reserve(published.size());
    for (const PublishedMember& one : published) {
        members.push_back(to_member(one));
    }
    return members;
}

TopologyMember make_member(const MemberHealth& row, const TopologyMember* before) {
    TopologyMember member = to_member(row);
    if (before == nullptr) {
        return member;
    }
    member.pooler = before->pooler;
    // In failsafe mode, a primary outlives its member key.
    if (!member.postgres && !observe::is_container(row)) {
        member.postgres = before->postgres;
    }
    if (row.role_source == FactSource::none) {
        member.role = before->role;
        member.state = before->state;
        member.timeline = before->timeline;
        member.tags = before->tags;
    }
    return member;
}

std::string owner_of_leader_address(const std::vector<TopologyMember>& members,
                                    const std::optional<std::string>& leader_name) {
    const auto is_on_own_host = [](const TopologyMember& member) {
        return host_key(member.api->address.host) == host_key(member.postgres->host);
    };
    const auto leader = std::ranges::find(members, leader_name.value_or(""), &TopologyMember::name);
    if (leader == members.end() || !leader->api || !leader->postgres || is_on_own_host(*leader)) {
        return {};
    }
    const auto owner = std::ranges::find_if(members, [&](const TopologyMember& member) {
        return member.api && member.postgres && member.role != Role::gone &&
               member.postgres->port == leader->postgres->port &&
               host_key(member.postgres->host) == host_key(leader->postgres->host) &&
               is_on_own_host(member);
    });
    return owner != members.end() ? owner->name : "";
}

}  // namespace patroni::routing
