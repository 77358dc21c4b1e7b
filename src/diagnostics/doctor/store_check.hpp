#pragma once

#include "doctor/doctor.hpp"

namespace patroni::doctor {

/// False if the source is the REST API of members.
bool has_store(const Request& request);

/// Returns a report that has only the endpoints of the DCS, their common problem, and its risks.
DoctorReport check_store(const Request& request);

/// Looks for the usual reasons: a wrong cluster name, a wrong namespace, the wrong API of etcd.
void explain_missing_scope(const Request& request, DoctorReport::Scope& scope);

}  // namespace patroni::doctor
