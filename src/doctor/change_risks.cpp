#include "doctor/change_risks.hpp"

#include "doctor/findings.hpp"
#include "doctor/server_reader.hpp"

#include <chrono>

namespace patroni::doctor {

std::vector<DoctorFinding> leader_change_risks(const ClusterStatus& status,
                                               const std::string& candidate, const Value& dynamic,
                                               const postgres::Parameters& login,
                                               const config::Environment& environment) {
    const MemberHealth* next = candidate.empty() ? status.heir() : status.find(candidate);
    if (next == nullptr || status.leader() == nullptr) {
        return {};
    }
    ClusterFacts cluster{.status = status, .dynamic = dynamic};
    const bool can_log_in = !login.empty() || has_libpq_user(environment);
    for (const MemberHealth* member : {status.leader(), next}) {
        if (can_log_in && member->postgres && !member->error) {
            cluster.servers.push_back(
                read_server(*member, login, environment, std::chrono::seconds(1), Depth::risks));
        }
    }
    return promotion_risks(cluster, next->name);
}

}  // namespace patroni::doctor
