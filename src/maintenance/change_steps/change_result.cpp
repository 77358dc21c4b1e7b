// The part of Changer that examines the cluster after a change.
#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "change_rules/fingerprint.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/step_rules.hpp"
#include "change_steps/changer.hpp"
#include "change_steps/server_files.hpp"
#include "codec/leader_change.hpp"
#include "observe/member_identity.hpp"
#include "requests/request_budget.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {
namespace {

bool is_unfenced(const ClusterStatus& cluster, const std::string& member) {
    return std::ranges::any_of(cluster.problems, [&](const ClusterProblem& problem) {
        return problem.kind == problem_kind::unfenced_leader && problem.member == member;
    });
}

/// Removes the members that report now that PostgreSQL is running.
void remove_running(Requests& requests, const OperationPlan& plan,
                    std::vector<const PublishedMember*>& members) {
    const change_rules::Statuses statuses = requests.poll(plan, members, k_member_poll_timeout);
    std::erase_if(members, [&](const PublishedMember* member) {
        const auto found = statuses.find(member->name);
        return found != statuses.end() && found->second.state == "running";
    });
}

/// Patroni reports a successful restart even if it can no longer log in to PostgreSQL, and the
/// member key keeps the state "running".
void check_running(Requests& requests, ChangeReport& report) {
    using std::chrono::steady_clock;
    StepLoop& loop = requests.loop();
    const auto end = steady_clock::now() + std::min(k_reconnect_time, loop.time_left() / 2);
    std::vector<const PublishedMember*> members;
    for (const RequestResult& step : report.steps) {
        const PublishedMember* member = report.plan.seen.find(step.member);
        if (member != nullptr && step.outcome && step.outcome->kind == OutcomeKind::done) {
            members.push_back(member);
        }
    }
    remove_running(requests, report.plan, members);
    while (!members.empty() && !loop.is_cancelled() && steady_clock::now() < end) {
        loop.sleep(std::min(poll_interval(members.size()), k_reconnect_time));
        remove_running(requests, report.plan, members);
    }
    if (!members.empty()) {
        const auto quoted = [](const PublishedMember* member) { return in_quotes(member->name); };
        report.problem = {.kind = Finding::Kind::not_running,
                          .member = members.front()->name,
                          .message = "the restart was carried out, but Patroni on " +
                                     joined(members, ", ", quoted) +
                                     " does not report that PostgreSQL is running. Find the cause",
                          .command = "doctor"};
    }
}

}  // namespace

/// A loss makes a switchover fail. The user of a failover has accepted it.
void Changer::report_loss(ChangeReport& report, LossCheck& check) {
    using change_rules::DataLoss;
    if (!report.outcome || !report.outcome->new_leader ||
        report.outcome->kind != OutcomeKind::done) {
        return;
    }
    Outcome& outcome = *report.outcome;
    const DataLoss loss = check.finish(*outcome.new_leader, loop().time_left() / 2);
    if (loss.kind != DataLoss::Kind::unknown) {
        report.has_lost_data = loss.kind == DataLoss::Kind::lost;
    }
    if (loss.kind == DataLoss::Kind::none) {
        return;
    }
    outcome.message += (outcome.message.empty() ? "" : "; ") + loss.message;
    if (loss.kind != DataLoss::Kind::lost) {
        return;
    }
    if (std::holds_alternative<Failover>(report.plan.action)) {
        report.warnings.push_back({.kind = Finding::Kind::candidate_behind,
                                   .member = *outcome.new_leader,
                                   .message = loss.message,
                                   .loses_data = true});
    } else if (outcome.reason == Reason::none) {
        outcome.reason = Reason::data_lost;
    }
}

void Changer::conclude(const std::string& cluster, ChangeReport& report) {
    const OperationPlan& plan = report.plan;
    if (plan.refusal) {
        report.outcome = plan.refusal;
        if (is_already_done(cluster, plan)) {
            report.outcome->kind = OutcomeKind::done;
            report.fingerprint = change_rules::k_approves_nothing;
        }
        return;
    }
    check_result(cluster, report);
    check_effect(report);
}

void Changer::check_effect(ChangeReport& report) {
    if (effect_) {
        effect_->judge(report, std::exchange(status_after_, std::nullopt));
        effect_.reset();
    }
}

