// `restart`: all members at once, or one after the other with --rolling.
#include "advice/candidate_choice.hpp"
#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "codec/dynamic_config.hpp"
#include "codec/setting_value.hpp"
#include "patctl/change_checks.hpp"
#include "patctl/change_run.hpp"
#include "patctl/cluster_changer.hpp"
#include "patctl/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/file_settings.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <optional>
#include <utility>
#include <vector>

namespace patctl {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::Result;

/// With --resume, members that were started within this time are skipped.
constexpr std::chrono::hours k_recent{1};

patroni::RestartMembers restart_action(const Options& options) {
    return {.which = selected_members(options),
            .how = {.schedule = options.scheduled,
                    .postgres_version = options.postgres_version,
                    .only_if_pending = options.pending,
                    .timeout = options.restart_timeout}};
}

bool is_healthy(const ClusterStatus& cluster, const std::string& name) {
    const MemberHealth* member = cluster.find(name);
    return member != nullptr && member->healthy;
}

/// "pg2 is not streaming".
std::string member_problem(const ClusterStatus& cluster, const std::string& name) {
    const auto problem =
        std::ranges::find(cluster.problems, name, &patroni::ClusterProblem::member);
    return render::safe(name) + " " +
           (problem != cluster.problems.end() ? render::safe(problem->message) : "is missing");
}

bool was_started_recently(const MemberHealth& member) {
    return member.postmaster_start_time && member.postmaster_start_time->time &&
           member.observed_at &&
           *member.observed_at - *member.postmaster_start_time->time < k_recent;
}

/// Restarts the replicas one after the other, then switches over, and restarts the old leader. To
/// lower limits such as max_connections, the leader is first, without a switchover. Stops at the
/// first failure.
class RollingRestart {
public:
    RollingRestart(const Options& options, Terminal& terminal)
        : options_(options),
          terminal_(terminal),
          access_(options, terminal),
          changer_(options, terminal, access_) {}

    int run() {
        if (const auto planned = plan(); !planned) {
            return changer_.fail(cluster_, "restart", planned.error());
        }
        if (names_.empty()) {
            reporter_.say(nothing_to_do_ + "\n");
            return exit_done;
        }
        if (options_.dry_run) {
            return show_steps();
        }
        if (const auto confirmed = changer_.confirm(cluster_, false); !confirmed) {
            return report_failure(confirmed.error(), terminal_);
        }
        while (!names_.empty()) {
            if (!restart_next()) {
                return stop();
            }
        }
        const std::string pending = pending_restarts(access_, cluster_, restarted_);
        print_advice(terminal_, pending);
        if (!pending.empty()) {
            return exit_failed;
        }
        reporter_.say("all members are running again\n" + switch_back_text());
        return exit_done;
    }

private:
    /// Everything before the confirmation, up to the first refusal.
    Result<void> plan() {
        if (options_.scheduled) {
            return misuse("--scheduled cannot be used with --rolling, which starts immediately");
        }
        auto checked =
            run_all({&RollingRestart::read_cluster, &RollingRestart::check_responses,
                     &RollingRestart::check_running, &RollingRestart::check_running_leader,
                     &RollingRestart::select_members});
        return checked && !names_.empty()
                   ? run_all({&RollingRestart::check_other_replicas, &RollingRestart::order_members,
                              &RollingRestart::choose_new_leader, &RollingRestart::print_plan})
                   : checked;
    }

    Result<void> run_all(std::initializer_list<Result<void> (RollingRestart::*)()> steps) {
        for (const auto step : steps) {
            if (auto done = (this->*step)(); !done) {
                return done;
            }
        }
        return {};
    }

    Result<void> read_cluster() {
        auto cluster = access_.open_cluster();
        if (!cluster) {
            return std::move(cluster).error();
        }
        cluster_ = *std::move(cluster);
        // After a switchover, the former leader is down for some seconds.
        auto before = access_.settle(cluster_, [](const ClusterStatus& seen) {
            const auto member = std::ranges::find_if(seen.members, [](const MemberHealth& one) {
                return patroni::advice::is_responding(one) &&
                       (one.state == "stopping" || one.state == "stopped" ||
                        one.state == "starting");
            });
            return member == seen.members.end() || seen.paused == true
                       ? std::nullopt
                       : std::optional(render::safe(member->name) + " is " + member->state);
        });
        if (!before) {
            return std::move(before).error();
        }
        before_ = *std::move(before);
        cluster_ = cluster_.empty() ? before_.scope : cluster_;
        return {};
    }

    Result<void> check_responses() {
        const auto member =
            std::ranges::find_if_not(before_.members, &patroni::advice::is_responding);
        return member == before_.members.end()
                   ? Result<void>()
                   : refused(render::safe(member->name) +
                             " is not responding, and a restart would stop a second member. Check "
                             "it first:  " +
                             access_.command_line("doctor", cluster_));
    }

