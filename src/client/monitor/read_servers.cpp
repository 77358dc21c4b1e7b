#include "monitor/read_servers.hpp"

#include "routing/selection.hpp"

#include <utility>

namespace patroni {
namespace {

/// A pool does not report when it closes a connection. This long after a member has left, its last
/// statements are assumed to have ended.
constexpr std::chrono::minutes k_last_statement_time{5};

}  // namespace

const TopologyMember* listed_member(const Topology& cluster, const HostPort& endpoint) {
    const TopologyMember* member = topology::member_at(cluster, endpoint);
    return member != nullptr && member->role != Role::gone ? member : nullptr;
}

bool ReadServers::on_opened(const HostPort& endpoint, Time now) {
    const auto [entry, is_new] = servers_.try_emplace(endpoint);
    Server& server = entry->second;
    server.listed_at = server.used_at = now;
    return is_new;
}

void ReadServers::on_used(const HostPort& endpoint, Time now) {
    if (const auto found = servers_.find(endpoint); found != servers_.end()) {
        found->second.used_at = now;
    }
}

void ReadServers::on_failed(const HostPort& endpoint, Time now) {
    if (const auto found = servers_.find(endpoint); found != servers_.end()) {
        found->second.failed_at = now;
    }
}

bool ReadServers::set_hung(const HostPort& endpoint, bool is_hung) {
    const auto found = servers_.find(endpoint);
    return found != servers_.end() && std::exchange(found->second.is_hung, is_hung) != is_hung;
}

bool ReadServers::is_hung(const HostPort& endpoint) const {
    const auto found = servers_.find(endpoint);
    return found != servers_.end() && found->second.is_hung;
}

void ReadServers::forget_former(const Topology& cluster, Time now) {
    for (auto& [endpoint, server] : servers_) {
        if (listed_member(cluster, endpoint) != nullptr) {
            server.listed_at = now;
        }
    }
    std::erase_if(servers_, [now](const auto& entry) {
        return now - entry.second.listed_at > k_last_statement_time;
    });
}

std::vector<ServerUse> ReadServers::servers() const {
    std::vector<ServerUse> all;
    all.reserve(servers_.size());
    for (const auto& [endpoint, server] : servers_) {
        all.push_back({endpoint, server.used_at, server.failed_at});
    }
    return all;
}

}  // namespace patroni
