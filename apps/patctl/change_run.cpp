#include "patctl/change_run.hpp"

#include "advice/candidate_choice.hpp"
#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "change/plan_match.hpp"
#include "patctl/change_checks.hpp"
#include "patctl/cluster_changer.hpp"
#include "patctl/config_edit.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/file_settings.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/next_steps.hpp"
#include "patctl/render/words.hpp"
#include "postgres/server_settings.hpp"

#include <algorithm>
#include <chrono>
#include <random>
#include <utility>

namespace patctl {
namespace {

using patroni::ClusterStatus;
using patroni::Error;
using patroni::OutcomeKind;
using patroni::Result;

class ChangeRun {
public:
    ChangeRun(std::string_view command, const Options& options, Terminal& terminal)
        : options_(options),
          terminal_(terminal),
          access_(options, terminal),
          changer_(options, terminal, access_) {
        report_.action = command;
    }

    int run(patroni::Action action, const ActionMaker& make_action) {
        if (auto done = plan_and_execute(std::move(action), make_action); !done) {
            return fail(std::move(done).error());
        }
        if (report_.plan.refusal) {
            report_.outcome = report_.plan.refusal;
            if (is_already_done()) {
                report_.outcome->kind = OutcomeKind::done;
            }
        }
        const int code = report_.outcome ? check_result() : is_doubtful_ ? exit_failed : exit_done;
        print_result();
        if (report_.outcome && !report_.plan.refusal && format_ == Format::pretty) {
            print_next_steps();
        }
        return code;
    }

private:
    Result<void> plan_and_execute(patroni::Action action, const ActionMaker& make_action) {
        auto cluster = access_.open_cluster(std::holds_alternative<patroni::RemoveCluster>(action));
        if (!cluster) {
            return std::move(cluster).error();
        }
        cluster_ = *std::move(cluster);
        auto planned = plan(std::move(action), make_action);
        if (!planned) {
            return std::move(planned).error();
        }
        report_.plan = *std::move(planned);
        changer_.check_approval(report_.plan);
        if (auto checked = run_checks(); !checked) {
            return checked;
        }
        if (auto checked = changer_.check_replication(report_.plan); !checked) {
            return checked;
        }
        report_.fingerprint = changer_.fingerprint_for(report_.plan);
        print_plan();
        if (report_.plan.refusal || options_.dry_run) {
            return {};
        }
        const auto confirmed = changer_.confirm(report_.plan.scope, is_destructive());
        return confirmed ? changer_.execute(report_) : confirmed;
    }

    Result<patroni::OperationPlan> plan(patroni::Action action, const ActionMaker& make_action) {
        auto planned = changer_.plan(cluster_, std::move(action));
        if (planned && make_action &&
            (planned->seen.config.if_object() != nullptr || options_.replace_file)) {
            const auto begun = std::chrono::steady_clock::now();
            auto made = make_action(planned->seen);
            if (!made) {
                return std::move(made).error();
            }
            access_.loop().extend_limit(std::chrono::steady_clock::now() - begun);
            planned = changer_.plan(cluster_, *std::move(made));
        }
        if (planned && options_.any && planned->requests.size() > 1) {
            return plan_any_restart(*std::move(planned));
        }
        return planned;
    }

    /// Chooses a random member, or with --if-plan the one that was chosen for that plan.
    Result<patroni::OperationPlan> plan_any_restart(patroni::OperationPlan all) {
        std::ranges::shuffle(all.requests, std::random_device());
        auto restart = std::get<patroni::RestartMembers>(all.action);
        for (const auto& request : all.requests) {
            restart.which.names = {request.member};
            auto one = changer_.plan(cluster_, restart);
            if (!one || options_.approved_plans.empty() || &request == &all.requests.back() ||
                !patroni::change::find_mismatch(*one, options_.approved_plans)) {
                return one;
            }
        }
        return all;
    }

    /// If the state of the cluster cannot be read, the user decides without it.
    Result<void> run_checks() {
        if (!needs_checks(report_.plan)) {
            return {};
        }
        const auto now = access_.status(cluster_, check_limit(), &report_.plan.seen);
        if (!now) {
            return {};
        }
        if (report_.plan.leader_request) {
            report_.before = *now;
        }
        const auto findings = check_change(
            {.plan = report_.plan,
             .now = *now,
             .is_announced = options_.announced.has_value(),
             .command_line =
                 [&](std::string_view command) { return access_.command_line(command, cluster_); },
             .await_streaming =
                 [&](const std::optional<std::string>& candidate) {
                     return access_
                         .await_candidate(cluster_,
                                          [&](const auto& member) {
                                              return !candidate || member.name == *candidate;
                                          })
                         .has_value();
                 }});
        for (const Finding& finding : findings) {
            if (finding.kind == Finding::refusal) {
                return refused(finding.text);
            }
            report_.plan.warnings.push_back(finding.text);
            is_doubtful_ = is_doubtful_ || finding.kind == Finding::doubt;
        }
        const auto files =
            check_files_before(report_.plan, *now, terminal_.environment, options_.anyway);
        if (!files) {
            return files.error();
        }
        std::ranges::copy(*files, std::back_inserter(report_.plan.warnings));
        return {};
    }