/// Runs the checks that belong to the kind of the change.
void Changer::check_result(const std::string& cluster, ChangeReport& report) {
    const OperationPlan& plan = report.plan;
    if (!report.outcome ||
        (!report.outcome->as_asked() && report.outcome->reason != Reason::data_lost)) {
        return;
    }
    if (codec::changes_leader(plan) && report.is_verified &&
        report.outcome->kind == OutcomeKind::done) {
        check_former_leader(cluster, report);
    }
    if (std::holds_alternative<PromoteCluster>(plan.action)) {
        report.has_lost_data = loses_wal_;
    }
    if (std::holds_alternative<ChangeConfig>(plan.action) && report.is_verified) {
        check_new_files(cluster, report);
    }
    const auto* restart = std::get_if<RestartMembers>(&plan.action);
    if (restart == nullptr || restart->how.schedule || !run_options().waits) {
        return;
    }
    check_running(session_.requests(), report);
    if (restart->how.only_if_pending && !report.problem) {
        std::vector<std::string> restarted;
        for (const auto& request : plan.requests) {
            restarted.push_back(request.member);
        }
        report.problem = find_pending_restarts(cluster, restarted);
    }
}

/// True if the refusal is a success for a script, because nothing is left to do.
bool Changer::is_already_done(const std::string& cluster, const OperationPlan& plan) {
    if (plan.refusal->reason != Reason::same_member) {
        return plan.refusal->reason == Reason::nothing_to_do;
    }
    // A dead member can still hold the leader lock.
    const auto now = session_.status(cluster, k_status_timeout, &plan.seen);
    return now && advice::check_leader(*now);
}

/// The leader lock does not show whether the former leader still accepts writes.
void Changer::check_former_leader(const std::string& cluster, ChangeReport& report) {
    const auto& former = report.plan.seen.leader;
    // A watch that has lost its connection still has the state before the change.
    const bool is_current = last_seen_ && last_seen_->leader != former;
    const auto now =
        session_.status(cluster, k_status_timeout, is_current ? last_seen_.get() : nullptr);
    if (!now) {
        return;
    }
    status_after_ = *now;
    if (now->verdict == Verdict::split) {
        report.problem = {.kind = Finding::Kind::old_primary,
                          .message = advice::check_leader(*now).error().message};
        return;
    }
    const MemberHealth* member = former ? now->find(*former) : nullptr;
    const bool is_switchover = std::holds_alternative<Switchover>(report.plan.action);
    // Only the shutdown of the former leader proves that nothing was lost.
    const bool has_shut_down = report.has_lost_data == false;
    if (former && is_switchover && is_unfenced(*now, *former)) {
        report.problem = {.kind = Finding::Kind::old_primary,
                          .member = *former,
                          .message = "this was a failover, because the leader did not hand over. " +
                                     advice::fencing_line(*former)};
    } else if (former && !has_shut_down && (member == nullptr || !advice::is_responding(*member))) {
        report.warnings.push_back({.kind = Finding::Kind::old_primary,
                                   .member = *former,
                                   .message = advice::fencing_line(*former)});
    }
}

void Changer::check_new_files(const std::string& cluster, ChangeReport& report) {
    const auto now = session_.status(cluster);
    const ServerLogin login = session_.login(report.plan.scope);
    if (now) {
        status_after_ = *now;
        report.status_after = observe::with_source_names(*now);
    }
    if (!login.is_possible()) {
        return;
    }
    if (now) {
        check_files_after(*now, login, report);
    } else {
        report.warnings.push_back(
            {.kind = Finding::Kind::not_checked,
             .message = "the configuration files were not checked: " + to_line(now.error())});
    }
}

std::optional<Finding> Changer::find_pending_restarts(const std::string& cluster,
                                                      const std::vector<std::string>& restarted) {
    const auto now = session_.status(cluster);
    if (!now) {
        return std::nullopt;
    }
    std::vector<std::string> pending;
    for (const MemberHealth& member : now->members) {
        if (member.pending_restart == true && std::ranges::count(restarted, member.name) > 0) {
            pending.push_back(member.name);
        }
    }
    if (pending.empty()) {
        return std::nullopt;
    }
    Finding finding{.kind = Finding::Kind::pending_restart,
                    .member = pending.front(),
                    .message = "restarted, but " + escape_untrusted(joined(pending)) +
                               (pending.size() == 1 ? " still needs" : " still need") +
                               " a restart. "};
    // Patroni before 3.3 does not report which settings are pending.
    if (const auto* leader = now->leader(); leader != nullptr && leader->pending_restart == true) {
        finding.message += "To lower limits such as max_connections, restart the leader first";
        finding.command = "restart " + shell_word(leader->name);
    } else {
        finding.message += "Try again";
        finding.command = "restart --pending";
    }
    return finding;
}

}  // namespace patroni::change_steps
