#include "roster/container_names.hpp"

#include "codec/member_names.hpp"
#include "codec/public_members.hpp"

#include <set>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace patroni::roster {
namespace {

/// What is added to a name, in the order in which it is tried. Registrator's own host name can be
/// the same on all hosts.
enum class Suffix { none, docker_host, api_host, api, key };

std::string name_with(const RosterEntry& member, Suffix suffix) {
    const std::string marked = member.alias + codec::k_host_mark;
    if (suffix == Suffix::none) {
        return member.alias;
    }
    if (suffix == Suffix::key) {
        return marked + member.memory.key;
    }
    if (suffix == Suffix::docker_host && member.registrator) {
        return marked + member.registrator->host;
    }
    if (!member.api) {
        return marked + "gone";
    }
    return marked + (suffix == Suffix::api ? member.api->address.text() : member.api->address.host);
}

void give_unique_names(std::vector<RosterEntry*> unnamed, const std::set<std::string>& taken) {
    std::unordered_map<std::string, int> uses;
    for (const Suffix suffix :
         {Suffix::none, Suffix::docker_host, Suffix::api_host, Suffix::api, Suffix::key}) {
        for (RosterEntry* member : unnamed) {
            member->name = name_with(*member, suffix);
            ++uses[*member->name];
        }
        std::erase_if(unnamed, [&](const RosterEntry* member) {
            return uses[*member->name] == 1 && !taken.contains(*member->name);
        });
    }
}

}  // namespace

void name_containers(std::vector<DiscoveredMember>& members) {
    std::unordered_set<std::string_view> names;
    for (DiscoveredMember& member : members) {
        member.name = member.alias;
        names.insert(member.alias);
    }
    if (names.size() == members.size()) {
        return;
    }
    Members entries = to_entries(members);
    std::vector<RosterEntry*> all;
    all.reserve(entries.size());
    for (RosterEntry& entry : entries) {
        all.push_back(&entry);
    }
    give_unique_names(std::move(all), {});
    for (std::size_t index = 0; index < members.size(); ++index) {
        members[index].name = std::move(entries[index].name);
    }
}

void ContainerNames::assign(Members& members, const std::vector<topology::Group>& clusters) {
    const auto earlier = std::exchange(given_, {});
    for (const topology::Group& cluster : clusters) {
        std::vector<RosterEntry*> unnamed;
        std::set<std::string> taken;
        for (const std::size_t index : cluster.members) {
            RosterEntry& member = members[index];
            const auto given = earlier.find(member.memory.key);
            if (given != earlier.end() && is_name_of(member, given->second) &&
                taken.insert(given->second.name).second) {
                member.name = given->second.name;
            } else {
                unnamed.push_back(&member);
            }
        }
        give_unique_names(std::move(unnamed), taken);
    }
    if (lifetime_ == Lifetime::one_round) {
        return;
    }
    for (const RosterEntry& member : members) {
        if (member.scope && !member.memory.is_forgotten) {
            given_[member.memory.key] = {*member.name, member.alias, member.api};
        }
    }
}

/// A container that replaces another one inherits its key, but not its name.
bool ContainerNames::is_name_of(const RosterEntry& member, const Given& given) {
    return member.alias == given.container && (!member.api || member.api == given.api);
}

void use_patroni_names(Members& members, const std::vector<topology::Group>& clusters) {
    for (const topology::Group& cluster : clusters) {
        std::multiset<std::string> names;
        for (const std::size_t index : cluster.members) {
            names.insert(members[index].memory.patroni_name);
        }
        for (const std::size_t index : cluster.members) {
            RosterEntry& member = members[index];
            const std::string& own = member.memory.patroni_name;
            if (!own.empty() && names.count(own) == 1) {
                // The same text in both says that Patroni's name is unknown.
                member.alias = member.name == own ? "" : *member.name;
                member.name = own;
                continue;
            }
            if (names.contains(*member.name)) {
                member.name = name_with(member, Suffix::api);
            }
            member.alias = *member.name;
        }
    }
}

}  // namespace patroni::roster
