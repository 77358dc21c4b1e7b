// A switchover or restart that is in the DCS before it begins, so that clients can prepare for it.
#pragma once

#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <chrono>
#include <string_view>

namespace patroni::maintenance {

constexpr std::string_view k_not_announced_when_paused =
    "Patroni announces nothing while the cluster is paused: resume it, or make the change without "
    "an announcement, which clients notice";

/// True for a switchover or restart without a time of its own.
bool can_be_announced(const Action& action);

/// Adds the announcement to the summary of the plan, or refuses the plan.
void plan_announcement(OperationPlan& plan, std::chrono::seconds notice);

/// Sets the time of the change, counted from now.
void announce(OperationPlan& plan, StepLoop& loop);

/// After the request, waits until the change has happened or is no longer scheduled.
void await_announced(ChangeReport& report, Session& session);

/// After a stop, withdraws the change if it is still announced, and reports what is known of it.
/// That takes 5 s at most.
void withdraw_announced(ChangeReport& report, const Session& session);

}  // namespace patroni::maintenance
