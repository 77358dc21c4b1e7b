#include "console/watch/lost_hosts.hpp"

#include "observe/published_addresses.hpp"

#include <boost/asio/ip/address.hpp>

#include <algorithm>
#include <map>
#include <set>

namespace console {
namespace {

constexpr std::chrono::seconds k_max_loss_span{60};
constexpr std::size_t k_min_clusters = 3;

}  // namespace

std::vector<HostedMember> hosted_members(const WatchedStore& store) {
    std::vector<HostedMember> members;
    for (const auto& [name, cluster] : store.clusters()) {
        for (const auto& member : cluster->status().members) {
            if (const auto api = patroni::observe::published_api(member)) {
                members.push_back({api->address.host, cluster->name(), cluster->has_critical(),
                                   cluster->lost_since(member.name)});
            }
        }
    }
    return members;
}

std::vector<LostHost> find_lost_hosts(const std::vector<HostedMember>& members,
                                      bool (*is_host)(const std::string& address)) {
    std::map<std::string, std::vector<const HostedMember*>> hosts;
    for (const HostedMember& member : members) {
        hosts[member.host].push_back(&member);
    }
    std::vector<LostHost> lost;
    for (const auto& [name, hosted] : hosts) {
        const auto last = std::ranges::max(hosted, {}, &HostedMember::lost_since)->lost_since;
        const bool is_alive = std::ranges::any_of(
            hosted, [](const HostedMember* member) { return !member->lost_since; });
        if (is_alive || !is_host(name)) {
            continue;
        }
        LostHost host{name, *last};
        std::set<std::string> clusters;
        for (const HostedMember* member : hosted) {
            if (*last - *member->lost_since <= k_max_loss_span) {
                clusters.insert(member->cluster);
                host.since = std::min(host.since, *member->lost_since);
                host.is_critical = host.is_critical || member->is_critical;
            }
        }
        host.clusters = clusters.size();
        if (host.clusters >= k_min_clusters) {
            lost.push_back(std::move(host));
        }
    }
    return lost;
}

bool is_one_host(const std::string& address) {
    boost::system::error_code error;
    const auto ip = boost::asio::ip::make_address(address, error);
    return error ? address != "localhost" : !ip.is_loopback();
}

}  // namespace console
