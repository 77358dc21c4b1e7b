#include "advice/next_commands.hpp"

#include "advice/candidate_choice.hpp"
#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "advice/survivors.hpp"
#include "base/text.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/member_tags.hpp"
#include "report/commit_path.hpp"
#include "report/problem_kinds.hpp"
#include "report/standby_progress.hpp"

#include <algorithm>
#include <utility>

namespace patroni::advice {
namespace {

using report::Remedy;

/// Several remedies are suggested in this order.
std::vector<std::pair<Remedy, NextCommand>> remedy_commands(const ClusterStatus& cluster) {
    return {{Remedy::doctor, find_cause()},
            {Remedy::explain, {"See why each member cannot take over", "explain"}},
            {Remedy::end_strict_mode,
             {"Check the change that unblocks commits",
              "edit-config " + settings_without_strict_mode(cluster), true}},
            {Remedy::flush_switchover,
             {"Check how to cancel the switchover", "flush switchover", true}},
            {Remedy::promote_cluster,
             {"Check the promotion of this cluster", "promote-cluster", true}}};
}

Remedy remedy_of(const ClusterStatus& cluster, const ClusterProblem& problem) {
    const report::ProblemKind* row = report::find_problem_kind(problem.kind);
    if (row == nullptr) {
        return Remedy::none;
    }
    if (row->remedy == Remedy::end_strict_mode &&
        !report::commit_path(cluster).is_blocked_by_strict_mode()) {
        return Remedy::none;
    }
    // The promotion of the site that was just demoted would undo the move.
    if (row->remedy == Remedy::promote_cluster &&
        std::ranges::none_of(cluster.partners, &PartnerStatus::is_upstream)) {
        return Remedy::none;
    }
    // A requested switchover may only be in progress.
    const bool is_early = row->remedy == Remedy::flush_switchover && problem.is_pending();
    return is_early ? Remedy::none : row->remedy;
}

constexpr std::size_t k_max_steps = 4;

class CommandList {
public:
    explicit CommandList(const ClusterStatus& cluster) : cluster_(cluster) {}

    std::vector<NextCommand> commands() {
        add_leader_commands();
        add_remedies();
        add_member_commands();
        return std::move(commands_);
    }

private:
    void add(NextCommand command) {
        if (std::ranges::count(commands_, command.words, &NextCommand::words) == 0) {
            commands_.push_back(std::move(command));
        }
    }
    void add_restart(const std::string& arguments) {
        add({"Check the restart", "restart " + arguments, true});
    }

    void add_leader_commands() {
        const bool has_no_leader = cluster_.verdict == Verdict::no_leader;
        if (const auto* stopped = stopped_leader(cluster_)) {
            add_restart(shell_word(stopped->name));
        } else if (cluster_.leader() == nullptr && awaits_failover(cluster_)) {
            add({"Wait for the next primary", "wait --for primary"});
            if (cluster_.starting_leader() != nullptr) {
                add(find_cause());  // In a crash loop, the wait does not end.
            }
        }
        if (is_paused() &&
            (has_no_leader || cluster_.verdict == Verdict::split || has_former_leader())) {
            add({"Check what Patroni does when the pause ends", "resume", true});
        }
        if (const auto* member = manual_successor(cluster_)) {
            add_failover(*member);
        }
    }

    void add_failover(const MemberHealth& candidate) {
        const MemberHealth* survivor = survivor_ahead_of(cluster_, candidate);
        const MemberHealth& best = survivor != nullptr ? *survivor : candidate;
        if (cluster_settings::allows_promotion(best.tags)) {
            add({"Check what a manual failover would lose",
                 "failover --candidate " + shell_word(best.name), true});
        } else {
            add({"See how to keep the commits of " + escape_untrusted(best.name), "explain"});
        }
    }

    void add_remedies() {
        const auto needed = [&](const ClusterProblem& one) { return remedy_of(cluster_, one); };
        for (const auto& [remedy, command] : remedy_commands(cluster_)) {
            if (std::ranges::count(cluster_.problems, remedy, needed) > 0) {
                add(command);
            }
        }
    }

    void add_member_commands() {
        const auto stopped = std::ranges::find_if(
            cluster_.members, [&](const MemberHealth& member) { return needs_restart(member); });
        if (stopped != cluster_.members.end()) {
            add_restart(shell_word(stopped->name));
        }
        // A rolling restart needs a candidate and the DCS for its switchover.
        const bool can_restart = cluster_.members.size() == 1 || cluster_.takes_switchover;
        if (can_restart && cluster_.failsafe != true && are_all_running(cluster_) &&
            report::commit_path(cluster_).is_open() &&
            std::ranges::count(cluster_.members, std::optional(true),
                               &MemberHealth::pending_restart) > 0) {
            add_restart("--pending --rolling");
        }
    }

    bool is_paused() const { return cluster_.paused == true; }

