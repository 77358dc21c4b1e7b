// Finds configuration files with which a running PostgreSQL would not start again.
#pragma once

#include "postgres/server_login.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <string>
#include <vector>

namespace patroni::change_steps {

using postgres::ServerLogin;

/// Queries members before their PostgreSQL is restarted. Returns warnings, or a refusal if a member
/// would not start. With `anyway`, that is a warning too. Without a login, it returns a note.
std::vector<Finding> check_files_of(const std::vector<std::string>& members,
                                    const ClusterStatus& now, const ServerLogin& login,
                                    bool anyway);

/// The same for the members that a plan restarts, as a switchover does with the old leader. A
/// failover is never refused. A leader change also gets the risks of its promotion, as warnings.
std::vector<Finding> check_files_before(const OperationPlan& plan, const ClusterStatus& now,
                                        const ServerLogin& login, bool anyway);

/// Queries all running members after a change of the configuration, and completes its report.
void check_files_after(const ClusterStatus& now, const ServerLogin& login, ChangeReport& report);

}  // namespace patroni::change_steps
