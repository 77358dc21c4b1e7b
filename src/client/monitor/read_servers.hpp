#pragma once

#include <patroni/types/topology.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace patroni {

/// A server to which a pool may have read connections.
struct ServerUse {
    HostPort endpoint;
    std::chrono::steady_clock::time_point used_at{};    ///< The pool opened or checked one.
    std::chrono::steady_clock::time_point failed_at{};  ///< The pool reported an error.
    std::vector<HostPort> poolers = {};                 ///< Those through which it has connected.
};

/// nullptr if no member has this PostgreSQL address, or only one that is gone.
const TopologyMember* listed_member(const Topology& cluster, const HostPort& endpoint);

/// The servers of one read pool, and the poolers in front of them. Both can hang during a
/// statement. No I/O and no clock.
class ReadServers {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// The connections to a server up to this generation.
    struct Affected {
        HostPort endpoint;
        std::uint64_t generation = 0;
    };

    /// `address` is where the connection goes: `endpoint`, or a pooler. Returns true if either is
    /// new. The other functions ignore unknown servers.
    bool on_opened(const HostPort& endpoint, const HostPort& address, std::uint64_t generation,
                   Time now);
    void on_used(const HostPort& endpoint, Time now);
    void on_failed(const HostPort& endpoint, Time now);
    /// `address` is that of a server or a pooler. Returns the connections that depend on it, if it
    /// has just become hung.
    std::vector<Affected> set_hung(const HostPort& address, bool is_hung);

    bool is_hung(const HostPort& address) const { return hung_.contains(address); }
    /// Forgets servers that have left the cluster long ago.
    void forget_former(const Topology& cluster, Time now);
    std::vector<ServerUse> servers() const;

private:
    struct Server {
        /// For its own address and for each pooler: the last generation that depends on it.
        std::map<HostPort, std::uint64_t> last_by_address;
        Time listed_at{};  ///< It was last seen in the cluster.
        Time used_at{};
        Time failed_at{};
    };

    std::map<HostPort, Server> servers_;
    std::set<HostPort> hung_;
};

}  // namespace patroni
