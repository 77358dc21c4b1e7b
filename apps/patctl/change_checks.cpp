#include "patctl/change_checks.hpp"

#include "advice/candidate_choice.hpp"
#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace patctl {
namespace {

using patroni::ClusterStatus;
using patroni::in_quotes;
using patroni::MemberHealth;
using patroni::OperationPlan;
using patroni::Role;

using Texts = std::vector<std::string>;

/// Each check returns a text for each problem that it finds.
struct Check {
    Finding::Kind kind;
    Texts (*find)(const PlannedChange& change);
};
/// Checks one member that is restarted, reloaded or reinitialized. Empty: no problem.
struct MemberCheck {
    Finding::Kind kind;
    std::string (*find)(const PlannedChange& change, const MemberHealth& member);
};

std::string unresponsive_member(const PlannedChange&, const MemberHealth& member) {
    return patroni::advice::is_responding(member) ? ""
                                                  : in_quotes(member.name) + " is not responding";
}

std::string late_reinit(const PlannedChange& change, const MemberHealth& member) {
    const std::string problem = unresponsive_member(change, member);
    return problem.empty() ? ""
                           : problem +
                                 ", and could delete its data at any later time. Start or stop its "
                                 "Patroni first";
}

std::string reinit_of_primary(const PlannedChange&, const MemberHealth& member) {
    return member.role != Role::primary
               ? ""
               : in_quotes(member.name) +
                     (member.state == "running" ? " is running as primary" : " was the primary") +
                     ", and writes that only it has are lost";
}

std::string reinit_of_newer_timeline(const PlannedChange& change, const MemberHealth& member) {
    const MemberHealth* leader = change.now.leader();
    return leader == nullptr || !leader->timeline || member.timeline <= leader->timeline
               ? ""
               : in_quotes(member.name) + " is on timeline " + std::to_string(*member.timeline) +
                     ", but the leader is on " + std::to_string(*leader->timeline) +
                     ". It may have commits that the leader lost. Save its data first";
}

std::string reinit_without_stream(const PlannedChange&, const MemberHealth& member) {
    return !member.has_reason("not_streaming")
               ? ""
               : in_quotes(member.name) +
                     " is not streaming. If the cause is a wrong password or pg_hba.conf, the copy "
                     "fails as well, after its data was deleted. Check its PostgreSQL log first";
}

std::string second_primary(const PlannedChange& change, const MemberHealth& member) {
    return !patroni::advice::starts_as_second_primary(change.now, member)
               ? ""
               : in_quotes(member.name) +
                     " was the primary, and would start as a second primary while the cluster is "
                     "paused. After a resume, Patroni makes it a replica:  " +
                     change.command_line("resume");
}

constexpr std::array k_member_checks = {MemberCheck{Finding::doubt, unresponsive_member},
                                        MemberCheck{Finding::refusal, second_primary}};
constexpr std::array k_reinit_member_checks = {
    MemberCheck{Finding::refusal, late_reinit}, MemberCheck{Finding::doubt, reinit_of_primary},
    MemberCheck{Finding::doubt, reinit_of_newer_timeline},
    MemberCheck{Finding::refusal, second_primary},
    MemberCheck{Finding::warning, reinit_without_stream}};

Texts no_remaining_candidate(const PlannedChange& change) {
    const auto& requests = change.plan.requests;
    if (std::ranges::any_of(change.now.members, [&](const MemberHealth& member) {
            return member.can_take_over.value_or(false) &&
                   std::ranges::count(requests, member.name, &patroni::PlannedRequest::member) == 0;
        })) {
        return {};
    }
    return {"there is no failover candidate until it is rebuilt"};
}

Texts slow_shutdown(const PlannedChange& change) {
    const bool is_leader_restarted = std::ranges::any_of(
        change.plan.requests,
        [&](const auto& request) { return change.now.is_led_by(request.member); });
    if (!is_leader_restarted ||
        std::ranges::all_of(change.now.members, &patroni::advice::is_responding)) {
        return {};
    }
    return {
        "the leader shuts down only after its replicas have received all WAL. A hung replica "
        "delays this by up to wal_sender_timeout, and the cluster accepts no writes meanwhile"};
}

Texts general_risks(const PlannedChange& change) {
    return risks_of(change.plan, change.now, change.is_announced);
}

bool is_immediate_switchover(const PlannedChange& change) {
    return std::holds_alternative<patroni::SwitchLeader>(change.plan.action) &&
           !change.plan.leader_request->scheduled_at;
}

bool is_eligible(const MemberHealth& member) {
    return member.takes_switchover && !member.has_reason("lagging");
}

const MemberHealth* candidate_of(const PlannedChange& change) {
    const auto& candidate = change.plan.leader_request->candidate;
    return candidate ? change.now.find(*candidate) : nullptr;
}

Texts unreachable_dcs(const PlannedChange& change) {
    return std::ranges::any_of(change.now.problems, &patroni::advice::is_dcs_loss)
               ? Texts{render::safe(change.now.succession)}
               : Texts();
}

/// In Kubernetes, pods are often out of reach. The lock shows that the Patroni of the leader is
/// running, and the request goes through the DCS.
bool is_out_of_reach(const ClusterStatus& now) {
    const MemberHealth* holder = now.lock_holder ? now.find(*now.lock_holder) : nullptr;
    return holder != nullptr && holder->pod && holder->pod->state == "Running" &&
           std::ranges::none_of(now.members, &patroni::advice::is_responding);
}

Texts missing_leader(const PlannedChange& change) {
    if (is_out_of_reach(change.now)) {
        return {};
    }
    const auto leader = patroni::advice::check_leader(change.now);
    return leader || !is_immediate_switchover(change) ? Texts() : Texts{leader.error().message};
}

Texts running_candidate(const PlannedChange& change) {
    const MemberHealth* candidate = candidate_of(change);
    return candidate != nullptr && candidate->role == Role::primary && candidate->state == "running"
               ? Texts{in_quotes(candidate->name) +
                       " is already running as primary. Stop the wrong primary first"}
               : Texts();
}

Texts candidate_without_stream(const PlannedChange& change) {
    const auto& candidate = change.plan.leader_request->candidate;
    const MemberHealth* next = candidate ? candidate_of(change) : change.now.heir();
    if (!is_immediate_switchover(change) || next == nullptr || !next->has_reason("not_streaming") ||
        change.await_streaming(candidate)) {
        return {};
    }
    const auto other = patroni::advice::choose_candidate(change.now, &is_eligible);
    return {in_quotes(next->name) +
            " is not streaming from the leader, so a switchover could lose data: it " +
            patroni::advice::missing_wal_text(*next) +
            (other ? ". Use another candidate:  " + change.command_line("switchover") +
                         " --candidate " + patroni::shell_word(other->name)
                   : ". Find the cause first:  " + change.command_line("doctor"))};
}

Texts ineligible_candidate(const PlannedChange& change) {
    const ClusterStatus& now = change.now;
    const MemberHealth* candidate = candidate_of(change);
    if (candidate != nullptr && candidate->pod && candidate->pod->state == "Terminating") {
        return {"the pod of " + in_quotes(candidate->name) + " is being deleted"};
    }
    if (candidate != nullptr && !patroni::advice::is_responding(*candidate)) {
        return {in_quotes(candidate->name) +
                " does not respond to this host; Patroni may still reach it"};
    }
    if (candidate != nullptr && candidate->can_take_over == false &&
        (candidate->state != "running" || candidate->watchdog_failed)) {
        return {"Patroni will not promote " + in_quotes(candidate->name) + ": it " +
                candidate->obstacle};
    }
    const bool is_failover = std::holds_alternative<patroni::FailOver>(change.plan.action);
    const bool is_refused = is_failover ? candidate != nullptr && candidate->has_reason("lagging")
                            : candidate != nullptr ? !candidate->takes_switchover
                                                   : !now.takes_switchover;
    return now.leader() != nullptr && !change.plan.leader_request->scheduled_at && is_refused
               ? Texts{"Patroni will refuse it: " +
                       patroni::advice::ineligible_reasons(now, candidate)}
               : Texts();
}

/// Prefers the candidate of the failover.
Texts possible_switchover(const PlannedChange& change) {
    const ClusterStatus& now = change.now;
    if (now.leader() == nullptr || !patroni::advice::check_leader(now)) {
        return {};
    }
    auto next = patroni::advice::choose_candidate(now, [&](const MemberHealth& member) {
        return member.name == change.plan.leader_request->candidate && is_eligible(member);
    });
    next = next ? next : patroni::advice::choose_candidate(now, is_eligible);
    return next ? Texts{in_quotes(now.leader()->name) + " is running. A switchover to " +
                        in_quotes(next->name) + " is the safer way to replace it"}
                : Texts();
}

Texts old_primaries(const PlannedChange& change) {
    Texts texts = patroni::advice::fencing_lines(change.now);
    if (std::string line = patroni::advice::starting_line(change.now); !line.empty()) {
        texts.insert(texts.begin(), std::move(line));
    }
    if (change.now.primaries_seen.size() > 1) {
        texts.push_back(
            "split brain: several members are running as primary: " +
            patroni::joined(change.now.primaries_seen) +
            ". A failover does not stop a primary without the leader lock. Stop it first");
    }
    return texts;
}

Texts demoted_primaries(const PlannedChange& change) {
    Texts texts;
    for (const std::string& member : change.now.primaries_seen) {
        if (change.now.primaries_seen.size() > 1 && member != change.now.lock_holder) {
            texts.push_back(in_quotes(member) +
                            " is running as primary without the leader lock. Patroni will make it "
                            "a replica, and writes that only it has are lost. Save them first");
        }
    }
    return texts;
}

Texts promotion(const PlannedChange& change) {
    if (change.now.leader() != nullptr || !change.now.primaries_seen.empty()) {
        return {};
    }
    const MemberHealth* next = change.now.heir();
    return {next != nullptr ? "the cluster has no leader. After the resume, Patroni promotes a "
                              "failover candidate, probably " +
                                  in_quotes(next->name)
                            : "the cluster has no leader and no failover candidate, so it will "
                              "still accept no writes"};
}

Texts unmanaged_primaries(const PlannedChange& change) {
    Texts texts;
    for (const MemberHealth& member : change.now.members) {
        if (change.now.leader() == nullptr && member.postgres_listens == true &&
            !patroni::advice::is_responding(member)) {
            texts.push_back(in_quotes(member.name) +
                            " may still accept writes while its Patroni is stopped. Patroni will "
                            "promote another member, and these writes are lost. Start its Patroni "
                            "first");
        }
    }
    return texts;
}

/// Pods keep the keys of stopped members, so only a response shows that the cluster is running.
Texts running_members(const PlannedChange& change) {
    const auto member = std::ranges::find_if(change.now.members, &patroni::advice::is_responding);
    return member != change.now.members.end()
               ? Texts{"the cluster is running: " + in_quotes(member->name) +
                       " responds. Stop Patroni on its members first, or delete the keys anyway: "
                       " " +
                       change.command_line("remove") + " --anyway"}
               : Texts();
}

constexpr std::array k_reinit_checks = {Check{Finding::warning, no_remaining_candidate}};
constexpr std::array k_restart_checks = {Check{Finding::doubt, slow_shutdown},
                                         Check{Finding::warning, general_risks}};
constexpr std::array k_switchover_checks = {
    Check{Finding::refusal, unreachable_dcs},    Check{Finding::refusal, missing_leader},
    Check{Finding::refusal, running_candidate},  Check{Finding::refusal, candidate_without_stream},
    Check{Finding::doubt, ineligible_candidate}, Check{Finding::warning, general_risks}};
constexpr std::array k_failover_checks = {
    Check{Finding::refusal, unreachable_dcs},     Check{Finding::refusal, running_candidate},
    Check{Finding::doubt, ineligible_candidate},  Check{Finding::warning, general_risks},
    Check{Finding::warning, possible_switchover}, Check{Finding::doubt, old_primaries}};
constexpr std::array k_resume_checks = {Check{Finding::doubt, demoted_primaries},
                                        Check{Finding::warning, promotion},
                                        Check{Finding::doubt, unmanaged_primaries}};
constexpr std::array k_removal_checks = {Check{Finding::refusal, running_members}};

struct CheckList {
    std::span<const MemberCheck> member_checks = {};
    std::span<const Check> checks = {};
};

/// Selects the checks for an action that is not refused.
struct ChecksFor {
    const OperationPlan& plan;

