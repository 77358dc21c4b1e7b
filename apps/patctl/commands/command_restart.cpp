// `restart`: all members at once, or one after the other with --rolling.
#include "base/text.hpp"
#include "patctl/change/change_dialog.hpp"
#include "patctl/change/change_run.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"

#include <functional>

namespace patctl {
namespace {

using patroni::RollingRestartReport;
using patroni::shell_word;

class RollingCommand {
public:
    RollingCommand(const Options& options, Terminal& terminal)
        : options_(options), terminal_(terminal), dialog_(options, terminal) {}

    int run() {
        if (options_.restart.schedule) {
            return fail(
                misuse("--scheduled cannot be used with --rolling, which starts immediately"));
        }
        const auto cluster = access_.open_cluster();
        if (!cluster) {
            return fail(cluster.error());
        }
        const auto confirm = [this](const RollingRestartReport& planned) {
            return dialog_.confirm(planned.scope, false);
        };
        const patroni::RollingRestart task{.which = selected_members(options_),
                                           .how = options_.restart,
                                           .skips_recent = options_.resume};
        const auto report =
            dialog_.run(task, *cluster, {.failed_checks = options_.anyway},
                        {std::bind_front(&RollingCommand::print_plan, this), confirm},
                        std::bind_front(&RollingCommand::print_step, this));
        if (!report) {
            return fail(report.error());
        }
        if (const patroni::Finding* refusal = find_refusal(report->findings)) {
            return fail(refused(dialog_.text_of(*refusal, report->scope)));
        }
        if (report->members.empty()) {
            dialog_.print_empty_plan("restart", report->scope, report->summary);
            return exit_done;
        }
        print_result(*report);
        return patctl::exit_code(*report);
    }

private:
    int fail(const patroni::Error& error) { return dialog_.fail("", "restart", error); }

    void print_plan(const RollingRestartReport& report) {
        if (!report.summary.empty()) {
            const std::string about =
                report.members.empty() ? "" : render::safe(report.scope) + ": ";
            access_.reporter().say(about + report.summary + "\n");
        }
        dialog_.print_findings(report.findings, report.scope);
    }

    void print_step(const patroni::Progress& progress) {
        const auto* switchover = std::get_if<patroni::Switchover>(&progress.step->plan.action);
        if (switchover == nullptr) {
            return dialog_.print_step(progress.member, "restart", progress);
        }
        const bool is_named = switchover->candidate && !options_.dry_run;
        dialog_.print_step(is_named ? "switchover to " + *switchover->candidate : progress.member,
                           "switchover", progress);
    }

    void print_result(const RollingRestartReport& report) {
        for (const patroni::Finding& problem : report.problems) {
            print_advice(terminal_, dialog_.text_of(problem, report.scope));
        }
        if (report.succeeded()) {
            access_.reporter().say(options_.dry_run ? "nothing was changed (--dry-run)\n"
                                                    : "all members are running again\n" +
                                                          switch_back_text(report));
        } else if (report.has_stopped) {
            print_stop(report);
        }
    }

    void print_stop(const RollingRestartReport& report) {
        std::string text = "stopped";
        for (const patroni::Finding& fact : report.state) {
            text += "; " + dialog_.text_of(fact, report.scope);
        }
        if (!report.remaining.empty()) {
            text += "; the remaining members were not restarted. To continue:  " +
                    remaining_command(report);
        }
        print_advice(terminal_, text);
    }

    std::string switch_back_text(const RollingRestartReport& report) const {
        if (report.candidate.empty()) {
            return {};
        }
        return "Another member is the leader now. To switch back:  " +
               access_.command_line("switchover", report.scope) + " --candidate " +
               shell_word(report.old_leader) + dialog_.announce_option() + "\n";
    }

    std::string remaining_command(const RollingRestartReport& report) const {
        std::string command = access_.command_line("restart", report.scope) + " --rolling" +
                              dialog_.announce_option() +
                              (options_.restart.only_if_pending ? " --pending" : "");
        if (options_.restart.postgres_version) {
            command += " --pg-version " + shell_word(*options_.restart.postgres_version);
        }
        if (options_.restart.timeout) {
            command += " --restart-timeout " + std::to_string(options_.restart.timeout->count());
        }
        for (const std::string& name : report.remaining) {
            command += " --member " + shell_word(name);
        }
        return command;
    }

    const Options& options_;
    Terminal& terminal_;
    ChangeDialog dialog_;
    ClusterAccess& access_ = dialog_.access();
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
    if (options.announced && options.restart.schedule) {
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
            return RollingCommand(options, terminal).run();
        }
        const patroni::RestartMembers action{.which = selected_members(options),
                                             .how = options.restart,
                                             .restarts_any = options.any};
        return run_change("restart", action, options, terminal);
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal);
    }
}

}  // namespace patctl
