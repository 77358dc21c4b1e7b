#include "change_steps/announced_change.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/plan_match.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_steps/catch_up_wait.hpp"
#include "change_steps/changer.hpp"
#include "change_steps/plan_checks.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "codec/fields.hpp"
#include "rest/command_outcome.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {
namespace {

/// The longest delay after the announced time.
constexpr std::chrono::seconds k_max_delay{5};
constexpr std::chrono::seconds k_withdrawal_limit{5};
/// A withdrawal after the time looks like a refusal by Patroni, so routers would release their
/// clients. This much time must be left for it.
constexpr std::chrono::seconds k_last_withdrawal{1};
/// Patroni can miss a withdrawal in its last HA loop. The second check begins this long before it.
constexpr auto k_second_check_time = k_catch_up_time + k_withdrawal_limit;

/// A switchover or a restart that Patroni begins by itself at the announced time. If it is dropped
/// or fails, the request disappears from the DCS.
class AnnouncedChange {
public:
    explicit AnnouncedChange(const OperationPlan& plan) : plan_(plan) {}

    const Switchover* switchover() const { return std::get_if<Switchover>(&plan_.action); }
    const RestartMembers* restart() const { return std::get_if<RestartMembers>(&plan_.action); }

    WallTime at() const {
        return switchover() != nullptr ? *switchover()->at : *restart()->how.schedule;
    }
    std::chrono::seconds loop_wait() const {
        return cluster_settings::loop_wait(plan_.seen.config);
    }
    /// False once Patroni may be in its last HA loop before the change.
    bool can_be_cancelled() const { return at() - wall_now() > loop_wait(); }

    bool is_done(const ClusterStatus& seen) const {
        if (switchover() != nullptr) {
            return seen.leader() != nullptr && seen.leader()->name != plan_.seen.leader;
        }
        return std::ranges::all_of(plan_.requests, [&](const auto& request) {
            const MemberHealth* member = seen.find(request.member);
            return member != nullptr && member->state == "running" &&
                   member->postmaster_start_time && member->postmaster_start_time->time >= at();
        });
    }

    std::optional<std::string> missing(const ClusterStatus& seen) const {
        // In the last HA loop before the time, Patroni does not update its state. A synchronous
        // standby restarts up to two loops late, when the leader no longer needs it.
        const auto left = at() - wall_now();
        const auto max_delay = k_max_delay + (switchover() != nullptr ? 0 : 2) * loop_wait();
        const bool is_over =
            is_done(seen) || (!is_planned(seen) && (left > loop_wait() || -left > max_delay));
        if (is_over) {
            return std::nullopt;
        }
        return left > left.zero() ? "announced for " + to_iso(at()) : "due now";
    }

    /// False if the cluster has no scheduled switchover, or that of another request.
    bool is_switchover_in(const Cluster& seen) const {
        const auto& scheduled = seen.scheduled_switchover;
        return scheduled && is_its_time(scheduled->at) && scheduled->to == switchover()->candidate;
    }

    /// The same for the restart of a member.
    bool is_restart_of(const PublishedMember* member) const {
        return member != nullptr &&
               is_its_time(codec::text_field(member->scheduled_restart, "schedule"));
    }

    /// Returns the cluster as it would be without this announcement.
    Cluster removed_from(Cluster seen) const {
        if (switchover() != nullptr && is_switchover_in(seen)) {
            seen.scheduled_switchover.reset();
        }
        for (PublishedMember& member : seen.members) {
            if (restart() != nullptr && is_restart_of(&member)) {
                member.scheduled_restart = {};
            }
        }
        return seen;
    }

private:
    /// Patroni writes the time again in its own form.
    bool is_its_time(const std::string& text) const {
        const auto written = Timestamp::parse(text);
        return written && written->time &&
               std::chrono::abs(*written->time - at()) < std::chrono::seconds(1);
    }

