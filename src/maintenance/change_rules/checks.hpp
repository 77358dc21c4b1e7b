// Checks of a plan against the members' own reports. Nothing here does I/O.
#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/status.hpp>
#include <patroni/types/finding.hpp>

#include <vector>

namespace patroni::change_rules {

/// True if there are checks for this plan, so that the status of the cluster is needed.
bool needs_checks(const OperationPlan& plan);

/// Runs the checks for this kind of change, up to the first refusal.
std::vector<Finding> check_change(const OperationPlan& plan, const ClusterStatus& now,
                                  bool is_announced);

/// The check of a removal, even if the cluster has no member key.
std::vector<Finding> check_responding_members(const OperationPlan& plan, const ClusterStatus& now);

/// True if the only reason for a refusal is a candidate that may be about to reconnect.
bool waits_for_stream(const std::vector<Finding>& findings, const ClusterStatus& now);

/// Adds findings to the plan, and their messages to its warnings or its refusal.
void add_findings(OperationPlan& plan, std::vector<Finding> findings);

/// Candidates with a high replay lag, and clocks that delay a scheduled or announced change.
std::vector<Finding> timing_risks(const OperationPlan& plan, const ClusterStatus& now,
                                  bool is_announced);

/// Risks while members of a cluster are down for maintenance.
std::vector<Finding> maintenance_risks(const ClusterStatus& now, bool has_dcs);

}  // namespace patroni::change_rules
