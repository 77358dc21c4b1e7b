// The part of RollingRestarter that checks the cluster and orders the members.
#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "change_rules/checks.hpp"
#include "change_rules/fingerprint.hpp"
#include "change_rules/plan.hpp"
#include "change_steps/announced_change.hpp"
#include "change_steps/commit_check.hpp"
#include "change_steps/findings.hpp"
#include "change_steps/rolling_restart.hpp"
#include "change_steps/server_files.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/document_values.hpp"
#include "observe/member_kind.hpp"
#include "report/standby_progress.hpp"

#include <algorithm>
#include <chrono>

namespace patroni::change_steps {
namespace {

/// See `RollingRestart::skips_recent`.
constexpr std::chrono::hours k_recent{1};

constexpr const char* k_stops_second_member = ", and a restart would stop a second member. ";

/// A rolling restart avoids the downtime of a plain one.
void drop_downtime(OperationPlan& restart) {
    const auto is_downtime = [](const Finding& one) { return one.kind == Finding::Kind::downtime; };
    for (const Finding& finding : restart.findings) {
        if (is_downtime(finding)) {
            std::erase(restart.warnings, finding.message);
        }
    }
    std::erase_if(restart.findings, is_downtime);
}

bool was_started_recently(const MemberHealth& member) {
    return member.postmaster_start_time && member.postmaster_start_time->time &&
           member.observed_at &&
           *member.observed_at - *member.postmaster_start_time->time < k_recent;
}

bool is_in_transition(const MemberHealth& member) {
    return advice::is_responding(member) &&
           (member.state == "stopping" || member.state == "stopped" || member.state == "starting");
}

}  // namespace

bool is_healthy(const ClusterStatus& cluster, const std::string& member) {
    const MemberHealth* found = cluster.find(member);
    return found != nullptr && found->healthy;
}

/// "pg2 is not streaming".
std::string member_problem(const ClusterStatus& cluster, const std::string& member) {
    const auto problem = std::ranges::find(cluster.problems, member, &ClusterProblem::member);
    return escape_untrusted(member) + " " +
           (problem != cluster.problems.end() ? escape_untrusted(problem->message) : "is missing");
}

Result<void> RollingRestarter::plan() {
    if (task_.how.schedule) {
        return Error{.kind = ErrorKind::config,
                     .message = "a rolling restart starts immediately, so it can have no schedule"};
    }
    const auto run = [this](std::initializer_list<void (RollingRestarter::*)()> steps) {
        for (const auto step : steps) {
            if (find_refusal(report_.findings) == nullptr) {
                (this->*step)();
            }
        }
    };
    try {
        using Self = RollingRestarter;
        run({&Self::read_cluster, &Self::check_remembered, &Self::check_responses,
             &Self::check_running, &Self::check_leader, &Self::select_members});
        if (!report_.members.empty()) {
            run({&Self::check_approval, &Self::check_other_replicas, &Self::check_progress,
                 &Self::order_members, &Self::choose_candidate, &Self::check_files,
                 &Self::find_risks, &Self::check_circumstances});
        }
    } catch (const Failure& failure) {
        return failure.error();
    }
    if (session_.loop().is_stopped()) {
        report_.findings.clear();  // An interrupted check proves nothing.
        return cancelled_early();
    }
    report_.remaining = report_.members;
    if (find_refusal(report_.findings) != nullptr) {
        report_.outcome = OutcomeKind::rejected;
    }
    return {};
}

void RollingRestarter::read_cluster() {
    session_.use_member_names();
    // After a switchover, the former leader is down for some seconds.
    const auto missing = [](const ClusterStatus& seen) -> std::optional<std::string> {
        const auto member = std::ranges::find_if(seen.members, is_in_transition);
        if (member == seen.members.end() || seen.paused == true) {
            return std::nullopt;
        }
        return escape_untrusted(member->name) + " is " + member->state;
    };
    before_ = session_.settle(report_.scope, missing).value();
    if (report_.scope.empty()) {
        report_.scope = before_.scope;
    }
    for (const MemberHealth& member : before_.members) {
        if (!member.discovered.alias.empty()) {
            report_.aliases[member.name] = member.discovered.alias;
        }
    }
}

/// Another account would not know these members, so they must not prevent the restart for good.
void RollingRestarter::check_remembered() {
    for (const MemberHealth& member : before_.members) {
        if (!advice::is_only_remembered(member)) {
            continue;
        }
        const std::string problem =
            escape_untrusted(member.name) + " was seen earlier, but is missing now";
        if (!session_.loop().options().accept.failed_checks) {
            report_.findings.push_back(make_refusal(Finding::Kind::not_responding, member.name,
                                                    problem + k_stops_second_member +
                                                        "Check it first, or use --anyway. " +
                                                        advice::forget_advice(member)));
            return;
        }
        report_.findings.push_back(make_warning(Finding::Kind::not_responding, member.name,
                                                problem + ". " + advice::forget_advice(member)));
    }
    std::erase_if(before_.members, advice::is_only_remembered);
}

void RollingRestarter::check_responses() {
    const auto member = std::ranges::find_if_not(before_.members, advice::is_responding);
    if (member != before_.members.end()) {
        report_.findings.push_back(make_refusal(Finding::Kind::not_responding, member->name,
                                                escape_untrusted(member->name) +
                                                    " is not responding" + k_stops_second_member +
                                                    "Check it first",
                                                "doctor"));
        return;
    }
    // Registrator removes a container before its member key expires.
    const auto unlisted =
        std::ranges::find(before_.problems, problem_kind::unlisted_member, &ClusterProblem::kind);
    if (unlisted != before_.problems.end() && !session_.loop().options().accept.failed_checks) {
        report_.findings.push_back(make_refusal(Finding::Kind::not_responding, unlisted->member,
                                                escape_untrusted(unlisted->member) + " " +
                                                    unlisted->message + ". It may be down" +
                                                    k_stops_second_member + "Check it first",
                                                "doctor"));
    }
}

/// The reason why a member is down could stop the others as well.
void RollingRestarter::check_running() {
    const auto down = std::ranges::find_if(before_.members, [](const MemberHealth& member) {
        return !observe::serves_queries(member.state);
    });
    if (down == before_.members.end()) {
        return;
    }
    const auto& names = task_.which.names;
    if (names.size() == 1 && before_.find(names.front()) == &*down) {
        return;
    }
    Finding refusal = make_refusal(Finding::Kind::not_running, down->name,
                                   "PostgreSQL on " + escape_untrusted(down->name) + " is ");
    const std::string state = '"' + escape_untrusted(down->state) + '"' + k_stops_second_member;
    if (advice::is_starting(*down)) {
        refusal.message += "restarting. Wait for it";
        refusal.command = "wait --for " + shell_word("member=" + down->name + ":running");
    } else if (advice::starts_as_second_primary(before_, *down)) {
        refusal.message +=
            state + "While the cluster is paused, Patroni does not make it a replica";
        refusal.command = "resume";
    } else {
        refusal.message +=
            state + (before_.paused == true
                         ? "While the cluster is paused, Patroni does not start it. Start it"
                         : "Check its log, then start it");
        refusal.command = "restart " + shell_word(down->name);
    }
    report_.findings.push_back(std::move(refusal));
}

void RollingRestarter::check_leader() {
    if (const auto leader = advice::check_leader(before_); !leader) {
        report_.findings.push_back(
            make_refusal(Finding::Kind::no_leader, "", leader.error().message));
        return;
    }
    report_.old_leader = before_.leader()->name;
}

void RollingRestarter::select_members() {
    const RestartMembers requested{task_.which, task_.how};
    restart_ = changer_.plan(report_.scope, requested).value();
    change_rules::refuse_ambiguous_names(restart_, requested);
    drop_downtime(restart_);
    if (restart_.refusal && restart_.refusal->reason != Reason::nothing_to_do) {
        report_.findings.push_back(
            make_refusal(Finding::Kind::plan, "", restart_.refusal->message));
        return;
    }
    for (const auto& request : restart_.requests) {
        const MemberHealth* member = before_.find(request.member);
        if (member == nullptr || !task_.skips_recent || member->pending_restart == true ||
            !was_started_recently(*member)) {
            report_.members.push_back(request.member);
        }
    }
    if (report_.members.empty()) {
        report_.summary =
            restart_.refusal ? restart_.refusal->message : "there is no member to restart";
    }
}

void RollingRestarter::check_approval() {
    changer_.check_approval(restart_,
                            Value::Array{"rolling restart", change_rules::action_facts(restart_),
                                         codec::array_of(report_.members)});
    if (restart_.refusal) {
        report_.findings.push_back(
            make_refusal(Finding::Kind::plan, "", restart_.refusal->message));
    }
}

void RollingRestarter::check_circumstances() {
    restart_.status = before_;
    changer_.check_circumstances(restart_,
                                 {report_.findings, warning_kinds_, before_, report_.members});
    if (restart_.refusal) {
        report_.findings.push_back(
            make_refusal(Finding::Kind::plan, "", restart_.refusal->message));
    }
}

/// Replicas that are not restarted must be streaming. The others are checked after their restart.
void RollingRestarter::check_other_replicas() {
    const auto missing = [this](const ClusterStatus& seen) -> std::optional<std::string> {
        for (const MemberHealth& member : seen.members) {
            if (is_lost_replica(member) && is_needed(member)) {
                return member_problem(seen, member.name);
            }
        }
        return std::nullopt;
    };
    ClusterStatus now = before_;
    if (missing(now)) {
        now = session_.settle(report_.scope, missing).value();
    }
    for (const MemberHealth& member : now.members) {
        if (is_lost_replica(member)) {
            add_lost_replica(member, member_problem(now, member.name));
        }
    }
}

bool RollingRestarter::is_selected(const std::string& member) const {
    return std::ranges::count(report_.members, member) > 0;
}

bool RollingRestarter::is_lost_replica(const MemberHealth& member) const {
    return !member.healthy && report::has_lost_stream(member) && !is_selected(member.name);
}

/// A delayed replica does not stream after a restart or a switchover until its delay has passed.
bool RollingRestarter::is_needed(const MemberHealth& member) const {
    return !cluster_settings::may_be_delayed(member.tags) &&
           !session_.loop().options().accept.failed_checks;
}

void RollingRestarter::add_lost_replica(const MemberHealth& member, const std::string& problem) {
    if (is_needed(member)) {
        report_.findings.push_back(
            make_refusal(Finding::Kind::not_streaming, member.name,
                         problem + k_stops_second_member + "Repair it first"));
    } else {
        report_.findings.push_back(
            make_warning(Finding::Kind::not_streaming, member.name, problem));
    }
}

/// A restart can repair a selected replica that receives nothing.
void RollingRestarter::check_progress() {
    const auto all = [](const MemberHealth&) { return true; };
    stalled_ = find_stalled(session_.requests(), before_, all).value();
    for (const auto& [name, problem] : stalled_) {
        if (!is_selected(name)) {
            add_lost_replica(*before_.find(name), problem);
        }
    }
}

/// An unhealthy replica is first: if it does not start, the failover candidates are untouched.
void RollingRestarter::order_members() {
    const std::string& leader = report_.old_leader;
    is_leader_first_ = is_selected(leader) &&
                       cluster_settings::lowers_limits(cluster_settings::pending_changes(
                           before_.find(leader)->pending_restart_reason, restart_.seen.config));
    std::ranges::stable_partition(report_.members, [&](const std::string& name) {
        if (name == leader) {
            return is_leader_first_;
        }
        return !is_healthy(before_, name) || stalled_.contains(name);
    });
}

void RollingRestarter::choose_candidate() {
    if (report_.members.back() != report_.old_leader || is_leader_first_) {
        return;
    }
    if (const auto candidate = session_.await_candidate(report_.scope)) {
        report_.candidate = candidate->name;
    } else {
        report_.findings.push_back(make_refusal(Finding::Kind::no_candidate, report_.old_leader,
                                                candidate.error().message));
    }
}

void RollingRestarter::check_files() {
    append(report_.findings, check_files_before(restart_, before_, session_.login(restart_.scope),
                                                session_.loop().options().accept.failed_checks));
}

void RollingRestarter::find_risks() {
    report_.summary = "restart " + escape_untrusted(joined(report_.members, ", then "));
    if (!report_.candidate.empty()) {
        report_.summary += " after a switchover, which interrupts writes for a few seconds";
    } else if (is_leader_first_) {
        report_.summary +=
            ". The leader comes first, because a replica cannot have lower limits. Writes are "
            "interrupted until it is running again";
    }
    std::vector<Finding>& findings = report_.findings;
    append(findings, findings_of(restart_));
    warning_kinds_ = change_rules::warning_kinds(restart_);
    append(findings, change_rules::timing_risks(restart_, before_,
                                                session_.loop().options().announce.has_value()));
    for (const std::string& name : report_.members) {
        const MemberHealth* member = before_.find(name);
        if (member == nullptr || cluster_settings::may_be_delayed(member->tags)) {
            continue;
        }
        if (stalled_.contains(name) || member->has_reason(problem_kind::not_streaming)) {
            findings.push_back(make_warning(Finding::Kind::not_streaming, name,
                                            escape_untrusted(name) +
                                                " is not streaming. If its restart does not repair "
                                                "that, the other members are not restarted"));
        }
    }
    const auto is_stalled = [&](const std::string& name) { return stalled_.contains(name); };
    const auto commits = report::commit_path(before_, restart_.seen.config).without(is_stalled);
    for (const std::string& name : report_.members) {
        const auto is_missing = [&](const std::string& other) {
            const bool stays_away =
                is_selected(other) && cluster_settings::may_be_delayed(before_.find(other)->tags);
            return other == name || stays_away;
        };
        if (name != report_.old_leader && !commits.without(is_missing).is_open()) {
            findings.push_back(blocked_commits(Finding::Severity::warning,
                                               "while " + escape_untrusted(name) + " restarts",
                                               commits));
        }
    }
    if (commits.mode() == report::CommitPath::Mode::named && !report_.candidate.empty() &&
        !commits.with_primary(report_.candidate).is_open()) {
        findings.push_back(blocked_commits(
            session_.loop().options().accept.failed_checks ? Finding::Severity::warning
                                                           : Finding::Severity::refusal,
            "when " + escape_untrusted(report_.candidate) + " is the primary", commits));
        findings.back().member = report_.candidate;
    }
    append(findings, change_rules::maintenance_risks(before_, session_.has_dcs()));
    if (!report_.candidate.empty()) {
        auto switchover = changer_.plan(report_.scope, switchover_to(report_.candidate)).value();
        warning_kinds_.merge(change_rules::warning_kinds(switchover));
        append(findings,
               changer_.preview_step(report_.scope, before_, std::move(switchover)).value());
    }
}

}  // namespace patroni::change_steps
