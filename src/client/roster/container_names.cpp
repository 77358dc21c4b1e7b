#include "roster/container_names.hpp"

#include "codec/member_names.hpp"
#include "codec/roster_types.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::roster {
namespace {

/// What is added to a name, in the order in which it is tried. Registrator's own host name can be
/// the same on all hosts.
enum class Suffix { none, docker_host, api_host, api, key };

const std::string& key_of(const RosterEntry& member) {
    return member.memory.key;
}

/// The roster has not given it a key yet.
const std::string& key_of(const DiscoveredMember& member) {
    return member.registrator_id;
}

template <class Member>
void set_name(Member& member, Suffix suffix) {
    member.name = member.alias;
    if (suffix == Suffix::none) {
        return;
    }
    std::string& name = *member.name;
    name += codec::k_host_mark;
    if (suffix == Suffix::key) {
        name += key_of(member);
    } else if (suffix == Suffix::docker_host && member.registrator) {
        name += member.registrator->host;
    } else if (!member.api) {
        name += "gone";
    } else {
        name += suffix == Suffix::api ? member.api->address.text() : member.api->address.host;
    }
}

/// Returns the members whose name is taken, or is that of another one. Sorts `members`.
template <class Member>
std::vector<Member*> with_ambiguous_names(std::vector<Member*>& members,
                                          const std::set<std::string>& taken) {
    const auto name_of = [](const Member* member) -> const std::string& { return *member->name; };
    std::ranges::sort(members, {}, name_of);
    std::vector<Member*> ambiguous;
    for (std::size_t index = 0; index < members.size(); ++index) {
        const std::string& name = name_of(members[index]);
        if (taken.contains(name) || (index > 0 && name == name_of(members[index - 1])) ||
            (index + 1 < members.size() && name == name_of(members[index + 1]))) {
            ambiguous.push_back(members[index]);
        }
    }
    return ambiguous;
}

template <class Member>
void give_unique_names(std::vector<Member*> unnamed, std::set<std::string> taken) {
    for (const Suffix suffix :
         {Suffix::none, Suffix::docker_host, Suffix::api_host, Suffix::api, Suffix::key}) {
        for (Member* member : unnamed) {
            set_name(*member, suffix);
        }
        std::vector<Member*> ambiguous = with_ambiguous_names(unnamed, taken);
        if (ambiguous.empty()) {
            return;
        }
        for (const Member* member : unnamed) {
            taken.insert(*member->name);
        }
        unnamed = std::move(ambiguous);
    }
}

}  // namespace

void name_containers(std::vector<DiscoveredMember>& members) {
    std::vector<DiscoveredMember*> all;
    all.reserve(members.size());
    for (DiscoveredMember& member : members) {
        all.push_back(&member);
    }
    give_unique_names(std::move(all), {});
}

void ContainerNames::assign(Members& members, const std::vector<observe::Group>& clusters) {
    const auto earlier = std::exchange(given_, {});
    for (const observe::Group& cluster : clusters) {
        std::vector<RosterEntry*> unnamed;
        unnamed.reserve(cluster.members.size());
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
        give_unique_names(std::move(unnamed), std::move(taken));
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

void use_patroni_names(Members& members, const std::vector<observe::Group>& clusters) {
    for (const observe::Group& cluster : clusters) {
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
                set_name(member, Suffix::api);
            }
            member.alias = *member.name;
        }
    }
}

}  // namespace patroni::roster