    /// The reason why a member is down could stop the others as well.
    Result<void> check_running() {
        const auto down = std::ranges::find_if(before_.members, [](const MemberHealth& member) {
            return patroni::advice::is_responding(member) && member.state != "running";
        });
        if (down == before_.members.end() ||
            options_.members_named == std::vector<std::string>{down->name}) {
            return {};
        }
        if (patroni::advice::is_starting(*down)) {
            return refused(
                "PostgreSQL on " + render::safe(down->name) +
                " is restarting. Wait for it:  " + access_.command_line("wait", cluster_) +
                " --for " + patroni::shell_word("member=" + down->name + ":running"));
        }
        const std::string remedy =
            patroni::advice::starts_as_second_primary(before_, *down)
                ? "While the cluster is paused, Patroni does not make it a replica:  " +
                      access_.command_line("resume", cluster_)
                : (before_.paused == true
                       ? "While the cluster is paused, Patroni does not start it. Start it:  "
                       : "Check its log, then start it:  ") +
                      access_.command_line("restart", cluster_) + " " +
                      patroni::shell_word(down->name);
        return refused("PostgreSQL on " + render::safe(down->name) + " is \"" +
                       render::safe(down->state) +
                       "\", and a restart would stop a second member. " + remedy);
    }

    Result<void> check_running_leader() {
        auto leader = patroni::advice::check_leader(before_);
        leader_ = leader ? before_.leader()->name : "";
        return leader;
    }

    Result<void> select_members() {
        auto planned = changer_.plan(cluster_, restart_action(options_));
        if (!planned) {
            return std::move(planned).error();
        }
        restart_ = *std::move(planned);
        changer_.check_approval(restart_);
        if (restart_.refusal) {
            if (restart_.refusal->reason != patroni::Reason::nothing_to_do) {
                return refused(restart_.refusal->message);
            }
            nothing_to_do_ = restart_.refusal->message;
        }
        for (const auto& request : restart_.requests) {
            const MemberHealth* member = before_.find(request.member);
            if (member == nullptr || !options_.resume || member->pending_restart == true ||
                !was_started_recently(*member)) {
                names_.push_back(request.member);
            }
        }
        restarted_ = names_;
        return {};
    }

    /// Replicas that are not restarted must be streaming. The others are checked after their
    /// restart.
    Result<void> check_other_replicas() {
        if (!find_lost_replica(before_)) {
            return {};
        }
        const auto now = access_.settle(
            cluster_, [this](const ClusterStatus& seen) { return find_lost_replica(seen); });
        if (!now) {
            return now.error();
        }
        const auto lost = find_lost_replica(*now);
        return lost ? refused(*lost + ", and a restart would stop a second member. Repair it first")
                    : Result<void>();
    }

    std::optional<std::string> find_lost_replica(const ClusterStatus& cluster) const {
        const auto lost = std::ranges::find_if(cluster.members, [&](const MemberHealth& member) {
            return member.has_reason("not_streaming") &&
                   std::ranges::count(names_, member.name) == 0;
        });
        return lost == cluster.members.end() ? std::nullopt
                                             : std::optional(member_problem(cluster, lost->name));
    }

    /// An unhealthy replica is first: if it does not start, the failover candidates are untouched.
    Result<void> order_members() {
        is_leader_first_ =
            std::ranges::count(names_, leader_) > 0 &&
            patroni::codec::lowers_limits(patroni::codec::pending_changes(
                before_.find(leader_)->pending_restart_reason, restart_.seen.config));
        std::ranges::stable_partition(names_, [&](const std::string& name) {
            return name == leader_ ? is_leader_first_ : !is_healthy(before_, name);
        });
        return {};
    }

    Result<void> choose_new_leader() {
        if (names_.back() != leader_ || is_leader_first_) {
            return {};
        }
        const auto candidate = access_.await_candidate(cluster_);
        if (!candidate) {
            return refused(candidate.error().message + ". Without --rolling, " +
                           render::safe(leader_) + " is restarted without a switchover");
        }
        candidate_ = candidate->name;
        return {};
    }

