#pragma once

#include "config/environment.hpp"
#include "postgres/connection.hpp"

#include <patroni/doctor_report.hpp>
#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::doctor {

/// Returns the risks of promoting `candidate`, or the best one if it is empty. It opens one
/// connection to the leader and one to the candidate. Without a `login` or a user in libpq's
/// variables, it sends nothing.
std::vector<DoctorFinding> leader_change_risks(const ClusterStatus& status,
                                               const std::string& candidate, const Value& dynamic,
                                               const postgres::Parameters& login,
                                               const config::Environment& environment);

}  // namespace patroni::doctor
