#include "change_steps/plan_checks.hpp"

#include "base/cluster_name.hpp"
#include "base/deadline_after.hpp"
#include "change_rules/accepted_risks.hpp"
#include "change_rules/checks.hpp"
#include "change_rules/plan.hpp"
#include "change_steps/catch_up_wait.hpp"
#include "change_steps/citus_check.hpp"
#include "change_steps/commit_check.hpp"
#include "change_steps/findings.hpp"
#include "change_steps/hba_check.hpp"
#include "change_steps/server_files.hpp"
#include "change_steps/site_check.hpp"
#include "codec/leader_change.hpp"
#include "codec/store_alarm.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::change_steps {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// Most of a task's time is for the members that carry out the change.
milliseconds status_timeout(const OperationPlan& plan, const RunOptions& options) {
    const bool has_slow_requests =
        codec::changes_leader(plan) || (!plan.one_is_enough && !plan.requests.empty());
    if (!options.timeout || !has_slow_requests) {
        return k_status_timeout;
    }
    return std::clamp(*options.timeout / 4, milliseconds(1), k_status_timeout);
}

/// A leader change has its own check. A removal only deletes, which a full etcd allows.
bool writes_key(const OperationPlan& plan) {
    return std::holds_alternative<ChangeConfig>(plan.action) ||
           std::holds_alternative<SetPause>(plan.action) ||
           std::holds_alternative<DemoteCluster>(plan.action) ||
           std::holds_alternative<PromoteCluster>(plan.action) ||
           std::holds_alternative<CancelScheduledSwitchover>(plan.action);
}

void check_dcs_alarm(Requests& requests, OperationPlan& plan) {
    if (plan.refusal || !writes_key(plan)) {
        return;
    }
    if (const StoreAlarm alarm = requests.read_alarm(); alarm != StoreAlarm::none) {
        change_rules::add_findings(
            plan, {make_refusal(Finding::Kind::dcs_unreachable, "",
                                "the DCS rejects writes: " + alarm_cause(alarm) + ". " +
                                    alarm_remedy(alarm))});
    }
}

/// A container can run without a member key: it has lost its DCS, or uses another one.
void check_containers(Session& session, OperationPlan& plan) {
    if (!std::holds_alternative<RemoveCluster>(plan.action) || plan.accept.failed_checks ||
        plan.refusal || session.seeds().kind != Seeds::Kind::registrator) {
        return;
    }
    const auto now = session.status(plan.scope);
    if (now) {
        change_rules::add_findings(plan, change_rules::check_responding_members(plan, *now));
    } else if (now.error().kind != ErrorKind::not_found) {
        change_rules::add_findings(
            plan, {make_warning(Finding::Kind::not_checked, "",
                                "the containers were not checked: " + to_line(now.error()))});
    }
}

/// Patroni asks for a password only when it gets a change.
void note_unchecked_password(Session& session, OperationPlan& plan) {
    if (session.loop().options().dry_run && session.options().member.user.empty() &&
        !plan.requests.empty() && !plan.refusal) {
        plan.findings.push_back(
            make_note(Finding::Kind::not_checked, "",
                      "not checked in a dry run: whether the REST API requires a password"));
    }
}

/// Those that the plan restarts, rebuilds or promotes.
std::vector<std::string> affected_members(const OperationPlan& plan) {
    std::vector<std::string> names;
    if (const auto candidate = change_rules::candidate_of(plan)) {
        names.push_back(*candidate);
    }
    if (std::holds_alternative<RestartMembers>(plan.action) ||
        std::holds_alternative<ReinitializeMembers>(plan.action)) {
        std::ranges::transform(plan.requests, std::back_inserter(names), &PlannedRequest::member);
    }
    return names;
}

Result<void> check_members(Session& session, OperationPlan& plan) {
    if (!change_rules::needs_checks(plan)) {
        return {};
    }
    StepLoop& loop = session.loop();
    const std::string cluster = cluster_of(plan);
    const milliseconds limit = status_timeout(plan, loop.options());
    const auto end = steady_clock::now() + std::min(k_reconnect_time, loop.time_left() - limit);
    const Cluster* published = &plan.seen;
    while (!loop.is_cancelled()) {
        auto now = session.status(cluster, limit, std::exchange(published, nullptr));
        if (loop.is_cancelled()) {
            break;
        }
        if (now) {
            plan.status = *std::move(now);
        } else if (!plan.status) {
            plan.findings.push_back(
                make_note(Finding::Kind::not_checked, "",
                          "the members were not checked: " + to_line(now.error())));
            return {};
        }
        auto findings =
            change_rules::check_change(plan, *plan.status, loop.options().announce.has_value());
        const milliseconds delay = session.reader().delay(cluster);
        if (!change_rules::waits_for_stream(findings, *plan.status) ||
            steady_clock::now() + delay >= end) {
            change_rules::add_findings(plan, std::move(findings));
            return {};
        }
        loop.sleep(delay);
    }
    return loop.interruption();
}

