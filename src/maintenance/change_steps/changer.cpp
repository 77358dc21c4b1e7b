#include "change_steps/changer.hpp"

#include "advice/state_text.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "change_rules/checks.hpp"
#include "change_rules/fingerprint.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/plan_match.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_rules/step_rules.hpp"
#include "change_steps/address_advice.hpp"
#include "change_steps/announced_change.hpp"
#include "change_steps/citus_check.hpp"
#include "change_steps/findings.hpp"
#include "change_steps/plan_checks.hpp"
#include "change_steps/pod_change.hpp"
#include "change_steps/read_plan.hpp"
#include "change_steps/send_plan.hpp"
#include "change_steps/server_files.hpp"
#include "change_steps/server_starts.hpp"
#include "change_steps/verification.hpp"
#include "codec/leader_change.hpp"

#include <algorithm>
#include <iterator>
#include <random>
#include <utility>

namespace patroni::change_steps {

using change_rules::OperationResult;

namespace {

using std::chrono::steady_clock;

/// The source of a standby cluster keeps all commits.
bool can_lose_commits_now(const OperationPlan& plan) {
    return codec::changes_leader(plan) && !change_rules::is_scheduled_switchover(plan) &&
           !plan.seen.standby_cluster;
}

/// For a leader change that Patroni has reported as failed.
void set_not_demoted(OperationResult& result, const std::string& leader) {
    result.outcome.kind = OutcomeKind::rejected;
    result.outcome.message = "it failed, and the leader " + in_quotes(leader) +
                             " was not demoted. The reason is in its Patroni log";
    for (RequestResult& step : result.steps) {
        if (step.outcome && step.outcome->reason == Reason::switchover_failed) {
            step.outcome = result.outcome;
        }
    }
}

void set_aliases(OperationResult& result, const Cluster& seen) {
    change_rules::set_new_leader_alias(result.outcome, seen);
    for (RequestResult& step : result.steps) {
        if (step.outcome) {
            change_rules::set_new_leader_alias(*step.outcome, seen);
        }
    }
}

/// A rolling restart has a step for each member, so a step must not keep something of each member.
void drop_other_members(OperationPlan& plan) {
    Cluster& seen = plan.seen;
    std::erase_if(seen.members, [&](const PublishedMember& member) {
        return member.name != seen.leader && !change_rules::has_request(plan, member.name);
    });
    seen.members.shrink_to_fit();
    seen.keys.clear();
    seen.slots.clear();
    seen.failsafe = std::vector<std::string>();
    plan.status.reset();
}

}  // namespace

Result<OperationPlan> Changer::plan(const std::string& cluster, Action action) {
    const ClusterName name = ClusterName::parse(cluster);
    return plan(name.scope, name.group, std::move(action));
}

Result<OperationPlan> Changer::plan(const std::string& scope, std::optional<int> group,
                                    Action action) {
    if (loop().is_stopped()) {
        return cancelled_early();
    }
    catch_up_.reset();
    auto planned = read_plan(session_.requests(), scope.empty() ? session_.seeds().scope : scope,
                             group, std::move(action));
    if (!planned) {
        planned.error().message += "; nothing was changed";
        planned.error().delivery = Delivery::not_sent;
        return planned;
    }
    if (planned->refusal && planned->refusal->reason == Reason::no_cluster && !group) {
        planned->refusal->message += session_.missing_cluster_hint(planned->scope);
        if (session_.seeds().kind == Seeds::Kind::registrator &&
            std::holds_alternative<RemoveCluster>(planned->action)) {
            planned->refusal->message += " in the namespace " +
                                         in_quotes(session_.seeds().name_space) +
                                         " of registrator's DCS. If Patroni's keys are elsewhere, "
                                         "use that DCS as the source";
        }
    }
    return complete(*std::move(planned));
}

Result<OperationPlan> Changer::plan_like(const OperationPlan& earlier, Action action) {
    if (loop().is_stopped()) {
        return cancelled_early();
    }
    OperationPlan plan = change_rules::make_plan(earlier.seen, std::move(action), earlier.accept);
    plan.scope = earlier.scope;
    return complete(std::move(plan));
}

Result<OperationPlan> Changer::complete(OperationPlan plan) {
    change_rules::check_silent_namesake(plan);
    if (run_options().announce) {
        plan_announcement(plan, *run_options().announce);
    }
    if (auto trusted = session_.check_trust(plan); !trusted) {
        return std::move(trusted).error();
    }
    return plan;
}

Result<OperationPlan> Changer::plan_any_restart(OperationPlan all) {
    if (!std::holds_alternative<RestartMembers>(all.action) || all.requests.size() <= 1) {
        return all;
    }
    std::ranges::shuffle(all.requests, std::random_device());
    auto restart = std::get<RestartMembers>(all.action);
    Result<OperationPlan> one;
    for (const PlannedRequest& request : all.requests) {
        restart.which.names = {request.member};
        one = plan_like(all, restart);
        if (!one || is_approved(*one, change_rules::action_facts(*one))) {
            break;
        }
    }
    return one;
}

Result<void> Changer::check(ChangeReport& report) {
    OperationPlan& plan = report.plan;
    check_approval(plan, change_rules::action_facts(plan));
    auto checked = run_checks(session_, plan);
    if (!checked) {
        return std::move(checked).error();
    }
    catch_up_ = std::move(checked->catch_up);
    loses_wal_ = checked->loses_wal;
    check_circumstances(plan, circumstances_of(plan));
    report.fingerprint = fingerprint_for(plan);
    return {};
}

std::string Changer::make_fingerprint(const OperationPlan& plan, const Value& task) {
    // A new option does not compile until it is named here. Add it to the facts if it changes what
    // is done to the cluster.
    const auto& [scope, timeout, accept, dry_run, waits, announce, approved_plans, stop,
                 on_progress] = run_options();
    // The first two always come with a warning, which an approval covers by itself.
    const auto& [data_loss, downtime, asynchronous, failed_checks] = accept;
    const std::int64_t notice = announce.value_or(std::chrono::seconds(-1)).count();
    return change_rules::fingerprint(
        Value::Array{change_rules::cluster_facts(plan), task, notice, asynchronous, failed_checks});
}

bool Changer::is_approved(const OperationPlan& plan, const Value& task) {
    const std::string of_task = make_fingerprint(plan, task);
    return approved_.empty() || std::ranges::any_of(approved_, [&](const std::string& approved) {
               return approved.starts_with(of_task);
           });
}

void Changer::check_approval(OperationPlan& plan, const Value& task) {
    if (plan.refusal) {
        return;
    }
    if (is_approved(plan, task)) {
        fingerprints_[plan.seen.scope] = make_fingerprint(plan, task);
    } else {
        plan.refusal = change_rules::refuse_other_plan(plan);
        plan.refusal->message.insert(0, "the task differs from the approved one, or ");
    }
}

void Changer::check_circumstances(OperationPlan& plan,
                                  const change_rules::Circumstances& circumstances) {
    if (plan.refusal) {
        return;
    }
    std::string& fingerprint = fingerprints_.at(plan.seen.scope);
    std::string approved_marks;
    for (const std::string& approved : approved_) {
        if (approved.starts_with(fingerprint)) {
            approved_marks += approved.substr(fingerprint.size());
        }
    }
    if (const auto news = circumstances.find_new(approved_marks); news && !approved_.empty()) {
        plan.refusal = change_rules::mismatch(Reason::conflict, *news);
    }
    fingerprint += circumstances.marks();
    starts_[plan.seen.scope] = {.plan = plan, .marks = approved_marks + circumstances.marks()};
}

std::string Changer::fingerprint_for(const OperationPlan& plan) const {
    const auto found = fingerprints_.find(plan.seen.scope);
    return found == fingerprints_.end() || plan.refusal ? "" : found->second;
}

Result<std::vector<Finding>> Changer::preview_step(const std::string& cluster,
                                                   const ClusterStatus& now, OperationPlan plan) {
    change_rules::add_findings(plan, check_coordinator(session_, plan));
    if (auto checked = check_replication(session_, plan); !checked) {
        return std::move(checked).error();
    }
    if (plan.refusal) {
        const Finding* found = find_refusal(plan.findings);
        Finding refusal =
            found != nullptr ? *found : Finding{.severity = Finding::Severity::refusal};
        refusal.message = escape_untrusted(cluster) + ": " + plan.refusal->message;
        return std::vector{std::move(refusal)};
    }
    const auto files = check_files_before(plan, now, session_.login(plan.scope),
                                          run_options().accept.failed_checks);
    if (find_refusal(files) != nullptr) {
        return files;
    }
    std::vector<Finding> findings = findings_of(plan);
    const auto append = std::back_inserter(findings);
    std::ranges::copy(change_rules::timing_risks(plan, now, run_options().announce.has_value()),
                      append);
    std::ranges::copy(files, append);
    return findings;
}

void Changer::on_confirmed() {
    loop().restart_limit();
    session_.reader().forget_overview();
    approved_ = {change_rules::k_approves_nothing};
    for (auto& [cluster, fingerprint] : std::exchange(fingerprints_, {})) {
        approved_.push_back(std::move(fingerprint));
    }
}

Result<OperationResult> Changer::execute(ChangeReport& report) {
    OperationPlan& plan = report.plan;
    const RunOptions& options = run_options();
    loop().begin_change();
    if (auto checked = await_candidate(plan); !checked) {
        return std::move(checked).error();
    }
    if (plan.refusal) {
        report.outcome = plan.refusal;
        return OperationResult{*plan.refusal, {}, {}};
    }
    if (loop().is_cancelled()) {
        return loop().interruption();
    }

    Requests& requests = session_.requests();
    std::optional<LossCheck> loss;
    if (options.waits && can_lose_commits_now(plan)) {
        loss.emplace(requests, plan, catch_up_->primary);
    }
    const auto primary_started = catch_up_ ? catch_up_->primary_started : std::nullopt;
    catch_up_.reset();
    last_seen_ = nullptr;
    std::optional<PlanWatch> watch;
    if (options.waits && requests.has_dcs() &&
        (codec::changes_leader(plan) || options.on_progress)) {
        watch.emplace(requests, plan, [&](const Cluster* before, const Cluster& now) {
            on_cluster(before, now, loss);
        });
    }
    std::optional<Announcement> announcement;
    if (options.announce) {
        announcement.emplace(session_, report, starts_[plan.seen.scope].marks);
    }

    auto result = send(plan);
    check_addresses(session_, cluster_of(plan), result);
    if (!result) {
        return result;
    }
    const ServerStarts starts(plan, *result, primary_started);
    if (result->outcome.reason == Reason::switchover_failed && starts.are_unchanged(requests)) {
        set_not_demoted(*result, *plan.seen.leader);
    }
    set_aliases(*result, plan.seen);
    report.steps = result->steps;
    report.outcome = result->outcome;
    session_.reader().forget_overview();
    if (options.waits && !loop().is_cancelled() && !change_rules::has_failed(result->outcome)) {
        verify(report, *result, watch ? &*watch : nullptr);
        if (announcement) {
            announcement->await(starts);
        }
    }
    if (announcement && loop().is_stopped()) {
        announcement->withdraw();
    }
    change_rules::set_new_leader_alias(*report.outcome, plan.seen);
    report.elapsed = loop().change_duration();
    if (loss) {
        report_loss(report, *loss);
    }
    if (report.is_verified) {
        check_worker_address(session_, report);
    }
    if (watch) {
        last_seen_ = watch->now();
    }
    return result;
}

Result<OperationResult> Changer::execute_checked(ChangeReport& report,
                                                 std::vector<Finding> accepted) {
    loop().begin_change();
    effect_.emplace(session_, report.plan, std::move(accepted));
    return execute(report);
}

/// Repeats the check of the replication, unless it has just passed.
Result<void> Changer::await_candidate(OperationPlan& plan) {
    if (catch_up_ || plan.refusal) {
        return {};
    }
    auto checked = check_replication(session_, plan);
    if (!checked) {
        return std::move(checked).error();
    }
    catch_up_ = *std::move(checked);
    if (!plan.refusal) {
        return {};
    }
    // A candidate cannot catch up if the leader has changed, which is then the better reason.
    if (auto now = session_.requests().read(plan.scope, plan.group)) {
        const Outcome behind = *std::exchange(plan.refusal, std::nullopt);
        plan.refusal = change_rules::find_mismatch(plan, *std::move(now)).value_or(behind);
    }
    return {};
}

Result<OperationResult> Changer::send(const OperationPlan& plan) {
    const StepLoop::Waiting waiting(
        loop(), plan.requests.size() == 1
                    ? "the response of " + escape_untrusted(plan.requests.front().member)
                    : "responses");
    auto result = send_plan(session_.requests(), plan);
    if (!needs_pod(plan, result, session_.seeds()) || loop().is_cancelled()) {
        return result;
    }
    loop().report_state("running patronictl in a pod with kubectl exec");
    auto changed = change_in_pod(plan, result ? *result : OperationResult(), session_.seeds(),
                                 steady_clock::now() + loop().time_left(), run_options().stop);
    if (changed) {
        return changed;
    }
    std::string& message = result ? result->outcome.message : result.error().message;
    message += ". " + changed.error().message;
    return result;
}

void Changer::verify(ChangeReport& report, const OperationResult& result, const PlanWatch* watch) {
    if (result.outcome.reason == Reason::restart_failed ||
        result.outcome.reason == Reason::switchover_failed) {
        return;  // Patroni has given up.
    }
    // The responses prove a restart. Its verification would wait for the missing standbys until the
    // time limit, and then call the outcome unknown.
    if (std::holds_alternative<RestartMembers>(report.plan.action) && effect_ &&
        result.outcome.kind == OutcomeKind::done && effect_->stays_blocked()) {
        return;
    }
    report.outcome =
        verify_plan(session_.requests(), report.plan, result, loop().time_left(), watch);
    // The cluster does not show a reload or a restart; its member reports it.
    const Action& action = report.plan.action;
    const bool is_visible = !std::holds_alternative<ReloadMembers>(action) &&
                            !std::holds_alternative<RestartMembers>(action);
    report.is_verified = is_visible && !report.is_unknown();
}

void Changer::on_cluster(const Cluster* before, const Cluster& now,
                         std::optional<LossCheck>& loss) {
    if (loss) {
        loss->on_cluster(now);
    }
    if (before == nullptr) {
        return;
    }
    if (std::string changes = advice::state_changes(*before, now); !changes.empty()) {
        loop().report_state(std::move(changes));
    }
}

/// The first of the two checks of an announced step. Like the second one, it stops the step for a
/// warning that is new since the task was planned.
Result<void> Changer::check_step(OperationPlan& plan) {
    loop().begin_change();
    TaskStart& start = starts_[plan.seen.scope];
    const auto expected = circumstances_at_start(session_, plan, start.plan);
    if (!expected) {
        return expected.error();
    }
    start.marks += expected->marks();
    auto checked = run_checks(session_, plan);
    if (!checked) {
        return std::move(checked).error();
    }
    catch_up_ = std::move(checked->catch_up);
    // Earlier steps restart members, so only the warnings count.
    const change_rules::Circumstances now(findings_of(plan), change_rules::warning_kinds(plan),
                                          std::nullopt, {});
    if (const auto news = now.find_new(start.marks); news && !plan.refusal) {
        plan.refusal = change_rules::mismatch(Reason::conflict, *news);
    }
    return {};
}

/// A step relies on the checks of its task, unless it is checked again during its notice.
Result<OperationResult> Changer::execute_step(ChangeReport& report, std::vector<Finding> accepted) {
    if (const auto& notice = run_options().announce;
        notice && is_checked_twice(report.plan, *notice)) {
        if (auto checked = check_step(report.plan); !checked) {
            return std::move(checked).error();
        }
    }
    return execute_checked(report, std::move(accepted));
}

ChangeReport Changer::run_step(const std::string& cluster, const std::string& member, Action action,
                               const std::vector<Finding>& accepted, const OperationPlan* earlier) {
    ChangeReport report;
    report.plan.action = action;
    auto planned = earlier != nullptr ? plan_like(*earlier, std::move(action))
                                      : plan(cluster, std::move(action));
    if (!planned) {
        report.error = std::move(planned).error();
    } else {
        report.plan = *std::move(planned);
        report.outcome = report.plan.refusal;
    }
    if (!report.error && !report.outcome && !run_options().dry_run) {
        if (auto done = execute_step(report, accepted); !done) {
            report.error = std::move(done).error();
        }
        check_effect(report);
    }
    if (report.outcome && (report.outcome->reason == Reason::nothing_to_do ||
                           report.outcome->reason == Reason::conditions_not_met)) {
        report.outcome->kind = OutcomeKind::done;
    }
    report.fingerprint = fingerprint_for(report.plan);
    if (std::holds_alternative<RestartMembers>(report.plan.action)) {
        drop_other_members(report.plan);
    }
    loop().report(
        {.kind = Progress::Kind::step, .scope = cluster, .member = member, .step = report});
    return report;
}

ChangeReport Changer::report_step(const std::string& cluster, const std::string& member,
                                  ChangeReport step) {
    loop().report({.kind = step.error ? Progress::Kind::refused : Progress::Kind::step,
                   .scope = cluster,
                   .member = member,
                   .step = step});
    return step;
}

}  // namespace patroni::change_steps
