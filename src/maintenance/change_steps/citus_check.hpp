// Only the Patroni of the Citus coordinator can tell Citus the new primary of a worker.
#pragma once

#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <vector>

namespace patroni::change_steps {

/// Before the leader change of a worker. A failover is never refused. Other plans have no finding.
std::vector<Finding> check_coordinator(Session& session, const OperationPlan& plan);

/// After such a change, if there is a login: waits until `pg_dist_node` has the new primary, and
/// otherwise sets the problem of the report.
void check_worker_address(Session& session, ChangeReport& report);

}  // namespace patroni::change_steps