std::optional<Seeds> partner_of(const OperationPlan& plan) {
    if (const auto* demotion = std::get_if<DemoteCluster>(&plan.action)) {
        return demotion->partner;
    }
    const auto* promotion = std::get_if<PromoteCluster>(&plan.action);
    return promotion != nullptr ? promotion->partner : std::nullopt;
}

/// Returns `SiteCheck::loses_wal`.
Result<std::optional<bool>> check_other_site(Session& session, OperationPlan& plan) {
    if (plan.refusal || !moves_writes(plan)) {
        return std::optional<bool>();
    }
    const StepLoop& loop = session.loop();
    auto now = session.status(cluster_of(plan), k_status_timeout, &plan.seen);
    if (loop.is_cancelled()) {
        return loop.interruption();
    }
    if (!now) {
        change_rules::add_findings(plan, {unchecked_move(plan, now.error())});
        return std::optional<bool>();
    }
    auto checked = check_sites(session, plan, *now, partner_of(plan));
    if (!checked) {
        return std::move(checked).error();
    }
    change_rules::add_findings(plan, std::move(checked->findings));
    return checked->loses_wal;
}

}  // namespace

std::string cluster_of(const OperationPlan& plan) {
    return ClusterName{plan.scope, plan.group}.text();
}

Result<std::optional<change_rules::CatchUp>> check_replication(Session& session,
                                                               OperationPlan& plan) {
    if (plan.refusal || !codec::changes_leader(plan)) {
        return std::optional<change_rules::CatchUp>();
    }
    const StepLoop& loop = session.loop();
    // With a timeout, the change itself needs the other half.
    const milliseconds available =
        loop.options().timeout ? loop.time_left() / 2 : k_longest_timeout;
    auto result =
        await_catch_up(session.requests(), plan, change_rules::catch_up_timeout(plan, available));
    if (!result) {
        return std::move(result).error();
    }
    change_rules::apply_catch_up(*result, plan);
    return std::optional(*std::move(result));
}

Result<CheckResults> run_checks(Session& session, OperationPlan& plan) {
    change_rules::refuse_unless_accepted(plan);
    check_dcs_alarm(session.requests(), plan);
    check_containers(session, plan);
    if (auto checked = check_members(session, plan); !checked) {
        return std::move(checked).error();
    }
    if (plan.status && !plan.refusal) {
        change_rules::add_findings(
            plan, check_files_before(plan, *plan.status, session.login(plan.scope),
                                     session.loop().options().accept.failed_checks));
    }
    if (plan.status && !plan.refusal) {
        auto findings = check_commits(session.requests(), plan, *plan.status);
        if (!findings) {
            return std::move(findings).error();
        }
        change_rules::add_findings(plan, *std::move(findings));
    }
    if (auto checked = check_hba(session, plan); !checked) {
        return std::move(checked).error();
    }
    change_rules::add_findings(plan, check_coordinator(session, plan));
    auto loses_wal = check_other_site(session, plan);
    if (!loses_wal) {
        return std::move(loses_wal).error();
    }
    auto catch_up = check_replication(session, plan);
    if (!catch_up) {
        return std::move(catch_up).error();
    }
    note_unchecked_password(session, plan);
    return CheckResults{.catch_up = *std::move(catch_up), .loses_wal = *loses_wal};
}

change_rules::Circumstances circumstances_of(const OperationPlan& plan) {
    return {findings_of(plan), change_rules::warning_kinds(plan), plan.status,
            affected_members(plan)};
}

Result<change_rules::Circumstances> circumstances_at_start(Session& session,
                                                           const OperationPlan& step,
                                                           const OperationPlan& task) {
    OperationPlan then = change_rules::make_plan(task.seen, step.action, step.accept);
    if (then.refusal) {
        then = step;  // An earlier step has made it possible.
    }
    if (task.status) {
        auto of_commits = check_commits(session.requests(), then, *task.status);
        if (!of_commits) {
            return std::move(of_commits).error();
        }
        change_rules::add_findings(then, change_rules::check_change(then, *task.status, true));
        change_rules::add_findings(then, *std::move(of_commits));
    }
    return circumstances_of(then);
}

}  // namespace patroni::change_steps
