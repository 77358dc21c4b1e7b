#include "simulation/workload.hpp"

#include "simulator/patroni/transitions.hpp"

#include <array>

namespace patroni::many_clients {
namespace {

struct Rate {
    std::uint64_t bytes;
    std::chrono::milliseconds interval;
    /// The most that a healthy replica has not received. It can have as much again to replay.
    std::uint64_t trailing_bytes;
};

/// On real servers under load, replicas reached the primary's position within 0.4 s.
Rate rate_of(Wal wal) {
    constexpr std::array<Rate, 5> k_rates{{{0, 15s, 0},
                                           {200, 15s, 0},
                                           {1000, 1s, 0},
                                           {80'000, 200ms, 8000},
                                           {10 * k_mebibyte, 200ms, 10 * k_mebibyte}}};
    return k_rates.at(static_cast<std::size_t>(wal));
}

}  // namespace

Workload::Workload(const Scenario& scenario) : wal_(scenario.wal), dice_(scenario.seed) {
    if (scenario.shape.apply_delay) {
        delayed_member_ = scenario.cluster.members[2].name;
        apply_delay_ = scenario.shape.apply_delay->time;
    }
}

std::uint64_t Workload::delayed_bytes(const simulation::MemberState& member) const {
    if (member.name != delayed_member_) {
        return 0;
    }
    return rate_of(wal_).bytes * static_cast<std::uint64_t>(apply_delay_ / interval());
}

std::chrono::milliseconds Workload::interval() const {
    return rate_of(wal_).interval;
}

void Workload::set_replay(simulation::MemberState& member, Replay replay) {
    replays_[member.name] = replay;
    if (replay == Replay::normal) {
        member.replay_lag = delayed_bytes(member);
    }
}

Workload::Replay Workload::replay_of(const simulation::MemberState& member) const {
    const auto found = replays_.find(member.name);
    return found != replays_.end() ? found->second : Replay::normal;
}

void Workload::write(simulation::ClusterState& cluster, WallTime now) {
    const Rate rate = rate_of(cluster.source() != nullptr ? wal_ : Wal::idle);
    // Between two segments from an archive, no WAL is in transit.
    const std::uint64_t trailing_bytes = cluster.is_source_an_archive ? 0 : rate.trailing_bytes;
    for (simulation::MemberState& member : cluster.members) {
        member.receive_lag = up_to(trailing_bytes);
        switch (replay_of(member)) {
            case Replay::normal:
                member.replay_lag = member.receive_lag + up_to(trailing_bytes);
                if (delayed_bytes(member) > 0) {
                    member.replay_lag = delayed_bytes(member);
                } else if (!member.replay_paused &&
                           (!cluster.follows(member) || member.receives_nothing())) {
                    replay_to(cluster, member, member.location);  // The replay needs no stream.
                }
                break;
            case Replay::slow:
                member.replay_lag += rate.bytes / 2;
                break;
            case Replay::blocked:
                member.replay_lag += rate.bytes;
                break;
        }
    }
    simulation::write(cluster, rate.bytes, now);
}

std::uint64_t Workload::up_to(std::uint64_t bytes) {
    return bytes * static_cast<std::uint64_t>(dice_.below(100)) / 100;
}

}  // namespace patroni::many_clients