    Result<void> print_plan() {
        const auto files =
            check_files_before(restart_, before_, terminal_.environment, options_.anyway);
        if (!files) {
            return files.error();
        }
        reporter_.warn(cluster_, *files);
        reporter_.say(render::safe(cluster_) + ": restart " +
                      patroni::joined(names_, ", then ",
                                      [](const std::string& name) { return render::safe(name); }) +
                      (!candidate_.empty() ? " after a switchover, which interrupts writes for a "
                                             "few seconds"
                       : is_leader_first_
                           ? ". The leader comes first, because a replica cannot have lower "
                             "limits. Writes are interrupted until it is running again"
                           : "") +
                      "\n");
        reporter_.warn(cluster_, restart_.warnings);
        reporter_.warn(cluster_, risks_of(restart_, before_, options_.announced.has_value()));
        for (const std::string& name : names_) {
            const MemberHealth* member = before_.find(name);
            if (member != nullptr && member->has_reason("not_streaming")) {
                reporter_.warn(cluster_, {render::safe(name) +
                                          " is not streaming. If its restart does not repair that, "
                                          "the other members are not restarted"});
            }
        }
        reporter_.warn(before_.scope,
                       maintenance_risks(before_, is_store(access_.source().seeds.kind)));
        if (candidate_.empty()) {
            return {};
        }
        const auto warnings = changer_.warnings(cluster_, before_, switchover_to(candidate_));
        if (!warnings) {
            return warnings.error();
        }
        reporter_.warn(cluster_, *warnings);
        return {};
    }

    int show_steps() {
        for (const std::string& name : names_) {
            if ((name == leader_ && !candidate_.empty() &&
                 !run_step(name, "switchover", switchover_to(candidate_))) ||
                !run_step(name, "restart", restart_of(name))) {
                return code_;
            }
        }
        reporter_.say("nothing was changed (--dry-run)\n");
        return exit_done;
    }

    bool run_step(const std::string& about, std::string_view command, patroni::Action action) {
        code_ = changer_.run_step(about, command, cluster_, std::move(action));
        return code_ == exit_done;
    }

    patroni::SwitchLeader switchover_to(const std::string& candidate) const {
        return {.leader = leader_, .candidate = candidate};
    }

    patroni::RestartMembers restart_of(const std::string& name) const {
        auto action = restart_action(options_);
        action.which = {.names = {name}};
        return action;
    }

    bool restart_next() {
        const std::string name = names_.front();
        if (name == leader_ && !candidate_.empty() ? !replace_leader() : !restart(name)) {
            return false;
        }
        names_.erase(names_.begin());
        if (!await_healthy(name) || !check_restarted(name)) {
            return false;
        }
        // A standby reads the lower limits of its leader from the WAL. Before that, it does not
        // start with lower ones.
        if (name == leader_ &&
            !std::ranges::all_of(names_, [&](const auto& other) { return await_healthy(other); })) {
            return false;
        }
        restarting_.clear();
        return true;
    }

    bool restart(const std::string& name) {
        restarting_ = name;
        const bool is_done = run_step(name, "restart", restart_of(name));
        may_still_restart_ = code_ == exit_unknown;
        return is_done;
    }

    /// Switches over, which usually restarts the old leader. If not, restarts it.
    bool replace_leader() {
        const auto candidate = access_.await_candidate(cluster_);
        if (!candidate) {
            code_ = changer_.fail(leader_, "switchover", candidate.error());
            return false;
        }
        if (!run_step("switchover to " + candidate->name, "switchover",
                      switchover_to(candidate->name))) {
            restarting_ = leader_;
            may_still_restart_ = code_ == exit_unknown;
            return false;
        }
        if (!await_healthy(leader_)) {
            return false;
        }
        if (!was_restarted(leader_).value_or(false)) {
            return restart(leader_);
        }
        patroni::codec::OperationReport report;
        report.action = "restart";
        report.plan.scope = cluster_;
        report.plan.summary = "restart " + patroni::in_quotes(leader_);
        report.outcome.emplace().kind = patroni::OutcomeKind::done;
        report.outcome->message = "restarted by the switchover";
        changer_.print_step(leader_, std::move(report));
        return true;
    }

    /// The last member may stay unhealthy if it was before. Any other one must recover, so that the
    /// next restart does not remove the last good copy.
    bool await_healthy(const std::string& name) {
        if (!is_healthy(before_, name) && names_.empty()) {
            return true;
        }
        const auto now = access_.await(cluster_, [&](const ClusterStatus& cluster) {
            return is_healthy(cluster, name) ? std::nullopt
                                             : std::optional(member_problem(cluster, name));
        });
        if (!now) {
            terminal_.err("patctl: " + render::safe(name) +
                          " is running, but not healthy yet: " + to_line(now.error()) + "\n");
            code_ = exit_failed;
        }
        return now.has_value();
    }

    /// nullopt: the start of PostgreSQL is unknown.
    std::optional<bool> was_restarted(const std::string& name) {
        const auto now = access_.status(cluster_);
        const MemberHealth* member = now ? now->find(name) : nullptr;
        const MemberHealth* before = before_.find(name);
        if (member == nullptr || before == nullptr || !member->postmaster_start_time ||
            !before->postmaster_start_time) {
            return std::nullopt;
        }
        return member->postmaster_start_time->text != before->postmaster_start_time->text;
    }

