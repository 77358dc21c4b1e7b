#include "patctl/change/change_run.hpp"

#include "advice/cluster_state.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "observe/member_identity.hpp"
#include "patctl/change/change_dialog.hpp"
#include "patctl/change/config_edit.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/partner_source.hpp"
#include "server_files/server_settings.hpp"

#include <algorithm>
#include <utility>

namespace patctl {
namespace {

using patroni::ClusterStatus;
using patroni::Error;
using patroni::OutcomeKind;
using patroni::Result;

/// True if a person confirms the warnings of the plan, or would without --dry-run.
bool has_person(const Options& options) {
    return options.was_confirmed || (!options.yes && !options.is_for_program);
}

/// --anyway accepts every risk, and a person those that the plan shows. A switchover or a move
/// between sites is expected to do no harm, so there an option must name the risk.
patroni::AcceptedRisks accepted_risks(const patroni::Action& action, const Options& options) {
    const bool needs_option = std::holds_alternative<patroni::Switchover>(action) ||
                              std::holds_alternative<patroni::DemoteCluster>(action) ||
                              std::holds_alternative<patroni::PromoteCluster>(action);
    const bool accepts_shown = options.anyway || (!needs_option && has_person(options));
    return {.data_loss = accepts_shown || options.accepts_data_loss,
            .downtime = accepts_shown || options.accepts_downtime,
            .asynchronous = std::holds_alternative<patroni::Failover>(action),
            .failed_checks = options.anyway};
}

class ChangeRun {
public:
    ChangeRun(std::string_view command, const Options& options, Terminal& terminal)
        : command_(command), options_(options), terminal_(terminal), dialog_(options, terminal) {}

    int run(patroni::Action action, const ActionMaker& make_action) {
        if (auto done = run_task(std::move(action), make_action); !done) {
            return fail(std::move(done).error());
        }
        if (is_refused_by_check()) {
            return fail(refused(dialog_.text_of(*find_refusal(report_.plan.findings), cluster_)));
        }
        print_result();
        if (report_.outcome && !report_.plan.refusal && format_ == Format::pretty) {
            print_next_steps();
        }
        const bool has_doubt =
            std::ranges::count(report_.plan.findings, patroni::Finding::Severity::doubt,
                               &patroni::Finding::severity) > 0;
        return !report_.outcome && has_doubt ? exit_failed : patctl::exit_code(report_);
    }

private:
    Result<void> run_task(patroni::Action action, const ActionMaker& make_action) {
        auto cluster = access_.open_cluster(std::holds_alternative<patroni::RemoveCluster>(action));
        if (!cluster) {
            return std::move(cluster).error();
        }
        cluster_ = *std::move(cluster);
        const auto cluster_name = patroni::ClusterName::parse(cluster_);
        report_.plan.scope = cluster_name.scope;  // For an error in the checks.
        report_.plan.group = cluster_name.group;
        if (make_action) {
            if (auto made = replace_action(action, make_action); !made) {
                return made;
            }
        }
        if (auto completed = set_partner(action); !completed) {
            return completed;
        }
        const auto on_plan = [this](const patroni::ChangeReport& planned) {
            report_ = planned;
            print_plan();
        };
        const auto confirm = [this](const patroni::ChangeReport& planned) {
            print_risks();
            return dialog_.confirm(planned.plan.scope, is_destructive());
        };
        const patroni::AcceptedRisks accept = accepted_risks(action, options_);
        auto report = std::visit(
            [&](auto& task) {
                return dialog_.run(std::move(task), cluster_, accept, {on_plan, confirm});
            },
            action);
        if (!report) {
            return std::move(report).error();
        }
        report_ = *std::move(report);
        return {};
    }

    Result<void> set_partner(patroni::Action& action) {
        auto partner = partner_source(options_, access_.source(), terminal_);
        if (!partner) {
            return std::move(partner).error();
        }
        if (auto* demotion = std::get_if<patroni::DemoteCluster>(&action)) {
            demotion->partner = *std::move(partner);
        } else if (auto* promotion = std::get_if<patroni::PromoteCluster>(&action)) {
            promotion->partner = *std::move(partner);
        }
        return {};
    }

