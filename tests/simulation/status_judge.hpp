#pragma once

#include "simulation/replica_truth.hpp"
#include "simulation/violations.hpp"

#include <patroni/status.hpp>

#include <array>
#include <map>
#include <string>

namespace patroni::many_clients {

/// Checks invariant 16 of README.md against the true state of the servers.
class StatusJudge {
public:
    StatusJudge(const testing::VirtualWorld& world, const Servers& servers, Violations& violations)
        : world_(world), servers_(servers), violations_(violations) {
        on_servers_changed();
    }

    void on_servers_changed();
    void on_report(int client, const StatusReport& report);

private:
    /// By member: it is a primary with the lock, and the client can reach its Patroni.
    using Leaders = std::map<std::string, Condition>;

    const testing::VirtualWorld& world_;
    const Servers& servers_;
    Violations& violations_;
    std::array<Leaders, 2> leaders_;  ///< For the even and the odd clients.
};

}  // namespace patroni::many_clients
