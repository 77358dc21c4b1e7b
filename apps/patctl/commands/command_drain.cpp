// `drain`: moves the leaders away from a host before its maintenance, and prints which members
// remain while the host is down.
#include "base/text.hpp"
#include "patctl/change/change_dialog.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/console_client.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <span>

namespace patctl {
namespace {

using patroni::DrainedMember;
using patroni::DrainReport;

std::string count_text(std::ptrdiff_t count) {
    return std::to_string(count) + (count == 1 ? " cluster" : " clusters");
}

std::ptrdiff_t count_of(const DrainReport& report, bool DrainedMember::* flag) {
    return std::ranges::count(report.members, true, flag);
}

class DrainCommand {
public:
    DrainCommand(const Options& options, Terminal& terminal)
        : options_(options),
          terminal_(terminal),
          dialog_(options, terminal),
          host_(options.words.at(0)) {}

    int run() {
        if (const auto opened = access_.open_all(); !opened) {
            return dialog_.fail(host_, "drain", opened.error());
        }
        const auto print_step = [this](const patroni::Progress& progress) {
            dialog_.print_step(progress.scope, "drain", progress);
        };
        const auto report = dialog_.run(
            patroni::Drain{.host = host_, .group = options_.group}, options_.scope.value_or(""),
            {.downtime = options_.anyway, .failed_checks = options_.anyway},
            {std::bind_front(&DrainCommand::on_plan, this),
             std::bind_front(&DrainCommand::confirm, this)},
            print_step);
        if (!report) {
            return dialog_.fail(host_, "drain", report.error());
        }
        // The checks are repeated after the confirmation. Nothing is printed twice.
        print_warnings(*report);
        print_refusals(*report);
        if (had_work_) {
            print_result(*report);
            return std::max(refusal_code_, patctl::exit_code(*report));
        }
        if (refusal_code_ == exit_done) {
            dialog_.print_empty_plan("drain", "", render::safe(host_) + " hosts no leader");
        }
        return refusal_code_;
    }

private:
    void on_plan(const DrainReport& report) {
        print_plan(report);
        had_work_ = count_of(report, &DrainedMember::can_be_replaced) > 0;
        const bool proceeds = had_work_ ? options_.yes : refusal_code_ == exit_done;
        if (proceeds && !options_.dry_run) {
            suppress_alerts(report);
        }
    }

    bool confirm(const DrainReport& report) {
        const bool is_confirmed = dialog_.confirm("", false);
        if (is_confirmed) {
            suppress_alerts(report);
        }
        return is_confirmed;
    }

    void print_plan(const DrainReport& report) {
        if (!is_store(access_.source().seeds.kind)) {
            reporter_.warn("", report.findings.front().message);  // The list is incomplete.
        }
        print_members(report);
        dialog_.print_findings(report.findings, "");
        for (const DrainedMember& member : report.members) {
            dialog_.print_findings(member.findings, member.scope);
        }
        print_refusals(report);
    }

    void print_warnings(const DrainReport& report) {
        const auto print = [this](const auto& findings, const std::string& cluster) {
            for (const patroni::Finding& finding : findings) {
                if (finding.severity == patroni::Finding::Severity::warning) {
                    reporter_.warn(cluster, dialog_.text_of(finding, cluster));
                }
            }
        };
        print(report.findings, "");
        for (const DrainedMember& member : report.members) {
            print(member.findings, member.scope);
        }
    }

    void print_refusals(const DrainReport& report) {
        if (const patroni::Finding* refusal = find_refusal(report.findings)) {
            print_refusal(host_, refused(dialog_.text_of(*refusal, "")));
        }
        for (const DrainedMember& member : report.members) {
            if (const patroni::Finding* refusal = find_refusal(member.findings)) {
                print_refusal(member.scope, refused(dialog_.text_of(*refusal, member.scope)));
            } else if (member.error) {
                print_refusal(member.scope, *member.error);
            }
        }
    }

    void print_refusal(const std::string& about, const patroni::Error& error) {
        if (refused_.insert(about).second) {
            refusal_code_ = std::max(refusal_code_, dialog_.fail(about, "drain", error));
        }
    }

    static bool has_unknown_leader(const DrainedMember& member) {
        return std::ranges::count(member.findings, patroni::Finding::Kind::no_leader,
                                  &patroni::Finding::kind) > 0;
    }

