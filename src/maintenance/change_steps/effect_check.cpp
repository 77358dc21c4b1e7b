#include "change_steps/effect_check.hpp"

#include "advice/cluster_state.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_rules/step_rules.hpp"
#include "change_steps/findings.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/leader_change.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "report/commit_path.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {
namespace {

using report::commit_path;
using report::CommitPath;
using std::chrono::steady_clock;

/// False for a change that happens later, or that touches no PostgreSQL.
bool acts_now(const OperationPlan& plan) {
    if (codec::changes_leader(plan)) {
        return !change_rules::is_scheduled_switchover(plan);
    }
    if (const auto* restart = std::get_if<RestartMembers>(&plan.action)) {
        return !restart->how.schedule;
    }
    if (const auto* pause = std::get_if<SetPause>(&plan.action)) {
        return !pause->on;
    }
    return !std::holds_alternative<CancelScheduledSwitchover>(plan.action) &&
           !std::holds_alternative<CancelRestarts>(plan.action) &&
           !std::holds_alternative<RemoveCluster>(plan.action);
}

/// False if commits are known to need no standby after the change.
bool may_need_standby(const OperationPlan& plan) {
    Value config = plan.seen.config;
    if (config.if_object() == nullptr) {
        return true;
    }
    if (const auto patch = change_rules::config_patch(plan);
        patch && patch->if_object() != nullptr) {
        cluster_settings::patch_config(config, *patch);
    }
    return CommitPath(plan.seen, config).mode() != CommitPath::Mode::asynchronous;
}

bool can_commit(const ClusterStatus& now) {
    const MemberHealth* primary = now.find(now.primary.value_or(""));
    const CommitPath& commits = commit_path(now);
    return primary != nullptr && advice::is_responding(*primary) && !commits.is_blocked() &&
           commits.lost_standby() == nullptr;
}

bool has_connection(const ClusterStatus& now, std::string_view state) {
    const MemberHealth* leader = now.leader();
    return leader != nullptr &&
           std::ranges::any_of(leader->replication, [&](const ReplicationConnection& standby) {
               return standby.state == state &&
                      observe::find_by_name_in_patroni(now, standby.application_name) != nullptr;
           });
}

/// True if the leader lists its connections, and none of them is a member.
bool lacks_follower(const ClusterStatus& now) {
    return now.leader() != nullptr && observe::lists_connections(*now.leader()) &&
           !has_connection(now, "streaming") && !has_connection(now, "catchup");
}

/// True if a second member is running besides the future leader, and connects without a delay.
bool expects_follower(const ClusterStatus& before) {
    const auto is_ready = [](const MemberHealth& member) {
        return advice::is_responding(member) && member.state == "running" &&
               !cluster_settings::may_be_delayed(member.tags) &&
               !cluster_settings::is_archive_replica(member.tags);
    };
    return !lacks_follower(before) && std::ranges::count_if(before.members, is_ready) > 1;
}

/// True if commits may be blocked, and waiting can tell. A standby that does not respond to this
/// host may stay unknown.
bool awaits_commits(const ClusterStatus& now) {
    return !commit_path(now).is_open() && !advice::has_writable_primary(now);
}

bool is_standby_coming(const ClusterStatus& now) {
    return has_connection(now, "catchup") || std::ranges::any_of(now.members, advice::is_starting);
}

/// Reports a bad effect of a change that was carried out.
void add_effect(ChangeReport& report, Finding effect, bool is_problem) {
    if (!is_problem) {
        report.warnings.push_back(std::move(effect));
    } else if (report.problem) {
        report.problem->message.insert(0, effect.message + ". Also, ");
    } else {
        effect.message +=
            ". The change was carried out, so do not repeat it: " + report.plan.summary;
        effect.message += effect.command.empty() ? "" : ". Find the cause";
        report.problem = std::move(effect);
    }
}

}  // namespace

