#include "console/fleet/search_hints.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <set>

namespace console {
namespace {

constexpr std::size_t k_max_suggested_hosts = 6;

/// Those with the wanted host in their name come first.
std::string suggested_hosts(const std::vector<patroni::HostPort>& addresses,
                            const std::string& wanted) {
    std::set<std::string> distinct;
    for (const patroni::HostPort& address : addresses) {
        distinct.insert(patroni::to_lower(address.host));
    }
    std::vector<std::string> hosts(distinct.begin(), distinct.end());
    std::ranges::stable_partition(hosts, [&](const std::string& host) {
        return host.contains(wanted) || wanted.contains(host);
    });
    if (hosts.size() <= k_max_suggested_hosts) {
        return patroni::joined(hosts);
    }
    const std::size_t others = hosts.size() - k_max_suggested_hosts;
    hosts.resize(k_max_suggested_hosts);
    return patroni::joined(hosts) + ", and " + count_text(others) + " more";
}

std::vector<patroni::HostPort> all_addresses(const FleetMonitor& fleet) {
    std::vector<patroni::HostPort> addresses;
    for (const Row& row : fleet.rows()) {
        for (const patroni::MemberHealth& member : row.cluster->status().members) {
            std::ranges::move(addresses_of(member), std::back_inserter(addresses));
        }
    }
    return addresses;
}

}  // namespace

std::vector<std::string> host_hints(const Search& search, const FleetMonitor& fleet) {
    const auto hosts = search.values_of("host");
    const auto addresses = hosts.empty() ? std::vector<patroni::HostPort>() : all_addresses(fleet);
    std::vector<std::string> hints;
    for (const std::string& host : hosts) {
        const auto is_there = [&](const auto& address) { return is_on_host(address, host); };
        if (!addresses.empty() && std::ranges::none_of(addresses, is_there)) {
            hints.push_back("No member in " +
                            patroni::joined(fleet.stores(), ", ", &WatchedStore::name) +
                            " has the address “" + host + "”. The hosts are " +
                            suggested_hosts(addresses, host) + ".");
        }
    }
    return hints;
}

std::vector<std::string> search_hints(const Search& search, const FleetView& fleet) {
    std::vector<std::string> hints = fleet.host_hints;
    for (const std::string& name : search.values_of("store")) {
        const auto has_name = [&](const StoreLine& store) {
            return patroni::to_lower(store.name) == name;
        };
        if (std::ranges::none_of(fleet.stores, has_name)) {
            hints.push_back("No DCS has the name “" + name + "”. The names are " +
                            patroni::joined(fleet.stores, ", ", &StoreLine::name) + ".");
        }
    }
    if (hints.empty() && search.wants_leaders()) {
        hints.emplace_back("With “leads”, the member or host of the search must be the leader.");
    }
    return hints;
}

}  // namespace console
