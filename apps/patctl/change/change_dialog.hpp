#pragma once

#include "codec/documents.hpp"
#include "patctl/source/cluster_access.hpp"

#include <patroni/maintenance.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patctl {

/// What the commands that change a cluster ask and print.
class ChangeDialog {
public:
    ChangeDialog(const Options& options, Terminal& terminal)
        : options_(options), terminal_(terminal), access_(options, terminal) {}

    ClusterAccess& access() { return access_; }

    /// Runs a task that changes clusters. With --yes, the user is not asked.
    template <class Task>
    patroni::Result<typename Task::Report> run(Task task, std::string scope,
                                               patroni::AcceptedRisks accept,
                                               patroni::Dialog<typename Task::Report> dialog,
                                               ClusterAccess::OnStep on_step = {}) {
        if (options_.yes) {
            dialog.confirm = nullptr;
            access_.catch_signals();  // So that the result says that nothing was sent.
        } else if (!options_.dry_run) {
            access_.restart_limit();  // The task starts its whole limit again after the question.
        }
        return access_.run(std::move(task), std::move(scope), accept, std::move(dialog),
                           std::move(on_step));
    }
    /// Asks the user. If data can be lost, the user must type the name of the cluster. Throws
    /// Failure (config) without a terminal.
    bool confirm(const std::string& name, bool is_destructive);

    /// Repeats --announce for a further command, after a blank. Empty without that option.
    std::string announce_option() const;
    /// The message, with its command or with the option that applies.
    std::string text_of(const patroni::Finding& finding, const std::string& cluster) const;
    /// Prints the notes and warnings up to the first refusal.
    void print_findings(const std::vector<patroni::Finding>& findings, const std::string& cluster);
    /// Prints one of several changes: a line that begins with `about`, or a document.
    void print_step(const std::string& about, std::string_view command,
                    const patroni::Progress& progress);
    /// Prints the document of a dry run that has no step, so that a script gets a fingerprint.
    void print_empty_plan(std::string_view command, const std::string& cluster,
                          const std::string& message);
    /// Prints an error like a step, and returns its exit code.
    int fail(const std::string& about, std::string_view command, const patroni::Error& error);
    /// Prints the warnings of a finished change, and returns its document. `advice` is added to
    /// its own.
    patroni::codec::OperationReport conclude(std::string_view command, const std::string& cluster,
                                             const patroni::ChangeReport& change,
                                             const std::string& advice = "");

private:
    std::string advice_for(const patroni::ChangeReport& change) const;

    const Options& options_;
    Terminal& terminal_;
    ClusterAccess access_;
    std::vector<std::string> notes_;  ///< Printed by `print_findings`, for the next document.
};

int exit_code(const patroni::ChangeReport& report);
/// Returns the highest code of the steps, and at least 1 if the task has failed.
int exit_code(const patroni::StepsReport& report);

}  // namespace patctl