    /// With --timeout, most of the time is for members that carry out the change.
    std::chrono::milliseconds check_limit() const {
        const auto limit = ClusterAccess::k_status_timeout;
        const bool has_slow_requests =
            report_.plan.leader_request ||
            (!report_.plan.one_is_enough && !report_.plan.requests.empty());
        return options_.has_timeout && has_slow_requests ? std::min(limit, options_.timeout / 4)
                                                         : limit;
    }

    void print_plan() {
        if (format_ == Format::pretty && !options_.quiet) {
            terminal_.out(render::plan_text(report_, is_store(access_.source().seeds.kind)));
        } else if (!is_document(format_)) {
            for (const auto& warning : report_.plan.warnings) {
                print_warning(terminal_, warning);
            }
        }
    }

    void print_result() {
        report_.notices = std::exchange(terminal_.warnings, {});
        terminal_.out(render::change_result(report_, format_));
        print_advice(terminal_, report_.advice);
    }

    /// Sets the advice, and returns the exit code.
    int check_result() {
        const int code = exit_code(*report_.outcome);
        if (report_.outcome->reason == patroni::Reason::data_lost) {
            report_.advice = remaining_problem();
            return code;
        }
        if (report_.plan.refusal || code != exit_done) {
            report_.advice = changer_.advice_for(*report_.outcome) + override_advice();
            return code;
        }
        report_.advice = remaining_problem();
        return report_.advice.empty() ? exit_done : exit_failed;
    }

    /// What is still wrong after a change that was done; empty: nothing.
    std::string remaining_problem() {
        if (report_.plan.leader_request) {
            return report_.is_verified && report_.outcome->kind != OutcomeKind::scheduled
                       ? check_former_leader()
                       : "";
        }
        if (std::holds_alternative<patroni::ChangeConfig>(report_.plan.action)) {
            return report_.is_verified ? check_files_after(access_, cluster_, terminal_) : "";
        }
        const auto* restart = std::get_if<patroni::RestartMembers>(&report_.plan.action);
        if (restart == nullptr || !restart->how.only_if_pending || restart->how.schedule ||
            options_.no_wait) {
            return "";
        }
        std::vector<std::string> restarted;
        for (const auto& request : report_.plan.requests) {
            restarted.push_back(request.member);
        }
        return pending_restarts(access_, cluster_, restarted);
    }

    /// The leader lock does not show whether the former leader still accepts writes. Returns the
    /// problem if another member runs as primary too.
    std::string check_former_leader() {
        // A watch that has lost its connection still has the state before the change.
        const patroni::Cluster* seen = changer_.last_seen();
        const bool is_current = seen != nullptr && seen->leader != report_.plan.seen.leader;
        const auto now =
            access_.status(cluster_, ClusterAccess::k_status_timeout, is_current ? seen : nullptr);
        if (!now) {
            return "";
        }
        if (now->verdict == patroni::Verdict::split) {
            return patroni::advice::check_leader(*now).error().message;
        }
        const auto& former = report_.plan.seen.leader;
        const auto* member = former ? now->find(*former) : nullptr;
        if (former && (member == nullptr || !patroni::advice::is_responding(*member))) {
            print_warning(terminal_, patroni::advice::fencing_line(*former));
        }
        return "";
    }

    /// True if the refusal is a success for a script, because nothing is left to do.
    bool is_already_done() {
        if (report_.outcome->reason != patroni::Reason::same_member) {
            return report_.outcome->reason == patroni::Reason::nothing_to_do;
        }
        // A dead member can still hold the leader lock.
        const auto now =
            access_.status(cluster_, ClusterAccess::k_status_timeout, &report_.plan.seen);
        return now && patroni::advice::check_leader(*now);
    }

    /// Which option skips the refusal; empty: none.
    std::string override_advice() const {
        const auto reason =
            report_.plan.refusal ? report_.plan.refusal->reason : patroni::Reason::none;
        const bool may_be_intact = std::ranges::count(report_.plan.seen.problems, "config_unread",
                                                      &patroni::Problem::kind) > 0;
        if (reason == patroni::Reason::no_config && !options_.replace_file && !may_be_intact) {
            return "to replace the configuration:  " +
                   access_.command_line("edit-config", cluster_) + " --replace FILE";
        }
        return std::holds_alternative<patroni::RemoveCluster>(report_.plan.action) &&
                       reason == patroni::Reason::conditions_not_met
                   ? "to delete the keys anyway:  " + access_.command_line("remove", cluster_) +
                         " --anyway"
                   : "";
    }

