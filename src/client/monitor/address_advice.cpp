#include "monitor/address_advice.hpp"

#include "base/host.hpp"
#include "base/redirect.hpp"

#include <algorithm>

namespace patroni::monitor {
namespace {

/// True if a contact with this member says nothing about its published addresses.
bool is_reached_indirectly(const TopologyMember& member, const roster::Members& published) {
    if (redirect_of(member.api) != nullptr || has_only_forwarded_api(member)) {
        return true;
    }
    const auto entry = std::ranges::find(published, member.name, &RosterEntry::name);
    return entry != published.end() && entry->api != member.api;
}

}  // namespace

bool has_only_forwarded_api(const TopologyMember& member) {
    if (!member.api || !member.postgres || has_mapped_postgres(member.api)) {
        return false;
    }
    return is_local_host(member.api->address.host) && !is_local_host(member.postgres->host);
}

std::vector<const TopologyMember*> members_to_compare(const Topology& cluster,
                                                      const observe::Contacts& contacts) {
    const TopologyMember* leader = cluster.lock_holder();
    if (leader == nullptr || leader->round_trip || !contacts.at(leader->api).failing_since) {
        return {};
    }
    std::vector<const TopologyMember*> untried;
    for (const TopologyMember& member : cluster.members) {
        if (!member.round_trip && !member.unreachable) {
            untried.push_back(&member);
        }
    }
    return untried;
}

bool needs_address_advice(const Topology& cluster, const roster::Members& published,
                          const observe::Contacts& contacts) {
    if (std::ranges::none_of(cluster.members, &TopologyMember::unreachable)) {
        return false;
    }
    int unreachable = 0;
    bool is_explained_by_address = false;
    for (const TopologyMember& member : cluster.members) {
        if (member.round_trip && !is_reached_indirectly(member, published)) {
            return false;
        }
        if (member.round_trip) {
            is_explained_by_address = true;
        }
        const observe::Contact& contact = contacts.at(member.api);
        const bool has_failed = member.unreachable || (contact.failing_since && !member.round_trip);
        if (!has_failed || has_mapped_postgres(member.api)) {
            continue;
        }
        ++unreachable;
        const auto& response = contact.seen.answer;
        if (!response && response.error().kind == ErrorKind::resolve) {
            is_explained_by_address = true;
        }
    }
    return unreachable > 1 || (unreachable == 1 && is_explained_by_address);
}

}  // namespace patroni::monitor
