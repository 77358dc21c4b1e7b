// Decides whether etcd keeps its quorum without one host. No I/O.
#pragma once

#include <patroni/types/diagnosis.hpp>
#include <patroni/types/url.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni {

/// A voting node of etcd.
struct EtcdNode {
    std::string name;  ///< Untrusted.
    std::vector<Origin> client_urls = {};
    std::vector<std::string> hosts = {};  ///< Of its client and peer URLs.
    /// nullopt if it was not queried, or if TLS or a name hides its health from this host.
    std::optional<bool> is_healthy = {};
};

/// Decodes the member list of the v2 or v3 API, which `endpoint` has sent. Learners do not vote,
/// and are left out; only v3 marks them.
std::vector<EtcdNode> voting_nodes(std::string_view member_list, const Origin& endpoint);

/// The IP addresses of names and addresses. A name that does not resolve has no entry.
using HostAddresses = std::map<std::string, std::vector<std::string>>;

bool is_same_host(const std::string& one, const std::string& other, const HostAddresses& addresses);

QuorumForecast quorum_without_host(const std::vector<EtcdNode>& nodes,
                                   const std::vector<std::string>& host_names,
                                   const HostAddresses& addresses);

}  // namespace patroni
