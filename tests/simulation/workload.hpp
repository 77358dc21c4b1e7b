#pragma once

#include "simulation/dice.hpp"
#include "simulation/scenario.hpp"
#include "simulator/patroni/cluster_state.hpp"

#include <map>
#include <string>

namespace patroni::many_clients {

/// The WAL that the primary writes, and how closely the replicas follow it.
class Workload {
public:
    enum class Replay { normal, slow, blocked };

    explicit Workload(const Scenario& scenario);

    /// Call it once in each `interval`.
    void write(simulation::ClusterState& cluster, WallTime now);
    std::chrono::milliseconds interval() const;
    void set_replay(simulation::MemberState& member, Replay replay);
    Replay replay_of(const simulation::MemberState& member) const;
    /// The WAL that the member holds back because of its apply delay.
    std::uint64_t delayed_bytes(const simulation::MemberState& member) const;

private:
    std::uint64_t up_to(std::uint64_t bytes);

    Wal wal_;
    Dice dice_;
    std::string delayed_member_;
    Duration apply_delay_{0};
    std::map<std::string, Replay> replays_;
};

}  // namespace patroni::many_clients
