// Plans are made from a cluster that was read before. Nothing here does I/O.
#pragma once

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::change_rules {

/// Returns the requests and the risks of an action, or a `refusal` with the reason.
OperationPlan make_plan(const Cluster& seen, Action action, AcceptedRisks accept = {});

/// The member that a switchover or failover names as the new leader.
std::optional<std::string> candidate_of(const OperationPlan& plan);
/// True for a switchover that has a time.
bool is_scheduled_switchover(const OperationPlan& plan);

/// Members without `nofailover` or `failover_priority: 0`, except the leader. Sorted by name.
std::vector<const PublishedMember*> candidates(const Cluster& seen);

/// The member that has the leader lock. nullptr: there is none, or it has no member key.
const PublishedMember* find_leader(const Cluster& seen);

/// Members with a REST API address, the leader first.
std::vector<const PublishedMember*> leader_first(const Cluster& seen);

/// For an action as the user has `requested` it. The library's own actions have Patroni's names.
void refuse_ambiguous_names(OperationPlan& plan, Action requested);

/// The user may mean another cluster of the same name, which does not respond. That is a refusal
/// for a change that can lose data or stop writes, unless it is accepted, and otherwise a warning.
void check_silent_namesake(OperationPlan& plan);

/// Makes `new_leader_alias` match `new_leader`.
void set_new_leader_alias(Outcome& outcome, const Cluster& seen);

}  // namespace patroni::change_rules
