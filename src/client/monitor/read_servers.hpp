#pragma once

#include <patroni/topology.hpp>
#include <patroni/url.hpp>

#include <chrono>
#include <map>
#include <vector>

namespace patroni {

/// A server to which a pool may have read connections.
struct ServerUse {
    HostPort endpoint;
    std::chrono::steady_clock::time_point used_at{};    ///< The pool opened or checked one.
    std::chrono::steady_clock::time_point failed_at{};  ///< The pool reported an error.
};

/// nullptr if no member has this PostgreSQL address, or only one that is gone.
const TopologyMember* listed_member(const Topology& cluster, const HostPort& endpoint);

/// The servers of one read pool. They can hang during a statement. No I/O and no clock.
class ReadServers {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// Returns true for a new server. The other functions ignore unknown servers.
    bool on_opened(const HostPort& endpoint, Time now);
    void on_used(const HostPort& endpoint, Time now);
    void on_failed(const HostPort& endpoint, Time now);
    /// Returns true if that is a change.
    bool set_hung(const HostPort& endpoint, bool is_hung);

    bool is_hung(const HostPort& endpoint) const;
    /// Forgets servers that have left the cluster long ago.
    void forget_former(const Topology& cluster, Time now);
    std::vector<ServerUse> servers() const;

private:
    struct Server {
        bool is_hung = false;
        Time listed_at{};  ///< It was last seen in the cluster.
        Time used_at{};
        Time failed_at{};
    };

    std::map<HostPort, Server> servers_;
};

}  // namespace patroni