    /// Without a configuration, the action stays, and its plan has the reason.
    Result<void> replace_action(patroni::Action& action, const ActionMaker& make_action) {
        const auto read = access_.read_config(cluster_);
        if (!read) {
            return read.error();
        }
        if (read->seen.config.if_object() == nullptr && !options_.replace_file) {
            return {};
        }
        auto made = make_action(read->seen, server_login(), [this](patroni::ChangeConfig draft) {
            access_.restart_limit();
            return access_.preview(cluster_, std::move(draft));
        });
        if (!made) {
            return std::move(made).error();
        }
        action = *std::move(made);
        access_.restart_limit();
        return {};
    }

    patroni::postgres::ServerLogin server_login() const {
        return patroni::postgres::choose_login({}, terminal_.environment,
                                               access_.source().superuser(), cluster_);
    }

    bool is_refused_by_check() const {
        return report_.plan.refusal &&
               report_.plan.refusal->reason == patroni::Reason::check_failed;
    }

    void print_plan() {
        if (is_refused_by_check()) {
            return;
        }
        if (format_ == Format::pretty && !options_.quiet) {
            terminal_.out(render::plan_text(report_.plan, is_store(access_.source().seeds.kind)));
        } else if (!is_document(format_)) {
            for (const auto& warning : report_.plan.warnings) {
                print_warning(terminal_, warning);
            }
        }
    }

    /// A document has the plan only at the end, but the user must see these before the question.
    void print_risks() {
        for (const patroni::Finding& finding : report_.plan.findings) {
            if (is_document(format_) && (finding.loses_data || finding.stops_cluster)) {
                terminal_.err("patctl: warning: " + finding.message + "\n");
            }
        }
    }

    void print_result() {
        const auto document = dialog_.conclude(command_, cluster_, report_, override_advice());
        terminal_.out(render::change_result(document, format_));
        print_advice(terminal_, document.advice);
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
        if (report_.outcome->kind == OutcomeKind::unknown && !report_.problem) {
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
        const auto& now = report_.status_after;
        if (!now) {
            return;
        }
        terminal_.out(render::config_lines(*now));
        print_overridden_settings(*now, parameters_in(config));
        if (!report_.problem && std::ranges::count(now->members, std::optional(true),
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
        const auto login = server_login();
        for (const auto& member : now.members) {
            // Patroni before 3.3 does not report which settings are pending.
            const auto& pending = member.pending_restart_reason;
            if (member.error || (member.pending_restart == true && pending.is_null())) {
                continue;
            }
            const auto settings = patroni::server_files::server_settings(member.postgres, login);
            if (!settings) {
                if (!login.is_configured) {
                    print_warning(terminal_, settings.error().message);
                }
                return;  // Do not wait again.
            }
            for (const auto& [name, value] : *parameters.if_object()) {
                const auto setting = settings->find(patroni::to_lower(name));
                if (setting != settings->end() && setting->second.differs_from(value) &&
                    pending.find(setting->first) == nullptr) {
                    terminal_.out("  " + render::safe(patroni::observe::name_in_patroni(member)) +
                                  "  uses " + render::safe(name) + " = " +
                                  render::safe(setting->second.text) +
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
        return std::ranges::any_of(report_.plan.findings, &patroni::Finding::loses_data) ||
               std::holds_alternative<patroni::ReinitializeMembers>(action) ||
               std::holds_alternative<patroni::RemoveCluster>(action) ||
               std::holds_alternative<patroni::Failover>(action);
    }

    int fail(const Error& error) {
        if (is_document(format_) && error.kind != patroni::ErrorKind::config) {
            report_.error = error;
            report_.outcome.reset();
            print_result();
        }
        return report_failure(error, terminal_, access_.source().advice());
    }

    std::string_view command_;
    const Options& options_;
    Terminal& terminal_;
    ChangeDialog dialog_;
    ClusterAccess& access_ = dialog_.access();
    Format format_ = access_.reporter().format();
    std::string cluster_;
    patroni::ChangeReport report_;
};

}  // namespace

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
