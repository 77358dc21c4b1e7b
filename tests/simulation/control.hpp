#pragma once

#include "simulation/servers.hpp"

#include <map>
#include <string>
#include <vector>

namespace patroni::many_clients {

/// `inter` and `timeout check` of Patroni's example for HAProxy.
constexpr Duration k_check_interval = 3s;
constexpr Duration k_check_timeout = 5s;

/// An application behind HAProxy, with Patroni's documented health checks. It uses no code of the
/// client. A check gets the result that a request would get, but adds no load to the member.
class Control {
public:
    /// It has the network faults of this client.
    Control(const Servers& servers, int client);

    /// Call it once in each `k_check_interval`.
    void check_members();

    /// Returns the server of its writes, or nullptr if they fail.
    const MemberState* write_server() const;
    /// False if any of its reads fails.
    bool is_reading() const;
    /// Returns the members that pass the check for reads, including the leader.
    std::vector<const MemberState*> readable_members() const { return members_up(read_only_); }

private:
    struct Server {
        bool is_up = false;
        int contrary_results = 0;  ///< In a row.
    };
    struct Backend {
        std::string path;
        std::map<std::string, Server> servers = {};
    };

    void check(Backend& backend, const MemberState& member, bool responds) const;
    std::vector<const MemberState*> members_up(const Backend& backend) const;

    const Servers& servers_;
    int client_;
    Backend primary_{"/primary"};
    Backend replica_{"/replica"};
    Backend read_only_{"/read-only"};
};

}  // namespace patroni::many_clients
