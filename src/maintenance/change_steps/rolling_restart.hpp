#pragma once

#include "change_steps/changer.hpp"
#include "change_steps/stalled_replicas.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <string>
#include <utility>

namespace patroni::change_steps {

/// Carries out a RollingRestart. The user can confirm between `plan` and `execute`.
class RollingRestarter {
public:
    RollingRestarter(Changer& changer, RollingRestart task)
        : changer_(changer), session_(changer.session()), task_(std::move(task)) {
        report_.scope = session_.loop().options().scope;
    }

    /// Sets the members and the findings of the report. A refusal is one of them.
    Result<void> plan();
    bool has_work() const { return report_.succeeded() && !report_.members.empty(); }
    /// Does nothing after a refusal. In a dry run, each step is only planned.
    void execute();

    const RollingRestartReport& report() const { return report_; }

private:
    // rolling_plan.cpp. Each step can add a refusal, and throws Failure.
    void read_cluster();
    void check_remembered();
    void check_responses();
    void check_running();
    void check_leader();
    void select_members();
    void check_approval();
    void check_other_replicas();
    void check_progress();
    void order_members();
    void choose_candidate();
    void check_files();
    void find_risks();
    void check_circumstances();
    bool is_selected(const std::string& member) const;
    bool is_lost_replica(const MemberHealth& member) const;
    bool is_needed(const MemberHealth& member) const;
    void add_lost_replica(const MemberHealth& member, const std::string& problem);

    // rolling_restart.cpp. Each step returns false if the task must stop.
    void plan_steps();
    bool restart_next();
    bool restart(const std::string& name);
    bool replace_leader();
    bool run_step(const std::string& member, Action action, const OperationPlan* earlier = nullptr);
    bool await_healthy(const std::string& name);
    bool check_receiving(const std::string& name, const ClusterStatus& now);
    bool check_restarted(const std::string& name);
    std::optional<bool> was_restarted(const std::string& name);
    void describe_stop();

    bool needs_switchover(const std::string& name) const {
        return name == report_.old_leader && !report_.candidate.empty();
    }
    Switchover switchover_to(const std::string& candidate) const {
        return {.candidate = candidate, .leader = report_.old_leader};
    }
    RestartMembers restart_of(const std::string& name) const {
        return {.which = {.names = {name}}, .how = task_.how};
    }

    Changer& changer_;
    Session& session_;
    RollingRestart task_;
    RollingRestartReport report_;
    ClusterStatus before_;
    OperationPlan restart_;    ///< Of all selected members.
    StalledReplicas stalled_;  ///< They seem healthy in `before_`, but receive no WAL.
    change_rules::WarningKinds warning_kinds_;  ///< Of `restart_` and of the switchover.
    bool is_leader_first_ = false;
    std::string restarting_;  ///< Empty: none.
};

bool is_healthy(const ClusterStatus& cluster, const std::string& member);

/// "pg2 is not streaming".
std::string member_problem(const ClusterStatus& cluster, const std::string& member);

}  // namespace patroni::change_steps