    /// True if the change can still happen.
    bool is_planned(const ClusterStatus& seen) const {
        if (switchover() != nullptr) {
            return seen.leader() == nullptr || seen.scheduled_switchover;
        }
        return std::ranges::any_of(plan_.requests, [&](const auto& request) {
            const MemberHealth* member = seen.find(request.member);
            return member == nullptr || member->state != "running" ||
                   member->scheduled_restart.if_object() != nullptr;
        });
    }

    const OperationPlan& plan_;
};

/// For a change that is neither done nor scheduled.
void set_dropped(const AnnouncedChange& change, const OperationPlan& plan, bool had_no_effect,
                 Outcome& outcome) {
    const auto* restart = change.restart();
    const bool has_condition =
        restart != nullptr && (restart->how.only_if_pending || restart->how.postgres_version);
    outcome.kind = had_no_effect ? OutcomeKind::rejected : OutcomeKind::unknown;
    if (restart == nullptr) {
        outcome.reason = Reason::switchover_failed;
    } else {
        outcome.reason =
            has_condition && had_no_effect ? Reason::conditions_not_met : Reason::restart_failed;
    }
    outcome.message =
        had_no_effect ? "it was cancelled, or Patroni refused it"
                      : "it was not completed, but PostgreSQL may have been stopped or restarted";
    outcome.message += ". The reason is in the Patroni log on " +
                       in_quotes(restart == nullptr ? plan.seen.leader.value_or("")
                                                    : plan.requests.front().member);
}

void set_new_leader(const Switchover& switchover, const std::string& leader, Outcome& outcome) {
    outcome.new_leader = leader;
    if (switchover.candidate && leader != switchover.candidate) {
        outcome.reason = Reason::other_member_won;
        outcome.message =
            in_quotes(leader) + " became leader instead of " + in_quotes(*switchover.candidate);
    }
}

/// Patroni checks for a scheduled restart once per HA loop, and then sleeps until its time.
std::chrono::seconds notice_for(const OperationPlan& plan, std::chrono::seconds wanted) {
    return std::holds_alternative<RestartMembers>(plan.action)
               ? std::max(wanted,
                          cluster_settings::loop_wait(plan.seen.config) + std::chrono::seconds(1))
               : wanted;
}

void set_pending(const AnnouncedChange& change, ChangeReport& report) {
    report.outcome->kind = OutcomeKind::unknown;
    report.outcome->reason = Reason::no_answer;
    const bool can_be_cancelled = change.can_be_cancelled();
    const char* flush = change.switchover() != nullptr ? "flush switchover" : "flush restart";
    report.problem = {
        .message = "announced for " + to_iso(change.at()) +
                   (can_be_cancelled ? ". To cancel it" : ", too late to cancel. Check the result"),
        .command = can_be_cancelled ? flush : "status"};
    report.outcome->message = report.problem->message;
}

bool may_happen(const Outcome& outcome) {
    return outcome.kind == OutcomeKind::scheduled || outcome.kind == OutcomeKind::unknown;
}

/// The members that have accepted their request, or may have. A stop skips the others.
std::vector<std::string> pending_members(const ChangeReport& report) {
    std::vector<std::string> names;
    for (const auto& step : report.steps) {
        if (step.outcome && may_happen(*step.outcome)) {
            names.push_back(step.member);
        }
    }
    return names;
}

/// Removes an announcement with a loop of its own, because that of the task was stopped. Each
/// function returns true if nothing of the announcement is left. It needs no known members: a dead
/// seed has been replaced, and a second search would use up its time.
class Withdrawal {
public:
    Withdrawal(const AnnouncedChange& change, std::string cluster, const Session& stopped)
        : change_(change),
          cluster_(std::move(cluster)),
          stopped_(stopped),
          session_(stopped.seeds(), {.maintenance = {.member = stopped.options().member},
                                     .run = {.timeout = k_withdrawal_limit, .waits = false}}) {}

    bool of_switchover() {
        const auto plan = changer_.plan(cluster_, CancelScheduledSwitchover{});
        return plan && change_.is_switchover_in(plan->seen) && send(*plan);
    }

