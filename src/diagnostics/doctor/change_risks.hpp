#pragma once

#include "postgres/server_login.hpp"

#include <patroni/status.hpp>
#include <patroni/types/doctor_report.hpp>

#include <string>
#include <vector>

namespace patroni::doctor {

/// The members that a change affects.
struct AffectedMembers {
    std::vector<std::string> restarted;
    const MemberHealth* promoted = nullptr;
};

/// Returns the risks of these restarts and of that promotion. It opens one connection to each
/// member that it needs. Without a login, it sends nothing.
std::vector<DoctorFinding> change_risks(const ClusterStatus& status, const AffectedMembers& members,
                                        const Value& dynamic, const postgres::ServerLogin& login);

}  // namespace patroni::doctor
