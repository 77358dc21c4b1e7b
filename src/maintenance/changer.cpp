#include "maintenance/changer.hpp"

#include "advice/state_text.hpp"
#include "base/deadline_after.hpp"
#include "base/text.hpp"
#include "change/checks.hpp"
#include "change/fingerprint.hpp"
#include "change/member_trust.hpp"
#include "change/plan_match.hpp"
#include "maintenance/announced_change.hpp"
#include "maintenance/plan_check.hpp"
#include "maintenance/pod_change.hpp"
#include "maintenance/server_files.hpp"

#include <algorithm>
#include <iterator>
#include <random>
#include <utility>

namespace patroni::maintenance {
namespace {

using std::chrono::milliseconds;

}  // namespace

ChangeClient& Changer::client() {
    if (!client_) {
        session_.use_member_names();
        OperationsOptions options{.member = session_.options().member};
        if (const auto timeout = run_options().timeout) {
            options.store_timeout = std::clamp(*timeout, milliseconds(1), options.store_timeout);
            options.member_timeout = *timeout;
        }
        client_.emplace(&loop().runtime(), session_.seeds(), std::move(options));
    }
    return *client_;
}

Result<OperationPlan> Changer::plan(const std::string& cluster, Action action) {
    if (loop().is_stopped()) {
        return cancelled_early();
    }
    catch_up_.reset();
    const std::size_t slash = cluster.find('/');
    const auto group = slash == std::string::npos
                           ? std::nullopt
                           : parse_integer<int>(std::string_view(cluster).substr(slash + 1));
    ChangeClient& requests = client();
    auto planned = loop().run<OperationPlan>([&](auto done) {
        return requests.read_plan(group ? cluster.substr(0, slash) : cluster, std::move(action),
                                  group, std::move(done));
    });
    if (!planned) {
        planned.error().message += "; nothing was changed";
        planned.error().delivery = Delivery::not_sent;
        return planned;
    }
    if (planned->refusal && planned->refusal->reason == Reason::no_cluster && !group) {
        planned->refusal->message += session_.missing_cluster_hint(planned->scope);
    }
    if (run_options().announce) {
        plan_announcement(*planned, *run_options().announce);
    }
    if (auto trusted =
            change::check_trust(session_.given_seeds(), session_.options().member.user, *planned);
        !trusted) {
        return std::move(trusted).error();
    }
    return planned;
}

Result<OperationPlan> Changer::plan_any_restart(const std::string& cluster, OperationPlan all) {
    if (!std::holds_alternative<RestartMembers>(all.action) || all.requests.size() <= 1) {
        return all;
    }
    std::ranges::shuffle(all.requests, std::random_device());
    auto restart = std::get<RestartMembers>(all.action);
    Result<OperationPlan> one;
    for (const PlannedRequest& request : all.requests) {
        restart.which.names = {request.member};
        one = plan(cluster, restart);
        if (!one || is_approved(*one, change::action_facts(*one))) {
            break;
        }
    }
    return one;
}

Result<void> Changer::check(ChangeReport& report) {
    OperationPlan& plan = report.plan;
    check_approval(plan, change::action_facts(plan));
    if (auto checked = check_members(plan); !checked) {
        return checked;
    }
    if (plan.status && !plan.refusal) {
        change::add_findings(plan, check_files_before(plan, *plan.status, session_.options().login,
                                                      run_options().anyway));
    }
    auto checked = check_replication(plan);
    report.fingerprint = fingerprint_for(plan);
    return checked;
}

Result<void> Changer::check_members(OperationPlan& plan) {
    PlanCheckOptions options{.is_announced = run_options().announce.has_value()};
    if (const auto timeout = run_options().timeout) {
        // Most of the time is for the members that carry out the change.
        const bool has_slow_requests =
            plan.leader_request || (!plan.one_is_enough && !plan.requests.empty());
        if (has_slow_requests) {
            options.status_timeout =
                std::clamp(*timeout / 4, milliseconds(1), options.status_timeout);
        }
        options.reconnect_time =
            std::min(options.reconnect_time, loop().time_left() - options.status_timeout);
    }
    options.status_timeout = session_.status_limit(options.status_timeout);
    auto checked = loop().run<OperationPlan>([&](auto done) {
        return check_plan(client(), session_.reader(), plan, options, std::move(done));
    });
    if (!checked) {
        return std::move(checked).error();
    }
    plan = *std::move(checked);
    return {};
}

Result<void> Changer::check_replication(OperationPlan& plan) {
    if (plan.refusal || !plan.leader_request) {
        return {};
    }
    // With a timeout, the change itself needs the other half.
    const milliseconds available =
        run_options().timeout ? loop().time_left() / 2 : k_longest_timeout;
    auto result = loop().run<change::CatchUp>([&](auto done) {
        return change::await_catch_up(client().io(), plan,
                                      change::catch_up_timeout(plan, available), std::move(done));
    });
    if (!result) {
        return std::move(result).error();
    }
    change::apply_catch_up(*result, plan);
    catch_up_ = *std::move(result);
    return {};
}

std::string Changer::make_fingerprint(const OperationPlan& plan, const Value& task) {
    const std::int64_t notice = run_options().announce.value_or(std::chrono::seconds(-1)).count();
    return change::fingerprint(
        Value::Array{change::cluster_facts(plan), task, notice, run_options().anyway});
}

bool Changer::is_approved(const OperationPlan& plan, const Value& task) {
    const std::vector<std::string>& approved = run_options().approved_plans;
    return approved.empty() || std::ranges::count(approved, make_fingerprint(plan, task)) > 0;
}

void Changer::check_approval(OperationPlan& plan, const Value& task) {
    if (plan.refusal) {
        return;
    }
    if (is_approved(plan, task)) {
        fingerprints_[plan.seen.scope] = make_fingerprint(plan, task);
    } else {
        plan.refusal = change::refuse_other_plan(plan);
        plan.refusal->message.insert(0, "the task differs from the approved one, or ");
    }
}

std::string Changer::fingerprint_for(const OperationPlan& plan) const {
    const auto found = fingerprints_.find(plan.seen.scope);
    return found == fingerprints_.end() || plan.refusal ? "" : found->second;
}

Result<std::vector<Finding>> Changer::preview_step(const std::string& cluster,
                                                   const ClusterStatus& now, OperationPlan plan) {
    std::vector<Finding> findings;
    for (const std::string& warning : plan.warnings) {
        findings.push_back({.message = warning});
    }
    if (auto checked = check_replication(plan); !checked) {
        return std::move(checked).error();
    }
    if (plan.refusal) {
        const Finding* found = find_refusal(plan.findings);
        Finding refusal =
            found != nullptr ? *found : Finding{.severity = Finding::Severity::refusal};
        refusal.message = escape_untrusted(cluster) + ": " + plan.refusal->message;
        return std::vector{std::move(refusal)};
    }
    const auto files =
        check_files_before(plan, now, session_.options().login, run_options().anyway);
    if (find_refusal(files) != nullptr) {
        return files;
    }
    const auto append = std::back_inserter(findings);
    std::ranges::copy(plan.findings, append);
    std::ranges::copy(change::timing_risks(plan, now, run_options().announce.has_value()), append);
    std::ranges::copy(files, append);
    return findings;
}

void Changer::on_confirmed() {
    loop().restart_limit();
    catch_up_.reset();
}

Result<void> Changer::execute(ChangeReport& report) {
    OperationPlan& plan = report.plan;
    loop().begin_change();
    if (auto checked = catch_up_ ? Result<void>() : check_replication(plan); !checked) {
        return checked;
    }
    if (plan.refusal) {
        report.outcome = plan.refusal;
        return {};
    }
    if (loop().is_stopped()) {
        return cancelled_early();
    }
    // The source of a standby cluster keeps all commits.
    if (catch_up_ && !plan.leader_request->scheduled_at && run_options().waits &&
        !plan.seen.standby_cluster) {
        loss_check_ = std::make_shared<change::LossCheck>(client().io(), plan, catch_up_->primary);
        loss_check_->start();
    }
    catch_up_.reset();
    if (run_options().announce) {
        announce(plan, loop());
    }
    Operation watch = start_watch(plan);
    auto done = send(report);
    if (loss_check_) {
        report_loss(report);
        std::exchange(loss_check_, nullptr)->cancel();
    }
    watch.cancel();
    return done;
}

Result<void> Changer::send(ChangeReport& report) {
    const auto& requests = report.plan.requests;
    const StepLoop::Waiting waiting(
        loop(), requests.size() == 1
                    ? "the response of " + escape_untrusted(requests.front().member)
                    : "responses");
    auto result = loop().run<OperationResult>(
        [&](auto done) { return client().send(report.plan, std::move(done)); });
    if (needs_pod(report.plan, result, session_.seeds()) && !loop().is_cancelled()) {
        try_in_pod(report.plan, result);
    }
    if (!result) {
        return std::move(result).error();
    }
    report.steps = result->steps;
    report.outcome = result->outcome;
    session_.reader().forget_overview();
    const bool may_have_begun = result->outcome.kind != OutcomeKind::rejected &&
                                result->outcome.kind != OutcomeKind::unsupported;
    if (run_options().waits && !loop().is_cancelled() && may_have_begun) {
        verify(report, *result);
    }
    if (run_options().announce && loop().is_stopped()) {
        withdraw_announced(report, session_);
    }
    report.elapsed = loop().change_duration();
    return {};
}

void Changer::try_in_pod(const OperationPlan& plan, Result<OperationResult>& result) {
    loop().report_state("running patronictl in a pod with kubectl exec");
    auto changed = change_in_pod(plan, result ? *result : OperationResult(), session_.seeds(),
                                 std::chrono::steady_clock::now() + loop().time_left(),
                                 [this] { return loop().is_cancelled(); });
    if (changed) {
        result = std::move(changed);
    } else {
        (result ? result->outcome.message : result.error().message) +=
            ". " + changed.error().message;
    }
}

void Changer::verify(ChangeReport& report, const OperationResult& result) {
    auto verified = loop().run<Outcome>([&](auto done) {
        return client().verify(report.plan, result, loop().time_left(), std::move(done));
    });
    if (verified) {
        // The cluster does not show a reload or a restart; its member reports it.
        const auto& action = report.plan.action;
        const bool is_visible = !std::holds_alternative<ReloadMembers>(action) &&
                                !std::holds_alternative<RestartMembers>(action);
        report.is_verified = is_visible && verified->kind != OutcomeKind::unknown;
        report.outcome = *std::move(verified);
    }
    if (run_options().announce) {
        await_announced(report, session_);
    }
}

/// Reports what happens in the cluster. After a leader change, the last state is needed too.
Operation Changer::start_watch(const OperationPlan& plan) {
    last_seen_ = nullptr;
    if (!run_options().waits || (!plan.leader_request && !options_.reports_cluster)) {
        return {};
    }
    return client().watch(plan, [this](std::shared_ptr<const Cluster> now) {
        std::string changes = last_seen_ ? advice::state_changes(*last_seen_, *now) : "";
        last_seen_ = std::move(now);
        if (loss_check_) {
            loss_check_->on_cluster(*last_seen_);
        }
        if (!changes.empty()) {
            loop().report_state(std::move(changes));
        }
    });
}

ChangeReport Changer::run_step(const std::string& cluster, const std::string& member,
                               Action action) {
    ChangeReport report;
    report.plan.action = action;
    auto planned = plan(cluster, std::move(action));
    if (!planned) {
        report.error = std::move(planned).error();
    } else if (loop().is_cancelled()) {
        report.error = cancelled_early();
    } else {
        report.plan = *std::move(planned);
        report.outcome = report.plan.refusal;
    }
    if (!report.error && !report.outcome && !run_options().dry_run) {
        if (auto done = execute(report); !done) {
            report.error = std::move(done).error();
        }
    }
    if (report.outcome && (report.outcome->reason == Reason::nothing_to_do ||
                           report.outcome->reason == Reason::conditions_not_met)) {
        report.outcome->kind = OutcomeKind::done;
    }
    report.fingerprint = fingerprint_for(report.plan);
    loop().report(
        {.kind = Progress::Kind::step, .cluster = cluster, .member = member, .step = report});
    return report;
}

ChangeReport Changer::report_step(const std::string& cluster, const std::string& member,
                                  ChangeReport step) {
    loop().report({.kind = step.error ? Progress::Kind::refused : Progress::Kind::step,
                   .cluster = cluster,
                   .member = member,
                   .step = step});
    return step;
}

}  // namespace patroni::maintenance