    CheckList operator()(const patroni::SwitchLeader&) const { return {{}, k_switchover_checks}; }
    CheckList operator()(const patroni::FailOver&) const { return {{}, k_failover_checks}; }
    CheckList operator()(const patroni::RestartMembers&) const {
        return {k_member_checks, k_restart_checks};
    }
    CheckList operator()(const patroni::ReinitializeMembers&) const {
        return {k_reinit_member_checks, k_reinit_checks};
    }
    CheckList operator()(const patroni::ReloadMembers&) const { return {k_member_checks, {}}; }
    CheckList operator()(const patroni::CancelRestarts&) const { return {k_member_checks, {}}; }
    CheckList operator()(const patroni::SetPause& action) const {
        return {{}, action.on ? std::span<const Check>() : k_resume_checks};
    }
    CheckList operator()(const patroni::RemoveCluster& action) const {
        const bool is_needed = !action.anyway && !plan.seen.members.empty();
        return {{}, is_needed ? k_removal_checks : std::span<const Check>()};
    }
    template <class Other>
    CheckList operator()(const Other&) const {
        return {};
    }
};

CheckList checks_for(const OperationPlan& plan) {
    return plan.refusal ? CheckList() : std::visit(ChecksFor{plan}, plan.action);
}

std::optional<Finding> check_member(const PlannedChange& change, const std::string& name,
                                    std::span<const MemberCheck> checks) {
    MemberHealth unknown;
    unknown.name = name;
    const MemberHealth* member = change.now.find(name);
    for (const MemberCheck& check : checks) {
        std::string text = check.find(change, member != nullptr ? *member : unknown);
        if (!text.empty()) {
            return Finding{check.kind, std::move(text)};
        }
    }
    return std::nullopt;
}

/// Without a named candidate, Patroni may promote any eligible member: it compares only received
/// WAL positions.
void add_replay_risks(const OperationPlan& plan, const ClusterStatus& now,
                      std::vector<std::string>& risks) {
    const auto& candidate = plan.leader_request->candidate;
    for (const MemberHealth& member : now.members) {
        const bool is_eligible =
            candidate ? member.name == *candidate : member.can_take_over == true;
        if (is_eligible && member.replays_late()) {
            risks.push_back(patroni::advice::late_replay_line(member));
        }
    }
}

/// Patroni starts a change by the clock of the member that carries it out.
void add_clock_risk(const MemberHealth* member, const std::string& what,
                    std::vector<std::string>& risks) {
    const auto lag = member != nullptr ? member->clock_lag.value_or(std::chrono::seconds(0))
                                       : std::chrono::seconds(0);
    if (lag.count() != 0) {
        risks.push_back("the clock of " + in_quotes(member->name) + " is " +
                        patroni::duration_text(std::chrono::abs(lag)) +
                        (lag.count() > 0 ? " behind" : " ahead of") + " this host: the " + what +
                        " will start that much " +
                        (lag.count() > 0 ? "later" : "earlier, or Patroni refuses the time"));
    }
}

}  // namespace

