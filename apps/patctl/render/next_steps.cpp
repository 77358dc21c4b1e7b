#include "patctl/render/next_steps.hpp"

#include "codec/setting_value.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

namespace patctl::render {
namespace {

using patroni::ClusterProblem;
using patroni::ClusterStatus;
using patroni::MemberHealth;

/// A command for one kind of problem: `patctl COMMAND SOURCE SCOPE ARGUMENTS`.
struct Remedy {
    std::string_view problem;
    std::string_view command;
    std::string_view arguments = {};
};
constexpr std::array k_remedies = {
    Remedy{"no_answer", "doctor"},
    Remedy{"gone", "doctor"},
    Remedy{"leader_unseen", "doctor"},
    Remedy{"tls_failed", "doctor"},
    Remedy{"not_streaming", "doctor"},
    Remedy{"replay_lag", "doctor"},
    Remedy{"no_candidate", "explain"},
    Remedy{"writes_wait", "edit-config", "synchronous_mode_strict=false --dry-run"},
    Remedy{"switchover_overdue", "flush", "switchover --dry-run"},
    Remedy{"switchover_waits", "flush", "switchover --dry-run"},
    // Doctor knows whether a reinit helps, which deletes the data.
    Remedy{"other_timeline", "doctor"},
};

constexpr std::size_t k_max_steps = 4;

/// The commands for a cluster whose source responds. `target` has the source and the cluster.
class CommandList {
public:
    CommandList(const ClusterStatus& cluster, std::string target)
        : cluster_(cluster), target_(std::move(target)) {}

    std::vector<std::string> commands() {
        add_leader_commands();
        add_remedies();
        add_member_commands();
        return std::move(commands_);
    }

private:
    void add(std::string_view command, const std::string& arguments) {
        std::string line = "patctl " + std::string(command) + target_ + arguments;
        if (std::ranges::count(commands_, line) == 0) {
            commands_.push_back(std::move(line));
        }
    }
    void add_for(std::string_view command, const MemberHealth& member) {
        const std::string option = command == "failover" ? " --candidate " : " ";
        add(command, option + shell_word(member.name) + " --dry-run");
    }

    void add_leader_commands() {
        const bool has_no_leader = cluster_.verdict == patroni::Verdict::no_leader;
        if (const auto* stopped = stopped_leader(cluster_)) {
            add_for("restart", *stopped);
        } else if (cluster_.leader() == nullptr && awaits_failover(cluster_)) {
            add("wait", " --for primary");
        }
        if (is_paused() &&
            (has_no_leader || cluster_.verdict == patroni::Verdict::split || has_former_leader())) {
            add("resume", " --dry-run");
        }
        if (const auto* member = last_resort(cluster_)) {
            add_for("failover", *member);
        }
        if (is_paused() && has_no_leader && cluster_.heir() != nullptr) {
            add_for("failover", *cluster_.heir());
        }
    }

    void add_remedies() {
        for (const Remedy& remedy : k_remedies) {
            // A requested switchover may only be in progress. Strict mode is not the cause if
            // commits wait for a certain member.
            if (std::ranges::any_of(cluster_.problems, [&](const ClusterProblem& problem) {
                    return problem.kind == remedy.problem &&
                           (remedy.command != "flush" || !problem.is_pending()) &&
                           (problem.kind != "writes_wait" || problem.member.empty());
                })) {
                add(remedy.command,
                    (remedy.arguments.empty() ? "" : " ") + std::string(remedy.arguments));
            }
        }
    }

    void add_member_commands() {
        const auto stopped = std::ranges::find_if(
            cluster_.members, [&](const MemberHealth& member) { return needs_restart(member); });
        if (stopped != cluster_.members.end()) {
            add_for("restart", *stopped);
        }
        // A rolling restart needs a candidate for its switchover.
        const bool can_restart = cluster_.members.size() == 1 || cluster_.takes_switchover;
        if (can_restart && are_all_running(cluster_) &&
            std::ranges::count(cluster_.members, std::optional(true),
                               &MemberHealth::pending_restart) > 0) {
            add("restart", " --pending --rolling --dry-run");
        }
    }

