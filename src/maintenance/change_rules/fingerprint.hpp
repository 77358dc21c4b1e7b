// What identifies a plan. The facts have no display text, and do not change with WAL positions.
#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/value.hpp>

#include <string>

namespace patroni::change_rules {

/// The fingerprint of a dry run without a step. No plan has it.
inline constexpr const char* k_approves_nothing = "none";

/// The identity of the cluster, its leader, the pause and a scheduled switchover.
Value cluster_facts(const OperationPlan& plan);

/// The kind of the action, its arguments, and the members or settings that it affects.
Value action_facts(const OperationPlan& plan);

/// Throws Failure if OpenSSL cannot compute it.
std::string fingerprint(const Value& facts);

}  // namespace patroni::change_rules