    void print_members(const DrainReport& report) const {
        std::set<std::string> clusters;
        for (const DrainedMember& member : report.members) {
            clusters.insert(member.scope);
        }
        const auto leaders = count_of(report, &DrainedMember::is_leader);
        if (leaders == 0 && std::ranges::any_of(report.members, has_unknown_leader)) {
            return;  // It may be on this host. The refusal follows.
        }
        std::string text =
            leaders == 0 ? " hosts no leader" : " hosts the leader of " + count_text(leaders);
        if (std::ssize(clusters) > leaders) {
            text += ", and only replicas of " + count_text(std::ssize(clusters) - leaders);
        }
        if (std::ranges::count(report.findings, patroni::Finding::Kind::not_checked,
                               &patroni::Finding::kind) > 0) {
            text += " in the part that was checked";
        }
        reporter_.say(render::safe(host_) + text + "\n");
    }

    /// The host will be down on purpose.
    void suppress_alerts(const DrainReport& report) {
        constexpr std::chrono::hours k_maintenance{1};
        if (!options_.server) {
            return;
        }
        Options options = options_;
        options.reason = "drain " + host_;
        // Consul's token must not be sent to the console.
        const bool has_consul_token = is_consul(access_.source().seeds);
        const std::string token_file = options.peer_token_file.value_or(
            has_consul_token ? "" : options.token_file.value_or(""));
        for (const DrainedMember& member : report.members) {
            const auto until = silence(options, terminal_, token_file, member.scope, member.member,
                                       k_maintenance, SilenceEnd::at_recovery);
            if (!until) {
                reporter_.warn(member.scope, "alerts were not suppressed in the console: " +
                                                 to_line(until.error()));
            } else {
                print_advice(terminal_, render::safe(member.scope + ": " + member.member +
                                                     " is silenced until " + *until +
                                                     ", or until it is back"));
            }
        }
    }

    void print_result(const DrainReport& report) const {
        for (const patroni::Finding& problem : report.problems) {
            print_advice(terminal_, problem.message);
        }
        if (options_.dry_run) {
            return reporter_.say("nothing was changed (--dry-run)\n");
        }
        const auto replaced = count_of(report, &DrainedMember::was_replaced);
        const auto left = count_of(report, &DrainedMember::is_leader) - replaced;
        std::string text = " no longer hosts a leader";
        if (report.outcome == patroni::OutcomeKind::unknown) {
            text = " may still host the leader of " + count_text(left) +
                   ". Check it:  patctl status" + access_.source().described;
        } else if (left > 0) {
            text = " still hosts the leader of " + count_text(left);
        }
        reporter_.say(render::safe(host_) + text + "\n");
        if (replaced > 0) {
            print_way_back(report);
        }
    }

    void print_way_back(const DrainReport& report) const {
        if (!report.has_paused_cluster) {
            reporter_.say(
                "While its members are running, Patroni may promote them after a failure. The "
                "nofailover tag prevents that.\n");
        }
        reporter_.say(report.has_synchronous_cluster
                          ? "To switch back, once the member is a synchronous standby:\n"
                          : "To switch back:\n");
        for (const DrainedMember& old : report.members) {
            if (old.was_replaced) {
                reporter_.say("  " + access_.command_line("switchover", old.scope) +
                              " --candidate " + patroni::shell_word(old.member) +
                              dialog_.announce_option() + "\n");
            }
        }
    }

    const Options& options_;
    Terminal& terminal_;
    ChangeDialog dialog_;
    ClusterAccess& access_ = dialog_.access();
    Reporter& reporter_ = access_.reporter();
    std::string host_;               ///< A host, a member or a Kubernetes node.
    int refusal_code_ = exit_done;   ///< The highest exit code of the refusals.
    std::set<std::string> refused_;  ///< Their clusters, or the host.
    bool had_work_ = false;          ///< The plan had a leader to replace.
};

}  // namespace

int run_drain(const Options& options, Terminal& terminal) {
    if (options.selector) {
        return report_failure(
            misuse("drain has no option --selector: it would leave other leaders on the host"),
            terminal);
    }
    if (options.announced && options.no_wait) {
        return report_failure(
            misuse("--no-wait cannot be used with --announce: the host has the leader until "
                   "the announced switchover is done"),
            terminal);
    }
    try {
        return DrainCommand(options, terminal).run();
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal);
    }
}

}  // namespace patctl