bool needs_checks(const OperationPlan& plan) {
    const CheckList list = checks_for(plan);
    return !list.member_checks.empty() || !list.checks.empty();
}

std::vector<Finding> check_change(const PlannedChange& change) {
    std::vector<Finding> findings;
    const CheckList list = checks_for(change.plan);
    for (const auto& request : change.plan.requests) {
        if (auto finding = check_member(change, request.member, list.member_checks)) {
            findings.push_back(*std::move(finding));
        }
    }
    for (const Check& check : list.checks) {
        if (std::ranges::count(findings, Finding::refusal, &Finding::kind) > 0) {
            break;
        }
        for (std::string& text : check.find(change)) {
            findings.push_back({check.kind, std::move(text)});
        }
    }
    return findings;
}

std::vector<std::string> risks_of(const OperationPlan& plan, const ClusterStatus& now,
                                  bool is_announced) {
    std::vector<std::string> risks;
    if (plan.leader_request) {
        add_replay_risks(plan, now, risks);
        if (plan.leader_request->scheduled_at || is_announced) {
            add_clock_risk(now.leader(), "switchover", risks);
        }
    }
    const auto* restart = std::get_if<patroni::RestartMembers>(&plan.action);
    if (restart != nullptr && (restart->how.schedule || is_announced)) {
        for (const auto& request : plan.requests) {
            add_clock_risk(now.find(request.member), "restart", risks);
        }
    }
    return risks;
}

std::vector<std::string> maintenance_risks(const ClusterStatus& now, bool has_dcs) {
    std::vector<std::string> risks;
    if (!has_dcs && std::ranges::count(now.members, Role::gone, &MemberHealth::role) == 0) {
        risks.push_back(std::to_string(now.members.size()) +
                        " members are known from the REST API, which does not list members whose "
                        "Patroni is stopped");
    }
    if (now.paused == true) {
        risks.emplace_back(
            "the cluster is paused: there is no automatic failover, and Patroni does not start "
            "PostgreSQL after a reboot");
    }
    return risks;
}

}  // namespace patctl
