// The status with which `doctor` begins.
#pragma once

#include "doctor/doctor.hpp"

#include <patroni/client.hpp>

#include <chrono>

namespace patroni::doctor {

/// False behind the API server of Kubernetes, which removes credentials, and has its own.
bool is_direct(const StatusReport& status);

/// The groups of a Citus cluster count as one.
bool has_several_clusters(const StatusReport& status);

bool has_replica_in_doubt(const ClusterStatus& cluster);

/// A slow source leaves too little time for the samples of a replica. A second round then continues
/// them. Throws Failure.
StatusReport read_status(Client& client, std::chrono::milliseconds timeout);

/// Adds the login and the test write of `status`, at the address that clients use. A user in
/// libpq's variables implies the login wherever `doctor` logs in as that user anyway.
StatusReport with_sql_check(StatusReport status, const Request& request);

}  // namespace patroni::doctor
