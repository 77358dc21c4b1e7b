// A switchover or restart that is in the DCS before it begins, so that clients can prepare for it.
#pragma once

#include "change_steps/server_starts.hpp"
#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::change_steps {

constexpr std::string_view k_not_announced_when_paused =
    "Patroni announces nothing while the cluster is paused: resume it, or make the change without "
    "an announcement, which clients notice";

/// True for a switchover or restart without a time of its own.
bool can_be_announced(const Action& action);

/// Adds the announcement to the summary of the plan, or refuses the plan.
void plan_announcement(OperationPlan& plan, std::chrono::seconds notice);

/// True if the notice is long enough to check the plan again, and to withdraw the change then.
bool is_checked_twice(const OperationPlan& plan, std::chrono::seconds notice);

/// The steps of one announced change, in their order.
class Announcement {
public:
    /// Sets the time of the change in `report.plan`, counted from now. If the plan
    /// `is_checked_twice`, it must have passed `run_checks`.
    /// Warnings with the `approved_marks` of the task do not withdraw the change.
    Announcement(Session& session, ChangeReport& report, std::string approved_marks);

    /// After the request, waits until the change has happened or is no longer scheduled. It is
    /// withdrawn if its second check fails.
    void await(const ServerStarts& starts);
    /// After a stop, withdraws the change if it is still announced, and reports what is known of
    /// it. That takes 5 s at most.
    void withdraw();

private:
    bool withdraw_if_check_fails();
    std::optional<std::string> check_again(Cluster now);
    /// `members` may have a scheduled restart. The message of the outcome begins with `cause`.
    void withdraw_from(const std::vector<std::string>& members, Reason reason,
                       const std::string& cause);

    Session& session_;
    ChangeReport& report_;
    OperationPlan checked_;  ///< The plan without its time.
    std::string approved_marks_;
};

}  // namespace patroni::change_steps
