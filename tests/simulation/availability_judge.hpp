#pragma once

#include "simulation/control.hpp"
#include "simulation/reader.hpp"
#include "simulation/violations.hpp"
#include "simulation/waiting_rules.hpp"
#include "simulation/writer.hpp"

#include <array>
#include <map>
#include <optional>

namespace patroni::many_clients {

/// Checks invariant 15 of README.md: a client is served when its control is.
class AvailabilityJudge {
public:
    AvailabilityJudge(testing::VirtualWorld& world, const Scenario& scenario,
                      const Servers& servers, Timeline timeline, Violations& violations);

    void on_round(const Writer& writer);
    void on_round(const Reader& reader, const Reader::Round& round);

private:
    /// The clients on one side of the firewalls, which have the same network faults.
    struct Side {
        Side(const Scenario& scenario, const Servers& servers, int client)
            : control(servers, client), rules(scenario, servers, client) {}

        Control control;
        WaitingRules rules;
        /// The control is served, and no rule makes a client wait.
        Condition owes_writes;
        std::map<ReadLimit, Condition> owes_reads;
        Condition offers_addresses;
        Condition offers_leader_position;
        std::string noted_text;
    };

    struct Pool {
        Duration started_at;
        bool was_ever_served = false;
        bool was_served = true;  ///< In its last round.
    };

    void every_second(int second);
    void update(Side& side);
    void note(Side& side, const char* name);
    Side& side_of(int client) { return sides_.at(is_behind_firewall(client) ? 0 : 1); }
    Pool& pool_of(std::map<int, Pool>& pools, int client) const;
    Duration due_since() const;

    testing::VirtualWorld& world_;
    const Scenario& scenario_;
    Timeline timeline_;
    Violations& violations_;
    std::array<Side, 2> sides_;
    std::map<int, Pool> write_pools_;
    std::map<int, Pool> read_pools_;
};

}  // namespace patroni::many_clients
