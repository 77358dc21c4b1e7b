#pragma once

#include <patroni/topology.hpp>
#include <patroni/url.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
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

/// The servers of one read pool. Decides which of them have stale connections. No I/O and no clock.
class ReadServers {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// Returns true for a new server. The other functions ignore unknown servers.
    bool on_opened(const HostPort& endpoint, std::optional<std::uint64_t> max_lag_bytes, Time now);
    void on_used(const HostPort& endpoint, Time now);
    void on_failed(const HostPort& endpoint, Time now);
    /// Returns true if that is a change.
    bool set_hung(const HostPort& endpoint, bool is_hung);

    bool is_hung(const HostPort& endpoint) const;
    /// Empty unless the member has left the cluster or has fallen behind.
    std::string why_stale(const HostPort& endpoint, const Topology& cluster) const;
    /// The servers whose connections have become stale since the last call, with the reason. Also
    /// forgets servers that have left the cluster long ago.
    std::map<HostPort, std::string> take_stale(const Topology& cluster, Time now);
    std::vector<ServerUse> servers() const;

private:
    enum class State : std::uint8_t {
        current,  ///< It may have current connections.
        stale,    ///< Its connections are stale, but may still be in use.
        hung,
    };
    struct Server {
        State state = State::stale;
        std::optional<std::uint64_t> max_lag_bytes;  ///< The lowest of its current connections.
        Time listed_at{};                            ///< It was last seen in the cluster.
        Time used_at{};
        Time failed_at{};
    };

    std::map<HostPort, Server> servers_;
};

}  // namespace patroni
