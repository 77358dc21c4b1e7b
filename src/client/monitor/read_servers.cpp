#include "monitor/read_servers.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "topology/selection.hpp"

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

bool ReadServers::on_opened(const HostPort& endpoint, std::optional<std::uint64_t> max_lag_bytes,
                            Time now) {
    const auto [entry, is_new] = servers_.try_emplace(endpoint);
    Server& server = entry->second;
    const bool is_stricter =
        max_lag_bytes && (!server.max_lag_bytes || *max_lag_bytes < *server.max_lag_bytes);
    if (server.state != State::current || is_stricter) {
        server.max_lag_bytes = max_lag_bytes;
    }
    server.state = State::current;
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
    if (found == servers_.end() || (found->second.state == State::hung) == is_hung) {
        return false;
    }
    found->second.state = is_hung ? State::hung : State::stale;
    return true;
}

bool ReadServers::is_hung(const HostPort& endpoint) const {
    const auto found = servers_.find(endpoint);
    return found != servers_.end() && found->second.state == State::hung;
}

std::string ReadServers::why_stale(const HostPort& endpoint, const Topology& cluster) const {
    const auto found = servers_.find(endpoint);
    if (found == servers_.end() || found->second.state != State::current) {
        return {};
    }
    const TopologyMember* member = listed_member(cluster, endpoint);
    if (member == nullptr) {
        return "the member has left the cluster";
    }
    const auto& limit = found->second.max_lag_bytes;
    if (topology::is_standby(member->role) && limit && member->lag && *member->lag > *limit) {
        return shown_word(member->name) + " is " + byte_size_text(*member->lag) + " behind";
    }
    return {};
}

std::map<HostPort, std::string> ReadServers::take_stale(const Topology& cluster, Time now) {
    std::map<HostPort, std::string> stale;
    for (auto& [endpoint, server] : servers_) {
        if (listed_member(cluster, endpoint) != nullptr) {
            server.listed_at = now;
        }
        if (std::string reason = why_stale(endpoint, cluster); !reason.empty()) {
            server.state = State::stale;
            stale.emplace(endpoint, std::move(reason));
        }
    }
    std::erase_if(servers_, [now](const auto& entry) {
        return now - entry.second.listed_at > k_last_statement_time;
    });
    return stale;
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