EffectCheck::EffectCheck(Session& session, const OperationPlan& plan, std::vector<Finding> accepted)
    : session_(session),
      cluster_(ClusterName{plan.scope, plan.group}.text()),
      loop_wait_(cluster_settings::loop_wait(plan.seen.config)),
      accepted_(std::move(accepted)) {
    const ServerLogin login = session_.login(cluster_);
    if (!session_.loop().options().waits || !acts_now(plan) ||
        !(codec::changes_leader(plan) || may_need_standby(plan) || login.is_possible())) {
        return;
    }
    checks_commits_ = codec::changes_leader(plan);
    const auto before = plan.status ? Result<ClusterStatus>(*plan.status)
                                    : session_.status(cluster_, k_status_timeout, &plan.seen);
    if (!before) {
        return;
    }
    had_commits_ = can_commit(*before);
    checks_commits_ = checks_commits_ || (had_commits_ && may_need_standby(plan));
    had_follower_ = codec::changes_leader(plan) && expects_follower(*before);
    if (login.is_possible()) {
        std::set<std::string> members;
        for (const MemberHealth& member : before->members) {
            members.insert(member.name);
        }
        const bool is_reload = std::holds_alternative<ReloadMembers>(plan.action);
        LoginResults results = try_logins(members, *before, login, is_reload);
        if (is_reload) {
            before_ = *before;
            load_times_ = std::move(results.load_times);
        }
        logins_ = std::move(results.accepted);
        was_writable_ = results.has_writable_primary;
    }
}

bool EffectCheck::stays_blocked() {
    if (!checks_commits_) {
        return false;
    }
    await_standbys();
    has_waited_ = after_ && commit_path(*after_).is_blocked();
    return has_waited_;
}

void EffectCheck::judge(ChangeReport& report, std::optional<ClusterStatus> now) {
    if (!is_needed() || !report.outcome || report.outcome->kind != OutcomeKind::done) {
        return;
    }
    // The user does not depend on the remote login of Patroni's superuser.
    const ServerLogin login = session_.login(cluster_);
    const bool has_own_logins = !logins_.empty() && !login.is_configured;
    if (std::holds_alternative<ReloadMembers>(report.plan.action) && has_own_logins) {
        await_reload(report.plan, login);
    }
    if (!has_waited_) {
        after_ = std::move(now);
        await_standbys();
    }
    if (!after_) {
        report.warnings.push_back(
            make_warning(Finding::Kind::not_checked, "",
                         "the effect of the change was not checked: " + to_line(*error_)));
        return;
    }
    judge_commits(report);
    const LoginResults results = try_logins(logins_, *after_, login);
    judge_writes(report, results.read_only_primary);
    if (has_own_logins) {
        judge_logins(report, results);
    }
}

std::optional<std::string> EffectCheck::missing(const ClusterStatus& now) const {
    if (checks_commits_ && awaits_commits(now)) {
        return "no standby confirms commits yet";
    }
    if (had_follower_ && lacks_follower(now)) {
        return "no replica is streaming from the new leader yet";
    }
    return std::nullopt;
}

/// A replica notices a new leader in its next HA loop, and the leader chooses its synchronous
/// standby in the loop after that. While commits wait for a standby that is on its way, only the
/// time limit of the task applies.
void EffectCheck::await_standbys() {
    if (after_ && !missing(*after_)) {
        return;
    }
    const auto end = steady_clock::now() + k_reconnect_time + 2 * loop_wait_;
    const auto missing_for_now = [&](const ClusterStatus& now) {
        after_ = now;
        const bool is_slow = commit_path(now).is_blocked() && is_standby_coming(now);
        return steady_clock::now() < end || is_slow ? missing(now) : std::nullopt;
    };
    // `await` would retry an unreadable source until the time limit.
    const auto first = after_ ? Result<ClusterStatus>(*after_) : session_.status(cluster_);
    if (!first) {
        error_ = first.error();
    } else if (missing_for_now(*first)) {
        session_.loop().sleep(session_.reader().delay(cluster_));
        static_cast<void>(session_.await(cluster_, missing_for_now));
    }
}

