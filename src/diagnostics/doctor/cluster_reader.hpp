#pragma once

#include "doctor/doctor.hpp"
#include "doctor/host_route.hpp"
#include "doctor/host_shell.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::doctor {

struct ClusterResult {
    std::vector<DoctorFinding> findings;
    std::vector<DoctorReport::Unexamined> unexamined;
};

/// Reads the PostgreSQL and the host of each member at the same time, and draws the conclusions.
/// `published` has what the DCS knows besides `status`. It is not attempted with another source.
ClusterResult read_cluster(const ClusterStatus& status, const Read<Cluster>& published,
                           const Request& request, Deadline end);

/// Returns the cluster of the member on this host; nullopt if the configuration is not a member's.
std::optional<std::string> own_scope(const Request& request);

/// Returns the members, and the one of this host even if the cluster does not list it.
std::vector<MemberHealth> members_with_own(const ClusterStatus& status, const Request& request);

/// Returns the local route for the member of this host, or else `remote_route`.
std::optional<Result<HostRoute>> route_to(const Request& request, const std::string& scope,
                                          const MemberHealth& member);

}  // namespace patroni::doctor