    void print_next_steps() {
        if (report_.outcome->kind == OutcomeKind::unknown) {
            terminal_.out("Check the cluster before you repeat it:  patctl status" +
                          access_.source().described + " " +
                          patroni::shell_word(report_.plan.scope) + "\n");
        }
        if (report_.outcome->reason == patroni::Reason::busy &&
            std::holds_alternative<patroni::ReinitializeMembers>(report_.plan.action)) {
            terminal_.out("If that does not end, --anyway cancels it and rebuilds the replica\n");
        }
        if (const auto* config = std::get_if<patroni::ChangeConfig>(&report_.plan.action);
            report_.is_verified && config != nullptr) {
            print_config_state(*config);
        }
    }

    void print_config_state(const patroni::ChangeConfig& config) {
        const auto now = access_.status(cluster_);
        if (!now) {
            return;
        }
        terminal_.out(render::config_lines(*now));
        print_overridden_settings(*now, parameters_in(config));
        if (report_.advice.empty() &&
            std::ranges::count(now->members, std::optional(true),
                               &patroni::MemberHealth::pending_restart) > 0) {
            terminal_.out("Next:  " + (patroni::advice::are_all_running(*now)
                                           ? access_.command_line("restart", cluster_) +
                                                 " --pending --rolling\n"
                                           : access_.command_line("doctor", cluster_) + "\n"));
        }
    }

    /// The local configuration of a member takes precedence, and a member omits settings that it
    /// does not have. Only its PostgreSQL has the real values.
    void print_overridden_settings(const ClusterStatus& now, const patroni::Value& parameters) {
        if (parameters.if_object()->empty()) {
            return;
        }
        for (const auto& member : now.members) {
            // Patroni before 3.3 does not report which settings are pending.
            const auto& pending = member.pending_restart_reason;
            if (member.error || (member.pending_restart == true && pending.is_null())) {
                continue;
            }
            const auto settings =
                patroni::postgres::server_settings(member.postgres, terminal_.environment);
            if (!settings) {
                return print_warning(terminal_, settings.error().message);  // Do not wait again.
            }
            for (const auto& [name, value] : *parameters.if_object()) {
                const auto setting = settings->find(patroni::to_lower(name));
                if (setting != settings->end() && setting->second.differs_from(value) &&
                    pending.find(setting->first) == nullptr) {
                    terminal_.out("  " + render::safe(member.name) + "  uses " +
                                  render::safe(name) + " = " + render::safe(setting->second.text) +
                                  (setting->second.file.empty()
                                       ? ": "
                                       : " (" + render::safe(setting->second.file) + "): ") +
                                  "its local configuration overrides the value, or it has not read "
                                  "or accepted it\n");
                }
            }
        }
    }

    bool is_destructive() const {
        const auto& action = report_.plan.action;
        return std::holds_alternative<patroni::ReinitializeMembers>(action) ||
               std::holds_alternative<patroni::RemoveCluster>(action) ||
               std::holds_alternative<patroni::FailOver>(action);
    }

    int fail(const Error& error) {
        if (is_document(format_) && error.kind != patroni::ErrorKind::config) {
            report_.error = error;
            print_result();
        }
        if (error.kind == patroni::ErrorKind::connect_refused ||
            error.kind == patroni::ErrorKind::unreachable ||
            error.kind == patroni::ErrorKind::timeout) {
            access_.suggest_api_server();
        }
        return report_failure(error, terminal_, access_.source().tls_advice());
    }

    const Options& options_;
    Terminal& terminal_;
    ClusterAccess access_;
    ClusterChanger changer_;
    Format format_ = access_.reporter().format();
    std::string cluster_;
    patroni::codec::OperationReport report_;
    bool is_doubtful_ = false;  ///< A check had a doubt: a dry run fails.
};

}  // namespace

std::string pending_restarts(ClusterAccess& access, const std::string& cluster,
                             const std::vector<std::string>& restarted) {
    const auto now = access.status(cluster);
    std::vector<std::string> pending;
    for (const auto& member : now ? now->members : std::vector<patroni::MemberHealth>()) {
        if (member.pending_restart == true && std::ranges::count(restarted, member.name) > 0) {
            pending.push_back(render::safe(member.name));
        }
    }
    if (pending.empty()) {
        return "";
    }
    // Patroni before 3.3 does not report which settings are pending.
    const auto* leader = now->leader();
    const bool is_leader_pending = leader != nullptr && leader->pending_restart == true;
    return "restarted, but " + patroni::joined(pending) +
           (pending.size() == 1 ? " still needs" : " still need") + " a restart. " +
           (is_leader_pending
                ? "To lower limits such as max_connections, restart the leader first:  " +
                      access.command_line("restart", cluster) + " " +
                      patroni::shell_word(leader->name)
                : "Try again:  " + access.command_line("restart", cluster) + " --pending");
}

int run_change(std::string_view command, patroni::Action action, const Options& options,
               Terminal& terminal, const ActionMaker& make_action) {
    try {
        return ChangeRun(command, options, terminal).run(std::move(action), make_action);
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal);
    }
}

patroni::WhichMembers selected_members(const Options& options) {
    patroni::WhichMembers members{.names = options.members_named};
    if (options.role && *options.role != "any") {
        members.role = *options.role == "replica" ? patroni::Role::replica : patroni::Role::primary;
    }
    return members;
}

}  // namespace patctl
