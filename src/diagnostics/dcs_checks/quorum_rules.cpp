#include "dcs_checks/quorum_rules.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <algorithm>

namespace patroni {
namespace {

constexpr std::size_t k_max_nodes = 32;
constexpr std::size_t k_max_urls = 8;

std::vector<Origin> node_urls(const Value& member, std::string_view field) {
    std::vector<Origin> urls;
    for (const Value& url : codec::list_field(member, field)) {
        auto origin = parse_origin(url.if_string() != nullptr ? *url.if_string() : "", 2379);
        if (origin && urls.size() < k_max_urls) {
            urls.push_back(*std::move(origin));
        }
    }
    return urls;
}

/// A loopback URL means the host of the node, not this one.
EtcdNode node_of(const Value& member, const Origin& endpoint) {
    EtcdNode node{.name = codec::text_field(member, "name"),
                  .client_urls = node_urls(member, "clientURLs")};
    for (const auto& urls : {node.client_urls, node_urls(member, "peerURLs")}) {
        for (const Origin& url : urls) {
            node.hosts.push_back(url.address.host);
        }
    }
    if (node.name.empty() && !node.hosts.empty()) {
        node.name = node.hosts.front();  // It was added, but has never started.
    }
    const bool has_remote_url = !std::ranges::all_of(node.hosts, is_local_host);
    if (has_remote_url || !is_local_host(endpoint.address.host)) {
        std::erase_if(node.hosts, is_local_host);
        std::erase_if(node.client_urls,
                      [](const Origin& url) { return is_local_host(url.address.host); });
    }
    if (node.hosts.empty()) {
        node.hosts.push_back(endpoint.address.host);
    }
    return node;
}

/// "db2" of "db2.example.org". Empty for an IP address.
std::string short_host_name(const std::string& host) {
    return address_bytes(host).empty() ? to_lower(host.substr(0, host.find('.'))) : "";
}

/// Nodes are often named after their hosts, even if etcd has a network of its own.
bool is_node_on(const EtcdNode& node, const std::string& host, const HostAddresses& addresses) {
    return (!node.name.empty() && to_lower(node.name) == short_host_name(host)) ||
           std::ranges::any_of(node.hosts, [&](const std::string& own) {
               return is_same_host(own, host, addresses);
           });
}

/// The nodes by their state while the host is down, with escaped names.
struct NodeTally {
    std::vector<std::string> on_host;
    std::vector<std::string> healthy;
    std::vector<std::string> unhealthy;
    std::vector<std::string> unchecked;
    std::vector<std::string> unresolved;  ///< Names of hosts.

    std::string text(std::size_t nodes) const {
        std::string text = "It needs " + std::to_string(nodes / 2 + 1) + " of " +
                           std::to_string(nodes) + (nodes == 1 ? " node" : " nodes");
        const auto add = [&](const char* label, const std::vector<std::string>& names) {
            text += names.empty() ? "" : std::string(". ") + label + ": " + joined(names);
        };
        add("On the drained host", on_host);
        add("Unhealthy or not responding", unhealthy);
        add("Not checked", unchecked);
        add("Healthy", healthy);
        add("Names that do not resolve", unresolved);
        return text;
    }
};

NodeTally tally_nodes(const std::vector<EtcdNode>& nodes,
                      const std::vector<std::string>& host_names, const HostAddresses& addresses) {
    NodeTally tally;
    const auto check_names = [&](const std::vector<std::string>& hosts) {
        if (!hosts.empty() && std::ranges::none_of(hosts, [&](const auto& host) {
                return addresses.contains(host);
            })) {
            tally.unresolved.push_back(shown_word(hosts.front()));
        }
    };
    check_names(host_names);
    for (const EtcdNode& node : nodes) {
        const std::string name = shown_word(node.name);
        if (std::ranges::any_of(
                host_names, [&](const auto& host) { return is_node_on(node, host, addresses); })) {
            tally.on_host.push_back(name);
            continue;
        }
        check_names(node.hosts);
        if (!node.is_healthy) {
            tally.unchecked.push_back(name);
        } else {
            (*node.is_healthy ? tally.healthy : tally.unhealthy).push_back(name);
        }
    }
    return tally;
}

}  // namespace

std::vector<EtcdNode> voting_nodes(std::string_view member_list, const Origin& endpoint) {
    const auto document = codec::parse_json(member_list);
    if (!document || codec::list_field(*document, "members").size() > k_max_nodes) {
        return {};
    }
    std::vector<EtcdNode> nodes;
    for (const Value& member : codec::list_field(*document, "members")) {
        const Value* is_learner = member.find("isLearner");
        if (is_learner == nullptr || *is_learner != Value(true)) {
            nodes.push_back(node_of(member, endpoint));
        }
    }
    return nodes;
}

bool is_same_host(const std::string& one, const std::string& other,
                  const HostAddresses& addresses) {
    if (equals_ignoring_case(one, other)) {
        return true;
    }
    const auto first = addresses.find(one);
    const auto second = addresses.find(other);
    if (first == addresses.end() || second == addresses.end()) {
        return !short_host_name(one).empty() && short_host_name(one) == short_host_name(other);
    }
    return std::ranges::any_of(first->second, [&](const std::string& address) {
        return std::ranges::count(second->second, address_bytes(address), address_bytes) > 0;
    });
}

QuorumForecast quorum_without_host(const std::vector<EtcdNode>& nodes,
                                   const std::vector<std::string>& host_names,
                                   const HostAddresses& addresses) {
    using State = QuorumForecast::State;
    const NodeTally tally = tally_nodes(nodes, host_names, addresses);
    const std::string details = tally.text(nodes.size());
    const std::size_t majority = nodes.size() / 2 + 1;
    if (tally.on_host.empty()) {
        // A host can have more addresses than its members publish.
        const bool has_spare_node = tally.healthy.size() > majority;
        if (has_spare_node || (tally.unresolved.empty() && tally.unhealthy.empty())) {
            return {State::unaffected};
        }
        return {State::unknown,
                "etcd may lose its quorum if a node runs there under another address. " + details};
    }
    if (tally.healthy.size() >= majority) {
        return {State::kept,
                "a majority of the etcd nodes remains, if they reach each other. " + details};
    }
    if (tally.healthy.size() + tally.unchecked.size() >= majority) {
        return {State::unknown, "the quorum of etcd is unknown. " + details};
    }
    return {State::lost, "etcd has no quorum. " + details};
}

}  // namespace patroni
