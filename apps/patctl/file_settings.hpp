// Finds configuration files with which a running PostgreSQL would not start again.
#pragma once

#include "config/environment.hpp"
#include "patctl/cluster_access.hpp"
#include "patctl/terminal.hpp"
#include "postgres/server_settings.hpp"

#include <patroni/operation_plan.hpp>
#include <patroni/result.hpp>
#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patctl {

/// Returns the reasons why this server would not start, escaped.
std::vector<std::string> start_faults(const patroni::postgres::ServerFiles& files);

/// Queries all running members after a change of the configuration. Returns which of them would not
/// start, and why; empty: none. Without PGUSER it sends nothing.
std::string check_files_after(ClusterAccess& access, const std::string& cluster,
                              Terminal& terminal);

/// Queries members before their PostgreSQL is restarted. Returns warnings, or `refused` if a member
/// would not start. With `anyway`, that is a warning too.
patroni::Result<std::vector<std::string>> check_files_of(
    const std::vector<std::string>& members, const patroni::ClusterStatus& now,
    const patroni::config::Environment& environment, bool anyway);

/// The same for the members that a plan restarts, as a switchover does with the old leader. A
/// failover is never refused.
patroni::Result<std::vector<std::string>> check_files_before(
    const patroni::OperationPlan& plan, const patroni::ClusterStatus& now,
    const patroni::config::Environment& environment, bool anyway);

}  // namespace patctl
