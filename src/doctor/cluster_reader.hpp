#pragma once

#include "doctor/doctor.hpp"

#include <patroni/status.hpp>

#include <chrono>

namespace patroni::doctor {

/// Examines the PostgreSQL of each member and the files of this host, and adds findings. Each
/// server gets one connection, at the same time, for `limit` at most.
///
/// The login is that of libpq (PGUSER, PGSERVICE), or else that of the superuser in patroni.yml.
void examine_cluster(const ClusterStatus& status, const Value& dynamic, const Request& request,
                     std::chrono::milliseconds limit, DoctorReport& report);

}  // namespace patroni::doctor
