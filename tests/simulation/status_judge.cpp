#include "simulation/status_judge.hpp"

namespace patroni::many_clients {

void StatusJudge::on_servers_changed() {
    const ClusterState& cluster = servers_.cluster();
    for (std::size_t client = 0; client < leaders_.size(); ++client) {
        for (const MemberState& member : cluster.members) {
            const bool is_reachable =
                !member.hangs &&
                servers_.api_packets(member, static_cast<int>(client)) == MemberHost::Packets::pass;
            leaders_[client][member.name].update(
                accepts_writes(member) && cluster.lock == member.name && is_reachable,
                world_.now());
        }
    }
}

void StatusJudge::on_report(int client, const StatusReport& report) {
    for (const ClusterStatus& cluster : report.clusters) {
        if (cluster.verdict != patroni::Verdict::no_leader) {
            continue;
        }
        for (const auto& [name, leader] : leaders_[static_cast<std::size_t>(client) % 2]) {
            if (leader.is_true_since(world_.now() - report.elapsed)) {
                violations_.report(16, "client " + std::to_string(client),
                                   "misses the primary " + name + ": " + to_line(cluster));
            }
        }
    }
}

}  // namespace patroni::many_clients
