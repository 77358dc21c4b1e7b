#pragma once

#include "change_rules/catch_up.hpp"
#include "change_rules/circumstances.hpp"
#include "change_rules/operation_result.hpp"
#include "change_steps/effect_check.hpp"
#include "change_steps/loss_check.hpp"
#include "change_steps/plan_watch.hpp"
#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::change_steps {

/// Makes the changes of a task. A single change has these steps; a refusal ends it early:
///
///     report.plan = changer.plan(cluster, action).value();
///     changer.check(report).value();
///     changer.execute_checked(report, report.plan.findings).value();
///     changer.conclude(cluster, report);
class Changer {
public:
    explicit Changer(Session& session) : session_(session) {}

    Session& session() { return session_; }

    /// Returns the plan without its checks.
    Result<OperationPlan> plan(const std::string& cluster, Action action);
    Result<OperationPlan> plan(const std::string& scope, std::optional<int> group, Action action);
    /// Returns the plan for one of the members that `all` restarts: a random one, or the one that
    /// was approved.
    Result<OperationPlan> plan_any_restart(OperationPlan all);
    /// Runs all checks of `report.plan`, and sets the fingerprint.
    Result<void> check(ChangeReport& report);
    /// Starts the time limit again. From now on, only the tasks that were checked so far are
    /// approved.
    void on_confirmed();
    /// Carries out `report.plan` and waits for the result, which is in `report`. Returns the
    /// responses. An Error means that nothing was sent.
    Result<change_rules::OperationResult> execute(ChangeReport& report);
    /// The same after it has observed what works, so that `conclude` can judge the effect.
    /// `accepted` has the findings that the user has seen.
    Result<change_rules::OperationResult> execute_checked(ChangeReport& report,
                                                          std::vector<Finding> accepted);
    /// Completes the report of a single change: its refusal, or what is still wrong after it.
    void conclude(const std::string& cluster, ChangeReport& report);

    /// True if the user has approved this task in the cluster of the plan, or has approved any.
    /// `task` has the facts that tell it from all other tasks in that cluster.
    bool is_approved(const OperationPlan& plan, const Value& task);
    /// Refuses the plan unless it is approved. The later steps in its cluster belong to that task.
    void check_approval(OperationPlan& plan, const Value& task);
    /// Completes `check_approval` after all other checks. Refuses the plan if the user has not seen
    /// one of these circumstances.
    void check_circumstances(OperationPlan& plan, const change_rules::Circumstances& circumstances);
    /// Returns the costs and risks of a later step, or its refusal.
    Result<std::vector<Finding>> preview_step(const std::string& cluster, const ClusterStatus& now,
                                              OperationPlan plan);
    /// One of several changes: plans it, carries it out unless this is a dry run, and reports it.
    /// `accepted` has the findings of the whole task. With an `earlier` plan, the cluster is not
    /// read again. The plan of a restart keeps only the leader and its own member in `seen`.
    ChangeReport run_step(const std::string& cluster, const std::string& member, Action action,
                          const std::vector<Finding>& accepted = {},
                          const OperationPlan* earlier = nullptr);
    /// Reports a step that had no request, or that is refused if `step` has an error.
    ChangeReport report_step(const std::string& cluster, const std::string& member,
                             ChangeReport step);

    /// Returns which of the restarted members still need a restart: a server can start without a
    /// new setting.
    std::optional<Finding> find_pending_restarts(const std::string& cluster,
                                                 const std::vector<std::string>& restarted);

private:
    /// What was approved in one cluster.
    struct TaskStart {
        OperationPlan plan;
        std::string marks;  ///< Of its Circumstances.
    };

    StepLoop& loop() { return session_.loop(); }
    const RunOptions& run_options() { return session_.loop().options(); }
    /// Plans another action for the cluster as `earlier` has seen it.
    Result<OperationPlan> plan_like(const OperationPlan& earlier, Action action);
    Result<OperationPlan> complete(OperationPlan plan);
    std::string make_fingerprint(const OperationPlan& plan, const Value& task);
    std::string fingerprint_for(const OperationPlan& plan) const;
    Result<void> check_step(OperationPlan& plan);
    Result<void> await_candidate(OperationPlan& plan);
    Result<change_rules::OperationResult> execute_step(ChangeReport& report,
                                                       std::vector<Finding> accepted);
    Result<change_rules::OperationResult> send(const OperationPlan& plan);
    void verify(ChangeReport& report, const change_rules::OperationResult& result,
                const PlanWatch* watch);
    void on_cluster(const Cluster* before, const Cluster& now, std::optional<LossCheck>& loss);

    // change_result.cpp
    void report_loss(ChangeReport& report, LossCheck& check);
    bool is_already_done(const std::string& cluster, const OperationPlan& plan);
    void check_result(const std::string& cluster, ChangeReport& report);
    void check_effect(ChangeReport& report);
    void check_former_leader(const std::string& cluster, ChangeReport& report);
    void check_new_files(const std::string& cluster, ChangeReport& report);

    Session& session_;
    /// The cluster in the DCS at the end of a leader change. nullptr if it was not watched.
    std::shared_ptr<const Cluster> last_seen_;
    std::optional<EffectCheck> effect_;          ///< From `execute_checked` to `check_effect`.
    std::optional<ClusterStatus> status_after_;  ///< What `check_result` has read.
    std::vector<std::string> approved_ = run_options().approved_plans;  ///< Empty: any task.
    std::map<std::string, std::string> fingerprints_;                   ///< By cluster.
    std::map<std::string, TaskStart> starts_;                           ///< By cluster.
    std::optional<change_rules::CatchUp> catch_up_;  ///< nullopt if there is no recent one.
    std::optional<bool> loses_wal_;                  ///< See `SiteCheck::loses_wal`.
};

}  // namespace patroni::change_steps
