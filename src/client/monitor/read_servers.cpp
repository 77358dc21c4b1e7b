#include "monitor/read_servers.hpp"

#include "routing/selection.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

/// A pool does not report when it closes a connection. This long after a member has left, its last
/// statements are assumed to have ended.
constexpr std::chrono::minutes k_last_statement_time{5};

}  // namespace

const TopologyMember* listed_member(const Topology& cluster, const HostPort& endpoint) {
    const TopologyMember* member = routing::member_at(cluster, endpoint);
    return member != nullptr && member->role != Role::gone ? member : nullptr;
}

bool ReadServers::on_opened(const HostPort& endpoint, const HostPort& address,
                            std::uint64_t generation, Time now) {
    Server& server = servers_[endpoint];
    const bool is_new = !server.last_by_address.contains(address);
    server.last_by_address[endpoint] = server.last_by_address[address] = generation;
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

std::vector<ReadServers::Affected> ReadServers::set_hung(const HostPort& address, bool is_hung) {
    if (!is_hung) {
        hung_.erase(address);
        return {};
    }
    if (hung_.contains(address)) {
        return {};
    }
    std::vector<Affected> affected;
    for (const auto& [endpoint, server] : servers_) {
        if (server.last_by_address.contains(address)) {
            affected.push_back({endpoint, server.last_by_address.at(address)});
            hung_.insert(address);
        }
    }
    return affected;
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
    std::erase_if(hung_, [this](const HostPort& address) {
        return std::ranges::none_of(servers_, [&](const auto& entry) {
            return entry.second.last_by_address.contains(address);
        });
    });
}

std::vector<ServerUse> ReadServers::servers() const {
    std::vector<ServerUse> all;
    all.reserve(servers_.size());
    for (const auto& [endpoint, server] : servers_) {
        ServerUse use{endpoint, server.used_at, server.failed_at};
        for (const auto& [address, last] : server.last_by_address) {
            if (address != endpoint) {
                use.poolers.push_back(address);
            }
        }
        all.push_back(std::move(use));
    }
    return all;
}

}  // namespace patroni
