#include "doctor/change_risks.hpp"

#include "doctor/findings.hpp"
#include "doctor/server_reader.hpp"

#include <algorithm>
#include <chrono>

namespace patroni::doctor {

std::vector<DoctorFinding> change_risks(const ClusterStatus& status, const AffectedMembers& members,
                                        const Value& dynamic, const postgres::ServerLogin& login) {
    const auto is_restarted = [&](const std::string& name) {
        return std::ranges::count(members.restarted, name) > 0;
    };
    ClusterFacts cluster{.status = status, .dynamic = dynamic};
    // After a promotion, each replica starts a new WAL receiver.
    const bool affects_all = members.promoted != nullptr && status.leader() != nullptr;
    for (const MemberHealth& member : status.members) {
        const bool is_affected = affects_all || is_restarted(member.name);
        if (login.is_possible() && is_affected && member.postgres && !member.error) {
            cluster.servers.push_back(
                read_server(member, login, std::chrono::seconds(1), Depth::risks));
        }
    }
    std::vector<DoctorFinding> risks;
    if (members.promoted != nullptr) {
        risks = promotion_risks(cluster, members.promoted->name);
    }
    for (const ServerFacts& server : cluster.servers) {
        if (dynamic.is_null()) {
            cluster.dynamic = server.dynamic;
        }
        for (Finding& risk : restart_risks(cluster, server)) {
            const bool is_update = risk.kind == "update_pending";
            if (is_update && is_restarted(server.member)) {
                risk.effect = "This restart begins to use them";
                risk.remedy = "Make sure that the other hosts get the same version";
            }
            if (is_update || is_restarted(server.member)) {
                risks.push_back(std::move(risk));
            }
        }
    }
    return risks;
}

}  // namespace patroni::doctor