    bool of_restarts(const std::vector<std::string>& members) {
        const auto all = changer_.plan(cluster_, CancelRestarts{});
        CancelRestarts own;
        for (const std::string& name : members) {
            if (all && change_.is_restart_of(all->seen.find(name))) {
                own.which.names.push_back(name);
            }
        }
        if (own.which.names.empty()) {
            return false;
        }
        return send(change_rules::make_plan(all->seen, own)) && own.which.names == members;
    }

private:
    bool send(const OperationPlan& plan) {
        if (plan.refusal || !stopped_.check_trust(plan) ||
            change_.at() - wall_now() < k_last_withdrawal) {
            return false;
        }
        ChangeReport report;
        report.plan = plan;
        return changer_.execute(report) && report.outcome->kind == OutcomeKind::done;
    }

    const AnnouncedChange& change_;
    std::string cluster_;
    const Session& stopped_;
    Session session_;
    Changer changer_{session_};
};

}  // namespace

bool can_be_announced(const Action& action) {
    if (const auto* restart = std::get_if<RestartMembers>(&action)) {
        return !restart->how.schedule;
    }
    const auto* switchover = std::get_if<Switchover>(&action);
    return switchover != nullptr && !switchover->at;
}

void plan_announcement(OperationPlan& plan, std::chrono::seconds notice) {
    plan.summary += ", announced " + std::to_string(notice_for(plan, notice).count()) +
                    " s in advance, so that patroni-router holds its clients";
    if (std::holds_alternative<RestartMembers>(plan.action)) {
        change_rules::warn_of_joint_restart(plan);
    }
    if (plan.seen.paused == true) {
        plan.refusal =
            rest::rejected_outcome(Reason::paused, std::string(k_not_announced_when_paused));
    }
}

bool is_checked_twice(const OperationPlan& plan, std::chrono::seconds notice) {
    return notice > cluster_settings::loop_wait(plan.seen.config) + k_second_check_time;
}

Announcement::Announcement(Session& session, ChangeReport& report, std::string approved_marks)
    : session_(session),
      report_(report),
      checked_(report.plan),
      approved_marks_(std::move(approved_marks)) {
    OperationPlan& plan = report.plan;
    StepLoop& loop = session.loop();
    const auto notice = notice_for(plan, *loop.options().announce);
    loop.set_notice(notice);
    const WallTime at = wall_now() + notice;
    if (auto* restart = std::get_if<RestartMembers>(&plan.action)) {
        restart->how.schedule = at;
    } else if (auto* switchover = std::get_if<Switchover>(&plan.action)) {
        switchover->at = at;
        checked_.seen.scheduled_switchover.reset();  // The announcement replaces it.
    }
    loop.report_state("announced for " + to_iso(at));
}

void Announcement::await(const ServerStarts& starts) {
    Outcome& outcome = *report_.outcome;
    if (outcome.kind == OutcomeKind::unknown && outcome.http_status != 0) {
        outcome.reason = Reason::no_answer;
        outcome.message = "the member accepted the request, but the DCS does not show it";
    }
    if (outcome.kind != OutcomeKind::scheduled || withdraw_if_check_fails()) {
        return;
    }
    const AnnouncedChange change(report_.plan);
    const auto now = session_.await(
        report_.plan.seen.scope, [&](const ClusterStatus& seen) { return change.missing(seen); });
    outcome.server_text = {};
    outcome.http_status = 0;
    report_.is_verified = now && change.is_done(*now);
    if (!now) {
        return set_pending(change, report_);
    }
    if (!report_.is_verified) {
        // Before its last HA loop, Patroni cannot have begun it.
        const bool had_no_effect =
            change.can_be_cancelled() || starts.are_unchanged(session_.requests());
        return set_dropped(change, report_.plan, had_no_effect, outcome);
    }
    outcome.kind = OutcomeKind::done;
    outcome.message.clear();
    for (auto& step : report_.steps) {
        step.outcome = outcome;
    }
    if (change.switchover() != nullptr) {
        set_new_leader(*change.switchover(), now->leader()->name, outcome);
    }
}

