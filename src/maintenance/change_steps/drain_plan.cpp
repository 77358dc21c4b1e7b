// The part of Drainer that checks what is left while the host is down.
#include "advice/cluster_state.hpp"
#include "base/logging.hpp"
#include "base/text.hpp"
#include "change_rules/checks.hpp"
#include "change_steps/announced_change.hpp"
#include "change_steps/commit_check.hpp"
#include "change_steps/drain.hpp"
#include "change_steps/findings.hpp"
#include "change_steps/server_files.hpp"
#include "change_steps/stalled_replicas.hpp"
#include "observe/cluster_choice.hpp"
#include "observe/lag.hpp"
#include "report/standby_progress.hpp"

#include <patroni/types/diagnosis.hpp>

#include <algorithm>
#include <set>

namespace patroni::change_steps {
namespace {

constexpr std::chrono::milliseconds k_quorum_timeout{6000};

/// The messages of several clusters appear together.
std::string about(const DrainedMember& local, const std::string& text) {
    return escape_untrusted(local.scope) + ": " + text;
}

/// Reads the configuration only if the leader has a synchronous standby that Patroni has not
/// chosen.
report::CommitPath read_commit_path(Changer& changer, const std::string& cluster,
                                    const ClusterStatus& now) {
    if (now.sync || std::ranges::none_of(now.leader()->replication, observe::is_synchronous)) {
        return report::commit_path(now);
    }
    return report::commit_path(now, changer.plan(cluster, ChangeConfig{}).value().seen.config);
}

}  // namespace

Result<void> Drainer::plan() {
    try {
        host_.emplace(session_, task_, named_);
    } catch (const Failure& failure) {
        return failure.error();
    }
    report_.members = host_->members();
    check_source();
    check_quorum();
    if (find_refusal(report_.findings) != nullptr) {
        set_failed();
    } else {
        check_clusters();
    }
    if (session_.loop().is_stopped()) {
        return cancelled_early();
    }
    return {};
}

void Drainer::check_source() {
    const Seeds& seeds = session_.seeds();
    if (!session_.has_dcs()) {
        report_.findings.push_back(
            make_warning(Finding::Kind::not_checked, "",
                         "other clusters with a primary on " + host_->name() +
                             " are not listed, because the source is not a DCS"));
    }
    if (seeds.kind == Seeds::Kind::registrator && !host_->unlisted_leaders().empty()) {
        Finding finding =
            make_warning(Finding::Kind::not_checked, "",
                         "the leader of " + observe::some_scopes(host_->unlisted_leaders()) +
                             " was not found, and may be on " + host_->name() +
                             ". Check that registrator lists it");
        if (!session_.loop().options().accept.failed_checks) {
            finding.severity = Finding::Severity::refusal;
        }
        report_.findings.push_back(std::move(finding));
    }
    if (!host_->partial_view().empty()) {
        report_.findings.push_back(make_warning(Finding::Kind::not_checked, "",
                                                "other clusters may have a primary on " +
                                                    host_->name() + ". " + host_->partial_view()));
    }
    if (seeds.kind == Seeds::Kind::kubernetes && seeds.name_space != "*") {
        std::string_view names = seeds.name_space;
        names.remove_suffix(names.ends_with(',') ? 1 : 0);
        report_.findings.push_back(make_warning(
            Finding::Kind::not_checked, "",
            "only clusters in namespace " + escape_untrusted(names) + " were checked"));
    }
    if (!host_->skipped_clusters().empty()) {
        report_.findings.push_back(
            make_warning(Finding::Kind::other_clusters, "",
                         "leaders of other clusters stay on this host: " +
                             escape_untrusted(joined(host_->skipped_clusters()))));
    }
}

/// Without a quorum, Patroni demotes the primaries of all clusters in this DCS. In Kubernetes, the
/// DCS belongs to the control plane.
void Drainer::check_quorum() {
    using State = QuorumForecast::State;
    const auto& addresses = host_->addresses();
    if (session_.seeds().kind == Seeds::Kind::kubernetes || addresses.empty()) {
        return;
    }
    const auto forecast =
        forecast_quorum(session_.seeds(), {addresses.begin(), addresses.end()},
                        {.timeout = std::min(session_.request_timeout(), k_quorum_timeout),
                         .log = session_.client_options().log});
    if (forecast.state == State::unaffected) {
        return;
    }
    Finding finding = make_warning(Finding::Kind::dcs_quorum, "",
                                   "while " + host_->name() + " is down, " + forecast.message);
    finding.stops_cluster = forecast.state == State::lost && host_->has_managed_neighbours();
    if (forecast.state == State::kept) {
        finding.severity = Finding::Severity::note;
    } else if (finding.stops_cluster && !session_.loop().options().accept.downtime) {
        finding.severity = Finding::Severity::refusal;
        finding.message +=
            ". Patroni then demotes the primaries. Repair or add a node of etcd first, or pause "
            "the clusters";
    }
    report_.findings.push_back(std::move(finding));
}

void Drainer::check_clusters() {
    std::set<std::string> refused;
    for (DrainedMember& member : report_.members) {
        if (refused.contains(member.scope)) {
            continue;
        }
        try {
            check_cluster(member);
        } catch (const Failure& failure) {
            member.error = failure.error();
        }
        if (member.error || find_refusal(member.findings) != nullptr) {
            refused.insert(member.scope);
            set_failed();
        } else {
            member.can_be_replaced = member.is_leader;
        }
    }
}

/// Throws Failure.
void Drainer::check_cluster(DrainedMember& local) {
    const RunOptions& options = session_.loop().options();
    if (session_.loop().is_stopped()) {
        throw Failure(cancelled_early());
    }
    const ClusterStatus now = session_.status(local.scope).value();
    // Patroni can neither switch over, nor replace a synchronous standby, nor register a member
    // after its reboot.
    if (const ClusterProblem* alarm = advice::find_dcs_alarm(now)) {
        const std::string text = about(local, alarm->message);
        if (local.is_leader || !options.accept.failed_checks) {
            local.findings.push_back(make_refusal(Finding::Kind::dcs_unreachable, "", text));
            return;
        }
        local.findings.push_back(make_warning(Finding::Kind::dcs_unreachable, "", text));
    }
    if (const auto leader = advice::check_leader(now); !leader) {
        local.findings.push_back(
            is_led_elsewhere(local, now)
                ? make_warning(Finding::Kind::not_responding, *now.lock_holder,
                               "its leader " + escape_untrusted(*now.lock_holder) +
                                   " is on another host and does not respond, so the state of the "
                                   "others is unknown")
                : make_refusal(Finding::Kind::no_leader, "", about(local, leader.error().message)));
        return;
    }
    report_.has_paused_cluster = report_.has_paused_cluster || now.paused == true;
    if (local.is_leader && options.announce && now.paused == true) {
        local.findings.push_back(
            make_refusal(Finding::Kind::paused, "", std::string(k_not_announced_when_paused)));
        return;
    }
    auto no_candidate = local.is_leader ? choose_candidate(local) : std::nullopt;
    check_remaining_members(local, now);
    if (find_refusal(local.findings) != nullptr) {
        return;
    }
    append(local.findings, change_rules::maintenance_risks(now, session_.has_dcs()));
    if (no_candidate) {
        local.findings.push_back(*std::move(no_candidate));
    } else if (local.is_leader) {
        check_limits(local, now);
        check_switchover(local, now);
    } else {
        append(local.findings, check_files_of({local.member}, now, session_.login(local.scope),
                                              options.accept.failed_checks));
    }
}

/// True if the lock holder is on another host and no member can be reached from here. If other
/// members respond, the lock holder itself may have failed, and a drain could remove the only
/// failover candidate.
bool Drainer::is_led_elsewhere(const DrainedMember& local, const ClusterStatus& now) const {
    const MemberHealth* holder = now.find(now.lock_holder.value_or(""));
    return !local.is_leader && holder != nullptr && !host_->has(local.scope, *holder) &&
           now.verdict == Verdict::unknown &&
           std::ranges::none_of(now.members, advice::is_responding);
}

/// Returns the refusal if there is no candidate.
std::optional<Finding> Drainer::choose_candidate(DrainedMember& local) {
    const auto candidate = await_other_candidate(local.scope);
    const std::string from = about(local, "from " + escape_untrusted(local.member));
    if (!candidate) {
        const std::string& reason = candidate.error().message;
        local.findings.push_back(make_note(Finding::Kind::no_candidate, "", from + "; " + reason));
        return make_refusal(Finding::Kind::no_candidate, "", about(local, reason));
    }
    local.candidate = candidate->name;
    local.findings.push_back(make_note(Finding::Kind::new_leader, local.candidate,
                                       from + " to " + escape_untrusted(local.candidate)));
    local.findings.push_back(
        make_note(Finding::Kind::downtime, "", "writes are interrupted for a few seconds"));
    return std::nullopt;
}

void Drainer::check_remaining_members(DrainedMember& local, const ClusterStatus& now) {
    std::vector<Finding>& findings = local.findings;
    const auto is_local = [&](const MemberHealth& one) { return host_->has(local.scope, one); };
    const std::string while_down = "while " + host_->name() + " is down";
    const std::string leader = local.is_leader ? local.candidate : now.leader()->name;
    const auto is_copy = [&](const MemberHealth& member) {
        return report::may_receive_wal(member) && !is_local(member) && member.name != leader;
    };
    const auto stalled = find_stalled(session_.requests(), now, is_copy).value();
    for (const auto& [name, problem] : stalled) {
        findings.push_back(make_warning(Finding::Kind::not_streaming, name, problem));
    }
    const auto is_missing = [&](const std::string& name) {
        return is_local(*now.find(name)) || stalled.contains(name);
    };
    const report::CommitPath commits = read_commit_path(changer_, local.scope, now);
    if (!commits.with_primary(leader).without(is_missing).is_open()) {
        findings.push_back(
            blocked_commits(Finding::Severity::refusal, about(local, while_down), commits));
        return;
    }
    const auto copies = std::ranges::count_if(now.members, is_copy) - std::ssize(stalled);
    for (const ClusterProblem& problem : now.problems) {
        if (problem.severity == Severity::critical ||
            problem.kind == problem_kind::former_leader_unseen) {
            findings.push_back(
                make_warning(Finding::Kind::unhealthy, problem.member,
                             escape_untrusted(trim(problem.member + " " + problem.message))));
        }
    }
    for (const MemberHealth& member : now.members) {
        if (!member.healthy && !is_local(member) && !is_copy(member)) {
            findings.push_back(make_warning(Finding::Kind::unhealthy, member.name,
                                            escape_untrusted(member.name) + " is unhealthy"));
        }
    }
    const MemberHealth* remaining_leader = now.find(leader);
    if (std::ranges::all_of(now.members, is_local)) {
        findings.push_back(make_warning(
            Finding::Kind::downtime, "",
            "all members are on " + host_->name() + ": while it is down, so is the cluster"));
    } else if (copies == 0 && remaining_leader != nullptr && !is_local(*remaining_leader)) {
        findings.push_back(make_warning(
            Finding::Kind::no_standby, leader,
            while_down + ", " + escape_untrusted(leader) + " has the only copy of the data"));
    } else if (!local.is_leader) {
        findings.push_back(
            make_note(Finding::Kind::new_leader, leader,
                      about(local, escape_untrusted(leader) + " stays leader, with " +
                                       std::to_string(copies) + " other healthy replica" +
                                       (copies == 1 ? "" : "s"))));
    }
}

void Drainer::check_limits(DrainedMember& local, const ClusterStatus& now) {
    const MemberHealth* candidate = now.find(local.candidate);
    if (candidate == nullptr) {
        return;
    }
    if (const auto stopping = advice::standby_with_lower_limits(now, *candidate);
        !stopping.empty()) {
        local.findings.push_back(make_warning(
            Finding::Kind::lower_limits, stopping,
            escape_untrusted(stopping) + " needs a restart to raise its limits to those of " +
                escape_untrusted(local.candidate) + ", and will stop when that becomes leader"));
    }
}

/// An approval does not fix the candidate, which is chosen again when the switchover begins.
void Drainer::check_switchover(DrainedMember& local, const ClusterStatus& now) {
    const Switchover switchover{.candidate = local.candidate, .leader = local.member};
    OperationPlan plan = changer_.plan(local.scope, switchover).value();
    plan.status = now;
    // The quorum is no warning of a cluster, so the approval must name that risk itself.
    changer_.check_approval(plan, Value::Array{"drain", task_.host, plan.accept.downtime});
    append(local.findings, changer_.preview_step(local.scope, now, plan).value());
    if (find_refusal(local.findings) != nullptr) {
        return;
    }
    changer_.check_circumstances(
        plan, {local.findings, change_rules::warning_kinds(plan), std::nullopt, {}});
    if (plan.refusal) {
        local.findings.push_back(
            make_refusal(Finding::Kind::plan, "", about(local, plan.refusal->message)));
    }
}

}  // namespace patroni::change_steps