    bool is_paused() const { return cluster_.paused == true; }

    /// Unless the cluster is paused, Patroni tries a start in each HA loop, even after a failed
    /// one. It refuses a restart in the meantime.
    bool needs_restart(const MemberHealth& member) const {
        return is_paused() && member.has_reason("not_running") && !is_starting(member) &&
               !starts_as_second_primary(cluster_, member);
    }

    bool has_former_leader() const {
        return std::ranges::any_of(cluster_.members, [&](const MemberHealth& member) {
            return starts_as_second_primary(cluster_, member);
        });
    }

    const ClusterStatus& cluster_;
    std::string target_;
    std::vector<std::string> commands_;
};

/// For members that are listed only because this host has seen them before. It is no next step,
/// because it would hide a member that has failed.
std::string removal_hints(const ClusterStatus& cluster, const StatusStyle& style) {
    std::string hints;
    for (const MemberHealth& gone : cluster.members) {
        if (gone.role == patroni::Role::gone && !gone.may_have_led &&
            !gone.named_by.starts_with('/')) {
            hints += "Only if you have removed " + safe(gone.name) + " for good: patctl status" +
                     safe(style.source) + " " + shell_word(cluster.scope) + " --forget " +
                     shell_word(gone.name) + "\n";
        }
    }
    return hints;
}

}  // namespace

bool awaits_failover(const ClusterStatus& cluster) {
    return cluster.paused != true && cluster.primaries_seen.empty() &&
           std::ranges::any_of(cluster.members, &MemberHealth::takes_over);
}

bool are_all_running(const ClusterStatus& cluster) {
    return std::ranges::all_of(cluster.members, [](const MemberHealth& member) {
        return member.role_source == patroni::FactSource::live && member.state == "running";
    });
}

std::vector<std::string> next_commands(const ClusterStatus& worst, bool is_only,
                                       const StatusStyle& style) {
    const std::string source = safe(style.source);
    const std::string named = style.scope ? " " + shell_word(*style.scope) : std::string();
    // Without the DCS, no change is possible.
    if (std::ranges::any_of(worst.problems, [](const ClusterProblem& problem) {
            return problem.kind.starts_with("store_");
        })) {
        return {"patctl doctor" + source + named};
    }
    const bool is_unresponsive = std::ranges::count(worst.problems, std::string("nobody_answered"),
                                                    &ClusterProblem::kind) > 0;
    if (is_unresponsive && !style.detour.empty()) {
        return {"patctl status" + source + named + style.detour};
    }
    if (is_only && !worst.scope.empty() && !worst.problems.empty()) {
        const std::string target = source + " " + shell_word(worst.scope);
        auto steps = CommandList(worst, target).commands();
        steps.resize(std::min(steps.size(), k_max_steps));
        return steps.empty() ? std::vector{"patctl doctor" + target} : steps;
    }
    return {"patctl status" + source + named + " -v"};
}

std::string next_steps(const ClusterStatus& worst, bool is_only, const StatusStyle& style) {
    auto steps = next_commands(worst, is_only, style);
    if (steps.size() == 1 && steps.front().starts_with("patctl status")) {
        // A list of members does not lead to other clusters.
        const bool is_list = style.source.starts_with(" --members ");
        steps.push_back((is_list ? "patctl doctor" : "patctl discover") + safe(style.source) +
                        (style.scope ? " " + shell_word(*style.scope) : ""));
    }
    constexpr std::size_t k_columns = 100;
    std::string one_line = "Next:";
    std::string several;
    for (const auto& step : steps) {
        one_line += (one_line.size() > 5 ? "    " : "  ") + step;
        several += (several.empty() ? "Next:  " : "       ") + step + "\n";
    }
    return (one_line.size() <= k_columns ? one_line + "\n" : several) +
           (is_only ? removal_hints(worst, style) : "");
}

}  // namespace patctl::render