/// Patroni reloads at the start of its next HA loop. Only PostgreSQL reports that.
void EffectCheck::await_reload(const OperationPlan& plan, const ServerLogin& login) {
    constexpr std::chrono::seconds k_login_interval{1};
    StepLoop& loop = session_.loop();
    const StepLoop::Waiting waiting(loop, "the reload");
    const auto end =
        steady_clock::now() + std::min<std::chrono::milliseconds>(
                                  loop_wait_ + std::chrono::seconds(2), loop.time_left() / 2);
    std::set<std::string> awaited = logins_;
    std::erase_if(awaited,
                  [&](const std::string& name) { return !change_rules::has_request(plan, name); });
    while (!awaited.empty() && steady_clock::now() < end) {
        loop.sleep(k_login_interval);
        if (loop.is_cancelled()) {
            return;
        }
        const LoginResults now = try_logins(awaited, before_, login, true);
        std::erase_if(awaited, [&](const std::string& name) {
            return now.refused.contains(name) ||
                   (now.load_times.contains(name) && load_times_.contains(name) &&
                    now.load_times.at(name) != load_times_.at(name));
        });
    }
}

void EffectCheck::judge_commits(ChangeReport& report) const {
    const ClusterStatus& now = *after_;
    const std::string leader = now.leader() != nullptr ? now.leader()->name : "";
    if (checks_commits_ && commit_path(now).is_blocked()) {
        const bool is_announced = std::ranges::any_of(accepted_, [&](const Finding& finding) {
            return finding.kind == Finding::Kind::no_standby && finding.member == leader;
        });
        add_effect(report,
                   {.kind = Finding::Kind::no_standby,
                    .severity = Finding::Severity::doubt,
                    .member = leader,
                    .message = "commits are blocked, because too few standbys confirm them to " +
                               in_quotes(leader),
                    .command = "doctor"},
                   had_commits_ && !is_announced);
    } else if (had_follower_ && lacks_follower(now)) {
        report.warnings.push_back(make_warning(
            Finding::Kind::no_standby, leader,
            "no replica is streaming from the new leader " + in_quotes(leader) +
                ", so it has the only copy of new commits. Find the cause with patctl doctor"));
    } else if (checks_commits_ && awaits_commits(now)) {
        report.warnings.push_back(make_warning(
            Finding::Kind::not_checked, leader,
            "commits may be blocked, because no standby was seen to confirm them. Check the "
            "status"));
    }
}

void EffectCheck::judge_writes(ChangeReport& report, const std::string& read_only_primary) const {
    if (!was_writable_ || read_only_primary.empty()) {
        return;
    }
    const bool is_announced =
        std::holds_alternative<ChangeConfig>(report.plan.action) &&
        std::ranges::count(accepted_, Finding::Kind::downtime, &Finding::kind) > 0;
    add_effect(report,
               make_warning(Finding::Kind::downtime, read_only_primary,
                            "the primary " + in_quotes(read_only_primary) +
                                " is read-only, because default_transaction_read_only is now on"),
               !is_announced);
}

void EffectCheck::judge_logins(ChangeReport& report, const LoginResults& results) const {
    if (results.refused.empty()) {
        return;
    }
    const bool is_edit = std::holds_alternative<ChangeConfig>(report.plan.action);
    const auto is_announced = [&](const auto& refusal) {
        return is_edit && std::ranges::any_of(accepted_, [&](const Finding& finding) {
                   return finding.kind == Finding::Kind::risk &&
                          (finding.member.empty() || finding.member == refusal.first);
               });
    };
    const auto& [member, reason] = *results.refused.begin();
    const std::string members =
        joined(results.refused, ", ", [](const auto& one) { return in_quotes(one.first); });
    add_effect(report,
               make_warning(Finding::Kind::unhealthy, member,
                            "PostgreSQL on " + members +
                                " refuses your login, which worked before the change: " + reason),
               !std::ranges::all_of(results.refused, is_announced));
}

}  // namespace patroni::change_steps
