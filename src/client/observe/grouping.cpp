#include "observe/grouping.hpp"

#include "observe/member_identity.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace patroni::observe {
namespace {

/// Points into the member or its response.
struct Identity {
    std::string_view scope;
    std::optional<std::string_view> system_identifier;
};

Identity identity_of(const RosterEntry& member, const Observation& observation) {
    Identity identity;
    if (observation.answer) {
        identity.scope = observation.answer->scope;
        identity.system_identifier = observation.answer->system_identifier;
    }
    if (member.scope) {
        identity.scope = *member.scope;
    }
    if (member.is_found_by_address() && !member.memory.system_identifier.empty()) {
        identity.system_identifier = member.memory.system_identifier;
    }
    return identity;
}

/// The key `initialize` is empty while the first member runs initdb.
std::optional<std::string_view> initialized_as(const Census& discovery, const std::string& scope) {
    const auto found = discovery.clusters.find(scope);
    if (found == discovery.clusters.end() || !found->second.initialize ||
        found->second.initialize->empty()) {
        return std::nullopt;
    }
    return found->second.initialize;
}

using Indices = std::vector<std::size_t>;
using IndicesByText = std::map<std::string_view, Indices>;

void add_member(Indices& members, std::size_t index) {
    constexpr std::size_t k_usual_cluster_size = 3;
    members.reserve(k_usual_cluster_size);
    members.push_back(index);
}

/// True if all members that report an identifier report the same one, and either the lock holder is
/// among them or no member is without one. Then that identifier is right, not the one in the DCS.
bool is_key_wrong(const Census& discovery, const std::string& scope,
                  const IndicesByText& by_identifier, bool is_complete) {
    if (by_identifier.size() != 1) {
        return false;
    }
    const auto& holder = discovery.clusters.at(scope).leader;
    return is_complete ||
           std::ranges::any_of(by_identifier.begin()->second, [&](std::size_t index) {
               return holder && discovery.members[index].name == holder;
           });
}

/// True for a container with the member name of one of the others. It may be creating a second
/// cluster of this scope.
bool has_namesake(const Census& discovery, std::size_t index, const Indices& others) {
    const std::string& name = discovery.members[index].memory.patroni_name;
    return discovery.members[index].is_container() && !name.empty() &&
           std::ranges::any_of(others, [&](std::size_t other) {
               return discovery.members[other].memory.patroni_name == name;
           });
}

void group_scope(const Census& discovery, const std::string& scope, const Indices& indices,
                 const std::vector<Identity>& identities, std::vector<Group>& groups) {
    IndicesByText by_identifier;
    Indices unidentified;
    for (const std::size_t index : indices) {
        const auto& identifier = identities[index].system_identifier;
        add_member(identifier ? by_identifier[*identifier] : unidentified, index);
    }
    const auto initialized = initialized_as(discovery, scope);
    if (initialized && !is_key_wrong(discovery, scope, by_identifier, unidentified.empty())) {
        by_identifier[*initialized];  // This group exists even without a responsive member.
    }
    // The members come from the keys of the DCS, so the others belong to its cluster.
    if (by_identifier.size() == 1 || (!by_identifier.empty() && initialized)) {
        auto& owner =
            by_identifier.size() == 1 ? by_identifier.begin()->second : by_identifier[*initialized];
        for (const std::size_t index : std::exchange(unidentified, {})) {
            (has_namesake(discovery, index, owner) ? unidentified : owner).push_back(index);
        }
    }
    const auto is_missing = [&](std::size_t index) {
        const RosterEntry& member = discovery.members[index];
        return member.is_container() && member.seen_at && member.memory.silent_since;
    };
    const auto existing = std::ranges::count_if(by_identifier, [&](const auto& cluster) {
        return cluster.second.empty() || !std::ranges::all_of(cluster.second, is_missing);
    });
    for (auto& [identifier, members] : by_identifier) {
        groups.push_back({.scope = scope,
                          .system_identifier = std::string(identifier),
                          .members = std::move(members),
                          .contested = existing > 1});
    }
    if (by_identifier.empty() || !unidentified.empty()) {
        groups.push_back({.scope = scope,
                          .system_identifier = std::nullopt,
                          .members = std::move(unidentified),
                          .ambiguous = !by_identifier.empty()});
    }
}

void group_without_scope(std::vector<Group>& groups, Indices members, bool has_other_clusters) {
    if (members.empty()) {
        return;
    }
    if (groups.size() == 1 && !has_other_clusters) {
        auto& all = groups.front().members;
        all.insert(all.end(), members.begin(), members.end());
        std::sort(all.begin(), all.end());
        return;
    }
    groups.push_back({.scope = "",
                      .system_identifier = std::nullopt,
                      .members = std::move(members),
                      .ambiguous = !groups.empty() || has_other_clusters});
}

}  // namespace

std::vector<Group> group_members(const Census& discovery,
                                 const std::vector<Observation>& observations,
                                 bool has_other_clusters) {
    std::vector<Identity> identities;
    identities.reserve(discovery.members.size());
    IndicesByText by_scope;
    Indices without_scope;
    for (const auto& [scope, cluster] : discovery.clusters) {
        by_scope[scope];  // Also a cluster without member keys.
    }
    for (std::size_t index = 0; index < discovery.members.size(); ++index) {
        identities.push_back(identity_of(discovery.members[index], observations[index]));
        if (discovery.members[index].memory.is_forgotten && !observations[index].answer) {
            continue;
        }
        const auto& scope = identities.back().scope;
        add_member(scope.empty() ? without_scope : by_scope[scope], index);
    }
    std::vector<Group> groups;
    groups.reserve(by_scope.size());
    for (const auto& [scope, indices] : by_scope) {
        group_scope(discovery, std::string(scope), indices, identities, groups);
    }
    group_without_scope(groups, std::move(without_scope), has_other_clusters);
    std::sort(groups.begin(), groups.end(), [](const Group& a, const Group& b) {
        return std::tie(a.scope, a.system_identifier) < std::tie(b.scope, b.system_identifier);
    });
    return groups;
}

}  // namespace patroni::observe
