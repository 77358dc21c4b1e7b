#pragma once

#include "config/environment.hpp"

#include <patroni/doctor_report.hpp>
#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::doctor {

/// Returns the risks of promoting `candidate`, or the best one if it is empty. It opens one
/// connection to the leader and one to the candidate. Without a user for libpq, it sends nothing.
std::vector<DoctorFinding> leader_change_risks(const ClusterStatus& status,
                                               const std::string& candidate, const Value& dynamic,
                                               const config::Environment& environment);

}  // namespace patroni::doctor
