#include "change_steps/rolling_restart.hpp"

#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "change_steps/findings.hpp"
#include "cluster_settings/member_tags.hpp"

#include <algorithm>

namespace patroni::change_steps {
namespace {

/// Resets the settings that waited for the restart.
std::string undo_command(const MemberHealth& before) {
    std::string command = "edit-config";
    for (const auto& [setting, change] : *before.pending_restart_reason.if_object()) {
        command += " -p " + shell_word(setting + "=null");
    }
    return command;
}

/// A delayed replica starts no WAL receiver until it has replayed the WAL that it has.
bool has_recovered(const ClusterStatus& cluster, const std::string& name) {
    const MemberHealth* member = cluster.find(name);
    if (member != nullptr && cluster_settings::may_be_delayed(member->tags)) {
        return advice::is_responding(*member) && member->state == "running";
    }
    return is_healthy(cluster, name);
}

}  // namespace

void RollingRestarter::execute() {
    if (!has_work()) {
        return;
    }
    if (session_.loop().options().dry_run) {
        return plan_steps();
    }
    while (!report_.remaining.empty()) {
        if (!restart_next()) {
            return describe_stop();
        }
    }
    if (auto pending = changer_.find_pending_restarts(report_.scope, report_.members)) {
        report_.problems.push_back(*std::move(pending));
        report_.outcome = OutcomeKind::rejected;
    }
}

/// The switchover restarts the old leader, so that has no step of its own.
void RollingRestarter::plan_steps() {
    for (const std::string& name : report_.members) {
        const bool is_planned = needs_switchover(name)
                                    ? run_step(name, switchover_to(report_.candidate))
                                    : run_step(name, restart_of(name), &restart_);
        if (!is_planned) {
            report_.outcome = OutcomeKind::rejected;
            return;
        }
    }
}

bool RollingRestarter::run_step(const std::string& member, Action action,
                                const OperationPlan* earlier) {
    report_.steps.push_back(
        changer_.run_step(report_.scope, member, std::move(action), report_.findings, earlier));
    return report_.steps.back().succeeded();
}

bool RollingRestarter::restart_next() {
    const std::string name = report_.remaining.front();
    if (needs_switchover(name) ? !replace_leader() : !restart(name)) {
        return false;
    }
    report_.remaining.erase(report_.remaining.begin());
    if (!await_healthy(name) || !check_restarted(name)) {
        return false;
    }
    // A standby reads the lower limits of its leader from the WAL. Before that, it does not start
    // with lower ones.
    if (name == report_.old_leader &&
        !std::ranges::all_of(report_.remaining,
                             [&](const std::string& other) { return await_healthy(other); })) {
        return false;
    }
    restarting_.clear();
    return true;
}

bool RollingRestarter::restart(const std::string& name) {
    restarting_ = name;
    return run_step(name, restart_of(name));
}

/// Switches over, which usually restarts the old leader. If not, restarts it.
bool RollingRestarter::replace_leader() {
    const std::string& leader = report_.old_leader;
    ChangeReport step;
    const auto candidate = session_.await_candidate(report_.scope);
    if (!candidate) {
        step.error = candidate.error();
        report_.steps.push_back(changer_.report_step(report_.scope, leader, std::move(step)));
        return false;
    }
    if (!run_step(leader, switchover_to(candidate->name))) {
        restarting_ = leader;
        return false;
    }
    if (!await_healthy(leader)) {
        return false;
    }
    if (!was_restarted(leader).value_or(false)) {
        return restart(leader);
    }
    step.plan.action = restart_of(leader);
    step.plan.scope = report_.scope;
    step.plan.summary = "restart " + in_quotes(leader);
    step.outcome.emplace().kind = OutcomeKind::done;
    step.outcome->message = "restarted by the switchover";
    report_.steps.push_back(changer_.report_step(report_.scope, leader, std::move(step)));
    return true;
}

/// The last member may stay unhealthy if it was before. Any other one must recover, so that the
/// next restart does not remove the last good copy.
bool RollingRestarter::await_healthy(const std::string& name) {
    if (!is_healthy(before_, name) && report_.remaining.empty()) {
        return true;
    }
    const auto now = session_.await(report_.scope, [&](const ClusterStatus& cluster) {
        return has_recovered(cluster, name) ? std::nullopt
                                            : std::optional(member_problem(cluster, name));
    });
    if (!now && now.error().kind == ErrorKind::cancelled) {
        report_.problems.push_back(make_warning(
            Finding::Kind::not_checked, name,
            "interrupted before " + escape_untrusted(name) + " was seen to be healthy. Check it"));
    } else if (!now) {
        report_.problems.push_back(make_warning(
            Finding::Kind::unhealthy, name,
            escape_untrusted(name) + " is running, but not healthy yet: " + to_line(now.error())));
    }
    return now && (report_.remaining.empty() || check_receiving(name, *now));
}

bool RollingRestarter::check_receiving(const std::string& name, const ClusterStatus& now) {
    const auto stalled = find_stalled(session_.requests(), now, [&](const MemberHealth& member) {
        return member.name == name && !cluster_settings::may_be_delayed(member.tags);
    });
    if (!stalled) {
        report_.problems.push_back(make_warning(
            Finding::Kind::not_checked, name,
            "interrupted before " + escape_untrusted(name) + " was seen to receive WAL. Check it"));
    } else if (!stalled->empty()) {
        report_.problems.push_back(
            make_warning(Finding::Kind::not_streaming, name, stalled->at(name)));
    }
    return stalled && stalled->empty();
}

/// nullopt: the start of PostgreSQL is unknown.
std::optional<bool> RollingRestarter::was_restarted(const std::string& name) {
    const auto now = session_.status(report_.scope);
    const MemberHealth* member = now ? now->find(name) : nullptr;
    const MemberHealth* before = before_.find(name);
    if (member == nullptr || before == nullptr || !member->postmaster_start_time ||
        !before->postmaster_start_time) {
        return std::nullopt;
    }
    return member->postmaster_start_time->text != before->postmaster_start_time->text;
}

/// With a condition, a member may have skipped the restart.
bool RollingRestarter::check_restarted(const std::string& name) {
    if (task_.how.only_if_pending || task_.how.postgres_version ||
        was_restarted(name).value_or(true)) {
        return true;
    }
    report_.problems.push_back(make_warning(
        Finding::Kind::restart_result, name,
        escape_untrusted(name) + " reported a restart, but its PostgreSQL was not restarted"));
    return false;
}

void RollingRestarter::describe_stop() {
    report_.has_stopped = true;
    const bool may_still_restart = report_.steps.back().is_unknown();
    report_.outcome = may_still_restart ? OutcomeKind::unknown : OutcomeKind::rejected;
    const ChangeReport& last = report_.steps.back();
    const bool had_bad_effect = last.problem && last.outcome && last.outcome->as_asked();
    const auto now = session_.status(report_.scope);
    const MemberHealth* member = now ? now->find(restarting_) : nullptr;
    const MemberHealth* before = before_.find(restarting_);
    const auto add = [&](const std::string& text) -> Finding& {
        return report_.state.emplace_back(make_note(Finding::Kind::restart_result, restarting_,
                                                    escape_untrusted(restarting_) + text));
    };
    if (may_still_restart && was_restarted(restarting_).value_or(false)) {
        report_.remaining.erase(report_.remaining.begin());
        add(" was restarted anyway");
    } else if (may_still_restart) {
        add(" may still restart: check it first");
    } else if (had_bad_effect && was_restarted(restarting_).value_or(false)) {
        std::erase(report_.remaining, restarting_);
        add(" was restarted");
    } else if (member != nullptr && member->has_reason(problem_kind::not_running) &&
               before != nullptr && before->pending_restart_reason.if_object() != nullptr) {
        add(" had a " + advice::pending_restart_text(*before) + ". If that value is wrong, undo it")
            .command = undo_command(*before);
    }
    const MemberHealth* leader = now ? now->leader() : nullptr;
    if (leader != nullptr && leader->name != report_.old_leader) {
        report_.state.push_back(make_note(Finding::Kind::new_leader, leader->name,
                                          escape_untrusted(leader->name) + " is the leader now"));
    }
}

}  // namespace patroni::change_steps
