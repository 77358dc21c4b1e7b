#include "patctl/change/change_dialog.hpp"

#include "base/proxy.hpp"
#include "base/text.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <utility>

namespace patctl {

using patroni::Error;
using patroni::ErrorKind;
using patroni::Finding;
using patroni::Outcome;
using patroni::Reason;

bool ChangeDialog::confirm(const std::string& name, bool is_destructive) {
    const auto answer = terminal_.ask(is_destructive ? "Type the cluster name (" +
                                                           render::safe(name) + ") to continue: "
                                                     : "Continue? [y/N] ");
    if (!answer) {
        throw patroni::Failure(misuse("cannot ask for confirmation without a terminal: use --yes"));
    }
    const bool is_yes = *answer == "y" || *answer == "yes" || *answer == "Y";
    const bool is_confirmed = is_destructive ? *answer == name : is_yes;
    if (is_confirmed) {
        access_.catch_signals();
    }
    return is_confirmed;
}

std::string ChangeDialog::announce_option() const {
    if (!options_.announced) {
        return {};
    }
    return " --announce=" + std::to_string(options_.announced->count());
}

std::string ChangeDialog::text_of(const Finding& finding, const std::string& cluster) const {
    if (!finding.command.empty()) {
        return finding.message + ":  " + access_.command_line(finding.command, cluster);
    }
    const bool is_refusal = finding.severity == Finding::Severity::refusal;
    if (is_refusal && finding.kind == Finding::Kind::server_files) {
        return finding.message + ", or use --anyway";
    }
    if (is_refusal && finding.kind == Finding::Kind::dcs_quorum) {
        return finding.message + ". --anyway skips this check";
    }
    if (is_refusal && finding.kind == Finding::Kind::no_candidate && options_.rolling) {
        return finding.message + ". Without --rolling, " + render::safe(finding.member) +
               " is restarted without a switchover";
    }
    if (finding.kind == Finding::Kind::not_checked &&
        access_.source().seeds.kind == patroni::Seeds::Kind::kubernetes) {
        return finding.message + ". For others, use -A or -n A,B";
    }
    return finding.message;
}

void ChangeDialog::print_findings(const std::vector<Finding>& findings,
                                  const std::string& cluster) {
    for (const Finding& finding : findings) {
        if (finding.severity == Finding::Severity::refusal) {
            return;
        }
        if (finding.severity == Finding::Severity::note) {
            access_.reporter().say("  " + finding.message + "\n");
            notes_.push_back(finding.message);
        } else {
            access_.reporter().warn(cluster, text_of(finding, cluster));
        }
    }
}

patroni::codec::OperationReport ChangeDialog::conclude(std::string_view command,
                                                       const std::string& cluster,
                                                       const patroni::ChangeReport& change,
                                                       const std::string& advice) {
    for (const Finding& warning : change.warnings) {
        if (warning.kind == Finding::Kind::server_files) {
            access_.reporter().warn("", warning.message);
        } else {
            print_warning(terminal_, warning.message);
        }
    }
    patroni::codec::OperationReport report{change, std::string(command),
                                           std::exchange(terminal_.warnings, {}), ""};
    report.notes = std::exchange(notes_, {});
    for (const Finding& finding : change.plan.findings) {
        if (finding.severity == Finding::Severity::note) {
            report.notes.push_back(finding.message);
        }
    }
    if (change.problem && change.is_unknown()) {
        report.outcome->message = text_of(*change.problem, cluster);
    } else if (change.problem) {
        report.advice = text_of(*change.problem, cluster);
    } else if (change.outcome) {
        report.advice = advice_for(change);
    }
    report.advice += advice;
    terminal_.reports.push_back(report);
    return report;
}

void ChangeDialog::print_step(const std::string& about, std::string_view command,
                              const patroni::Progress& progress) {
    if (progress.kind == patroni::Progress::Kind::skipped) {
        access_.reporter().say(progress.message + "\n");
    } else if (progress.kind == patroni::Progress::Kind::refused) {
        fail(about, command, *progress.step->error);
    } else {
        const auto report = conclude(command, progress.scope, *progress.step);
        terminal_.out(render::step_line(about, report, access_.reporter().format()));
        print_advice(terminal_, report.advice);
    }
}

void ChangeDialog::print_empty_plan(std::string_view command, const std::string& cluster,
                                    const std::string& message) {
    const Format format = access_.reporter().format();
    if (!options_.dry_run || !is_document(format)) {
        return;
    }
    patroni::ChangeReport nothing;
    nothing.outcome.emplace().kind = patroni::OutcomeKind::done;
    nothing.outcome->reason = Reason::nothing_to_do;
    nothing.outcome->message = message;
    nothing.fingerprint = patroni::StepsReport().fingerprints().front();
    terminal_.out(render::step_line("", conclude(command, cluster, nothing), format));
}

int ChangeDialog::fail(const std::string& about, std::string_view command, const Error& error) {
    const Format format = access_.reporter().format();
    if (is_document(format) && error.kind != ErrorKind::config) {
        patroni::ChangeReport step;
        step.error = error;
        terminal_.out(render::step_line(about, conclude(command, "", step), format));
    }
    return report_failure(error, terminal_, access_.source().advice());
}

/// Returns which option can prevent this outcome; empty: none.
std::string ChangeDialog::advice_for(const patroni::ChangeReport& change) const {
    const Outcome& outcome = *change.outcome;
    if (outcome.reason == Reason::already_scheduled) {
        return "patctl status shows the scheduled restart: wait for it, or cancel it with patctl "
               "flush";
    }
    if (outcome.reason == Reason::candidate_behind) {
        return "to find the cause, run patctl doctor with the same source. To accept the loss, use "
               "patctl failover --anyway";
    }
    if (outcome.reason != Reason::not_authenticated) {
        return "";
    }
    if (std::ranges::any_of(change.plan.requests, patroni::is_behind_proxy,
                            &patroni::PlannedRequest::api)) {
        return "members require a password, but the Kubernetes API server removes it. Ask for the "
               "permission to create pods/exec, or run the change inside the Kubernetes cluster";
    }
    if (options_.api_user || options_.credentials.api) {
        const std::string& user =
            options_.api_user ? *options_.api_user : options_.credentials.api->user;
        return "the members refused the user " + patroni::in_quotes(user) +
               ": check its name and password";
    }
    return "members require credentials: use --api-user NAME --api-password-file FILE, or "
           "-c FILE with restapi.authentication";
}

int exit_code(const patroni::ChangeReport& report) {
    if (report.error) {
        return exit_code(*report.error);
    }
    if (report.is_unknown()) {
        return exit_unknown;
    }
    return report.succeeded() ? exit_done : exit_failed;
}

int exit_code(const patroni::StepsReport& report) {
    int code = report.succeeded() ? exit_done : exit_failed;
    for (const patroni::ChangeReport& step : report.steps) {
        code = std::max(code, exit_code(step));
    }
    return code;
}

}  // namespace patctl