/// Returns true if the report is final.
bool Announcement::withdraw_if_check_fails() {
    if (!is_checked_twice(checked_, *session_.loop().options().announce)) {
        return false;
    }
    const AnnouncedChange change(report_.plan);
    const WallTime due = change.at() - change.loop_wait() - k_second_check_time;
    const auto status = session_.await(checked_.seen.scope, [&](const ClusterStatus& seen) {
        return wall_now() < due ? change.missing(seen) : std::nullopt;
    });
    if (!status || !change.missing(*status) || !change.can_be_cancelled()) {
        return false;
    }
    session_.loop().report_state("checking the announced change again");
    session_.requests().prepare_for(checked_.action);
    const auto now = session_.requests().read(checked_.scope, checked_.group);
    const auto fault = now ? check_again(change.removed_from(*now)) : to_line(now.error());
    if (!fault || session_.loop().is_cancelled()) {
        return false;
    }
    std::vector<std::string> members = pending_members(report_);
    // Patroni itself drops the scheduled restart of a member that has restarted.
    std::erase_if(members, [&](const std::string& name) {
        return now && now->find(name) != nullptr && !change.is_restart_of(now->find(name));
    });
    withdraw_from(members, Reason::check_failed, "the second check failed (" + *fault + "); ");
    return true;
}

/// Returns why the change must not happen; nullopt if nothing speaks against it.
std::optional<std::string> Announcement::check_again(Cluster now) {
    const RunOptions& options = session_.loop().options();
    OperationPlan plan = change_rules::make_plan(now, checked_.action, checked_.accept);
    plan.scope = checked_.scope;
    plan.refusal = change_rules::find_mismatch(checked_, std::move(now));
    change_rules::check_silent_namesake(plan);
    if (!plan.refusal) {
        plan_announcement(plan, *options.announce);
    }
    if (const auto checked = run_checks(session_, plan); !checked) {
        return to_line(checked.error());
    }
    if (plan.refusal) {
        return plan.refusal->message;
    }
    return circumstances_of(plan).find_new(circumstances_of(checked_).marks() + approved_marks_);
}

void Announcement::withdraw() {
    const std::vector<std::string> members = pending_members(report_);
    if (may_happen(*report_.outcome) || !members.empty()) {
        withdraw_from(members, Reason::cancelled, "");
    }
}

void Announcement::withdraw_from(const std::vector<std::string>& members, Reason reason,
                                 const std::string& cause) {
    Outcome& outcome = *report_.outcome;
    const AnnouncedChange change(report_.plan);
    Withdrawal withdrawal(change, report_.plan.seen.scope, session_);
    const bool is_withdrawn = change.switchover() != nullptr ? withdrawal.of_switchover()
                                                             : withdrawal.of_restarts(members);
    outcome = {};
    report_.is_verified = false;
    if (!is_withdrawn) {
        set_pending(change, report_);
    } else if (change.can_be_cancelled()) {
        outcome.kind = OutcomeKind::rejected;
        outcome.message = "the announcement was withdrawn, and nothing was changed";
        report_.problem.reset();
    } else {
        outcome.kind = OutcomeKind::unknown;
        outcome.message = "the announcement for " + to_iso(change.at()) +
                          " was withdrawn, but Patroni can miss that in its last HA loop. Check "
                          "the result";
        report_.problem = {.message = outcome.message, .command = "status"};
    }
    outcome.reason = reason;
    outcome.message.insert(0, cause);
    if (report_.problem) {
        report_.problem->message = outcome.message;
    }
    for (auto& step : report_.steps) {
        if (step.outcome && step.outcome->kind == OutcomeKind::scheduled) {
            step.outcome = outcome;
        }
    }
}

}  // namespace patroni::change_steps
