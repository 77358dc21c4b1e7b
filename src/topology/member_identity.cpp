#include "topology/member_identity.hpp"

#include "base/text.hpp"
#include "topology/member_health.hpp"

#include <algorithm>
#include <utility>

namespace patroni::topology {

std::optional<std::string> patroni_name(const DiscoveredMember& member) {
    return member.registrator || member.name == member.alias ? std::nullopt : member.name;
}

void add_published(std::map<Origin, DiscoveredMember>& published, const Discovery& discovery,
                   const std::vector<DiscoveredMember>& records) {
    std::multimap<HostPort, const DiscoveredMember*> by_address;
    for (const DiscoveredMember& record : records) {
        if (record.api) {
            by_address.emplace(record.api->address, &record);
        }
        if (record.postgres && (!record.api || record.api->address != record.postgres)) {
            by_address.emplace(*record.postgres, &record);
        }
    }
    std::map<Origin, DiscoveredMember> updated;
    for (const DiscoveredMember& member : discovery.members) {
        if (!member.api) {
            continue;
        }
        const bool has_api = by_address.contains(member.api->address) || !member.postgres;
        const HostPort& address = has_api ? member.api->address : *member.postgres;
        if (by_address.count(address) == 1) {
            updated.emplace(*member.api, *by_address.find(address)->second);
        } else if (auto earlier = published.extract(*member.api)) {
            updated.insert(std::move(earlier));
        }
    }
    published = std::move(updated);
}

Discovery with_identities(Discovery discovery, const std::vector<Observation>& observations,
                          const std::map<Origin, DiscoveredMember>& published,
                          bool replaces_containers) {
    for (std::size_t index = 0; index < discovery.members.size(); ++index) {
        DiscoveredMember& member = discovery.members[index];
        const auto& response = observations[index].answer;
        const auto record = member.api ? published.find(*member.api) : published.end();
        std::optional<std::string> name = response ? response->name : std::nullopt;
        if (record != published.end() && (!name || name == record->second.name)) {
            name = record->second.name;
            member.postgres = member.postgres ? member.postgres : record->second.postgres;
        }
        if (name && (!member.name || (replaces_containers && !patroni_name(member)))) {
            member.name = name;
            member.registrator.reset();
            if (name == member.alias) {
                member.alias.clear();
            }
        }
    }
    return discovery;
}

void complete_patroni_name(MemberHealth& member,
                           const std::map<Origin, DiscoveredMember>& published) {
    if (!member.patroni_name.empty()) {
        return;
    }
    const auto& api = member.discovered.api;
    const auto record = api ? published.find(*api) : published.end();
    member.patroni_name =
        patroni_name(record != published.end() ? record->second : member.discovered).value_or("");
}

std::vector<const MemberHealth*> one_row_for_each_name(const ClusterStatus& status) {
    const auto rank = [](const MemberHealth& row) {
        return std::pair(row.observed_at.has_value(), row.discovered.name.has_value());
    };
    std::vector<const MemberHealth*> rows;
    for (const MemberHealth& row : status.members) {
        if (is_missing_container(row)) {  // Another server can get its address.
            continue;
        }
        if (rows.empty() || rows.back()->name != row.name) {
            rows.push_back(&row);
        } else if (rank(row) > rank(*rows.back())) {
            rows.back() = &row;
        }
    }
    return rows;
}

const std::string& name_in_patroni(const MemberHealth& member) {
    return member.patroni_name.empty() ? member.name : member.patroni_name;
}

const MemberHealth* find_by_name_in_patroni(const ClusterStatus& cluster, std::string_view name) {
    const auto found = std::ranges::find(cluster.members, name, name_in_patroni);
    return found != cluster.members.end() ? &*found : nullptr;
}

bool has_name_of(const ReplicationConnection& standby, const MemberHealth& member) {
    return equals_ignoring_case(standby.application_name, name_in_patroni(member));
}

}  // namespace patroni::topology
