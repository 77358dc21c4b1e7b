#pragma once

#include "observe/wal_position.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patroni::change_rules {

using observe::WalPosition;

/// The result of `change_steps::await_catch_up`.
struct CatchUp {
    /// The position that the primary reported at the beginning; nullopt if it reported none.
    std::optional<WalPosition> primary;
    /// When its PostgreSQL was started, as it reported then.
    std::optional<Timestamp> primary_started;
    std::optional<Outcome> refusal;
    std::vector<std::string> warnings;
};

/// True for a failover that goes on even if its candidate lacks WAL of a running primary.
bool accepts_candidate_behind(const OperationPlan& plan);

/// The member that a leader change replaces: the leader, or else a primary without the leader lock.
/// nullptr if there is none.
const PublishedMember* replaced_primary(const Cluster& seen);

/// The members that Patroni may promote for the leader change of this plan.
std::vector<const PublishedMember*> possible_leaders(const OperationPlan& plan);

/// Returns how long the wait may take for this plan, if `timeout` is available.
std::chrono::milliseconds catch_up_timeout(const OperationPlan& plan,
                                           std::chrono::milliseconds timeout);

/// Adds the warnings to the plan, and the refusal unless it accepts the loss.
void apply_catch_up(const CatchUp& result, OperationPlan& plan);

}  // namespace patroni::change_rules
