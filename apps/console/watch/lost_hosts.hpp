#pragma once

#include "console/watch/watched_store.hpp"

#include <patroni/types/timestamp.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace console {

struct HostedMember {
    std::string host;  ///< Of its REST API.
    std::string cluster;
    bool is_critical = false;  ///< The cluster has an open critical problem.
    std::optional<patroni::WallTime> lost_since;
};
std::vector<HostedMember> hosted_members(const WatchedStore& store);

struct LostHost {
    std::string name;
    patroni::WallTime since{};
    std::size_t clusters = 0;  ///< Those with a member there.
    bool is_critical = false;  ///< One of them is critical.
};
/// Hosts that have lost members of at least three clusters within a minute, and have no other
/// member left. `is_host` is false for addresses that several hosts share.
std::vector<LostHost> find_lost_hosts(const std::vector<HostedMember>& members,
                                      bool (*is_host)(const std::string& address));
bool is_one_host(const std::string& address);

}  // namespace console
