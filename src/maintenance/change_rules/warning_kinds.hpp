// The warnings of a plan itself are only texts in the public OperationPlan. These are their kinds.
#pragma once

#include <patroni/maintenance_tasks.hpp>

#include <map>
#include <string>

namespace patroni::change_rules {

/// Fingerprints have these values, so add a new one at the end.
enum class WarningKind {
    running_cluster,
    silent_namesake,
    replaced_switchover,
    asynchronous_candidate,
    unreceived_commits,
    ignored_failover,
    skipped_member,
    raised_limits,
    kept_limits,
    overridden_setting,
    dropped_restart,
    deleted_data,
    no_other_copy,
    undone_by_operator,
    other_source,
    standby_names,
    missing_library,
    pending_leader_change,
    affected_schedules,
    replaced_config,
    written_without_member,
};

/// By the text of the warning.
using WarningKinds = std::map<std::string, WarningKind>;

/// Returns the kinds of the warnings that have no Finding in the plan.
WarningKinds warning_kinds(const OperationPlan& plan);

}  // namespace patroni::change_rules
