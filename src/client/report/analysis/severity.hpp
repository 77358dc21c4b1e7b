#pragma once

#include <patroni/status.hpp>

#include <string_view>

namespace patroni::report {

/// Sets the severity and the alert delay (`hold`). A hidden primary (`has_hidden_primary`) makes
/// some problems less severe.
void set_severity(ClusterProblem& problem, const ClusterStatus& cluster, bool has_hidden_primary);

/// True if the problem is a primary that Patroni cannot query, as with a full disk.
bool is_unresponsive_primary(const ClusterProblem& problem, const ClusterStatus& cluster);

/// Returns one kind for all kinds that mean the same problem, such as `no_leader` for
/// `leader_unseen`. So a problem continues when its kind changes.
std::string_view common_kind(std::string_view kind);

/// Adds a problem to a finished status, with its severity and its effect on the verdict.
void add_late_problem(ClusterStatus& cluster, ClusterProblem problem);
/// The same for a problem that makes this member unhealthy.
void add_late_reason(MemberHealth& member, ClusterStatus& cluster, const char* kind,
                     std::string message);

}  // namespace patroni::report