    /// With a condition, a member may have skipped the restart.
    bool check_restarted(const std::string& name) {
        if (options_.pending || options_.postgres_version || was_restarted(name).value_or(true)) {
            return true;
        }
        terminal_.err("patctl: " + render::safe(name) +
                      " reported a restart, but its PostgreSQL was not restarted\n");
        code_ = exit_failed;
        return false;
    }

    std::string switch_back_text() const {
        return candidate_.empty() ? ""
                                  : "Another member is the leader now. To switch back:  " +
                                        access_.command_line("switchover", cluster_) +
                                        " --candidate " + patroni::shell_word(leader_) +
                                        (options_.announced ? " --announce" : "") + "\n";
    }

    std::string remaining_command() const {
        std::string command = access_.command_line("restart", cluster_) + " --rolling" +
                              (options_.announced ? " --announce" : "") +
                              (options_.pending ? " --pending" : "");
        if (options_.postgres_version) {
            command += " --pg-version " + patroni::shell_word(*options_.postgres_version);
        }
        if (options_.restart_timeout) {
            command += " --restart-timeout " + std::to_string(options_.restart_timeout->count());
        }
        for (const std::string& name : names_) {
            command += " --member " + patroni::shell_word(name);
        }
        return command;
    }

    /// Resets the settings that waited for the restart.
    std::string undo_command(const MemberHealth& before) const {
        std::string command = access_.command_line("edit-config", cluster_);
        for (const auto& [setting, change] : *before.pending_restart_reason.if_object()) {
            command += " -p " + patroni::shell_word(setting + "=null");
        }
        return command;
    }

    /// Prints what was done, and how to continue. Returns the exit code.
    int stop() {
        std::string text = "patctl: stopped";
        const std::string& last = restarting_;
        const auto now = access_.status(cluster_);
        const MemberHealth* member = now ? now->find(last) : nullptr;
        if (may_still_restart_ && was_restarted(last).value_or(false)) {
            names_.erase(names_.begin());
            text += "; " + render::safe(last) + " was restarted anyway";
        } else if (may_still_restart_) {
            text += "; " + render::safe(last) + " may still restart: check it first";
        } else if (const MemberHealth* before = before_.find(last);
                   member != nullptr && member->has_reason("not_running") && before != nullptr &&
                   before->pending_restart_reason.if_object() != nullptr) {
            text += "; " + render::safe(last) + " had a " +
                    patroni::advice::pending_restart_text(*before) +
                    ". If that value is wrong, undo it:  " + undo_command(*before);
        }
        const MemberHealth* leader = now ? now->leader() : nullptr;
        if (leader != nullptr && leader->name != leader_) {
            text += "; " + render::safe(leader->name) + " is the leader now";
        }
        text += names_.empty()
                    ? ""
                    : "; the others were not restarted. To continue:  " + remaining_command();
        terminal_.err(text + "\n");
        return code_;
    }

    const Options& options_;
    Terminal& terminal_;
    ClusterAccess access_;
    ClusterChanger changer_;
    Reporter& reporter_ = access_.reporter();
    std::string cluster_;
    ClusterStatus before_;
    patroni::OperationPlan restart_;  ///< Of all selected members.
    std::string leader_;              ///< Before the restart.
    std::string candidate_;           ///< The new leader; empty: there is no switchover.
    bool is_leader_first_ = false;
    std::string nothing_to_do_ = "there is no member to restart";
    std::vector<std::string> names_;      ///< Members that are not restarted yet, in order.
    std::vector<std::string> restarted_;  ///< All selected members.
    std::string restarting_;              ///< Empty: none.
    bool may_still_restart_ = false;      ///< The result for `restarting_` is unknown.
    int code_ = exit_done;                ///< Of the last step.
};

}  // namespace

int run_restart(const Options& options, Terminal& terminal) {
    if (options.any && options.rolling) {
        return report_failure(
            misuse("--any restarts one member and --rolling all: use only one of them"), terminal);
    }
    if (options.resume && !options.rolling) {
        return report_failure(misuse("--resume needs --rolling"), terminal);
    }
    if (options.announced && options.scheduled) {
        return report_failure(misuse("use either --scheduled or --announce"), terminal);
    }
    if (options.announced && options.rolling && options.no_wait) {
        return report_failure(
            misuse("--no-wait cannot be used with --announce: each restart must end "
                   "before the next one"),
            terminal);
    }
    try {
        if (options.rolling) {
            return RollingRestart(options, terminal).run();
        }
        return run_change("restart", restart_action(options), options, terminal);
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal);
    }
}

}  // namespace patctl
