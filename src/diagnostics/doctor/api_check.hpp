#pragma once

#include "doctor/doctor.hpp"

#include <vector>

namespace patroni::doctor {

/// Tests whether the healthy members accept changes with the configured credentials, and without
/// any. A refusal of the credentials is recorded in `members`. Returns the risks.
std::vector<DoctorFinding> check_api(const Request& request, const StatusReport& status,
                                     std::vector<DoctorReport::Member>& members);

}  // namespace patroni::doctor