    /// Unless the cluster is paused, Patroni tries a start in each HA loop, even after a failed
    /// one. It refuses a restart in the meantime.
    bool needs_restart(const MemberHealth& member) const {
        if (starts_as_primary(cluster_, member) &&
            cluster_.has_problem(problem_kind::leader_unseen)) {
            return false;
        }
        return is_paused() && member.has_reason(problem_kind::not_running) &&
               !is_starting(member) && !starts_as_second_primary(cluster_, member);
    }

    bool has_former_leader() const {
        return std::ranges::any_of(cluster_.members, [&](const MemberHealth& member) {
            return starts_as_second_primary(cluster_, member);
        });
    }

    const ClusterStatus& cluster_;
    std::vector<NextCommand> commands_;
};

/// A switchover or failover to `next`, or why it would fail.
Advice change_to(const ClusterStatus& cluster, const MemberHealth& next) {
    const MemberHealth* leader = cluster.leader();
    const std::string name = escape_untrusted(next.name);
    if (leader != nullptr && next.has_reason(problem_kind::not_streaming)) {
        return {"A switchover could lose data: " + name + " is not streaming from " +
                escape_untrusted(leader->name)};
    }
    if (const auto ended = check_end_of_failsafe(cluster, next); !ended) {
        return {"A switchover would stop writes: " + ended.error().message};
    }
    if (const MemberHealth* survivor = survivor_ahead_of(cluster, next)) {
        return {"Take care: " + avoidable_loss_text(next, *survivor)};
    }
    if (const std::string pause = report::paused_promotion(next); !pause.empty()) {
        return {"Take care: " + pause};
    }
    // Some versions refuse a named candidate, and need several eligible members.
    const bool is_named = leader == nullptr || next.takes_switchover;
    if (!is_named && !cluster.takes_switchover) {
        return {"Patroni refuses a switchover: " + ineligible_reasons(cluster, nullptr)};
    }
    const std::string arguments =
        (is_named ? " --candidate " + shell_word(next.name) : "") + " --dry-run";
    if (leader != nullptr) {
        // One status cannot tell a usual lag from a connection that carries nothing.
        return {name + " " + missing_wal_text(next) +
                    ". A switchover first checks that it receives the WAL of " +
                    escape_untrusted(leader->name) + ", then closes all connections there",
                "switchover" + arguments};
    }
    const std::string wait =
        awaits_failover(cluster) ? "Wait for the automatic failover. If it does not happen: " : "";
    return {wait + "A failover loses everything that the candidate has not received",
            "failover" + arguments};
}

}  // namespace

/// In quorum mode, Patroni before 5.0 keeps `ANY 1 (*)` until a member streams, even without strict
/// mode.
std::string settings_without_strict_mode(const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    const bool keeps_waiting =
        cluster.sync && cluster.sync->quorum_mode &&
        (leader == nullptr || !cluster_settings::is_5_or_later(leader->patroni_version));
    return keeps_waiting ? "synchronous_mode=true synchronous_mode_strict=false"
                         : "synchronous_mode_strict=false";
}

NextCommand find_cause() {
    return {"Find the cause", "doctor"};
}

std::vector<NextCommand> next_commands(const ClusterStatus& cluster) {
    // Without the DCS, no change is possible.
    if (has_dcs_problem(cluster)) {
        return {find_cause()};
    }
    auto commands = CommandList(cluster).commands();
    commands.resize(std::min(commands.size(), k_max_steps));
    // Only the user can decide which site gives up its commits.
    if (commands.empty() && !cluster.has_problem(problem_kind::writable_partner)) {
        commands.push_back(find_cause());
    }
    return commands;
}

std::optional<Advice> leader_change_advice(const ClusterStatus& cluster) {
    if (const std::string mismatch = lock_mismatch(cluster); !mismatch.empty()) {
        return Advice{"A switchover is not possible: " + mismatch};
    }
    if (const MemberHealth* stopped = stopped_leader(cluster)) {
        return Advice{
            "Start PostgreSQL on " + escape_untrusted(stopped->name) + " again; it has all data",
            "restart --member " + shell_word(stopped->name) + " --dry-run"};
    }
    // A failover beside a running primary causes a split brain.
    const bool may_cause_split = cluster.primaries_seen.size() > 1 ||
                                 (cluster.leader() == nullptr && !fencing_lines(cluster).empty());
    const bool has_dcs = !has_dcs_problem(cluster) && !cluster.has_problem(problem_kind::failsafe);
    const MemberHealth* next = cluster.heir() != nullptr ? cluster.heir() : last_resort(cluster);
    if (next == nullptr || !has_dcs || may_cause_split || !starting_line(cluster).empty()) {
        return std::nullopt;
    }
    return change_to(cluster, *next);
}

std::vector<std::string> leader_change_warnings(const ClusterStatus& cluster) {
    std::vector<std::string> warnings;
    for (const MemberHealth* member : cluster.successors()) {
        if (*member->can_take_over && member->replays_late()) {
            warnings.push_back(late_replay_line(*member));
        }
    }
    if (std::string line = starting_line(cluster); !line.empty()) {
        warnings.push_back(std::move(line));
    }
    return warnings;
}

}  // namespace patroni::advice
