#pragma once

#include "codec/documents.hpp"
#include "maintenance/changer.hpp"
#include "patctl/source/cluster_access.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patctl {

/// What the commands that change a cluster ask and print.
class ChangeDialog {
public:
    /// `on_step` prints the steps of a command with several changes.
    ChangeDialog(const Options& options, Terminal& terminal,
                 std::function<void(const patroni::Progress&)> on_step = {})
        : options_(options), terminal_(terminal), access_(options, terminal, std::move(on_step)) {}

    ClusterAccess& access() { return access_; }
    /// Only after the source was opened.
    patroni::maintenance::Changer& changer();

    /// Call it before the checks. Without a question, a signal is caught from now on, so that the
    /// result says that nothing was sent.
    void begin_checks();
    /// Asks the user. If data can be lost, the user must type the name of the cluster. Error
    /// `cancelled` after a "no".
    patroni::Result<void> confirm(const std::string& name, bool is_destructive);

    /// Repeats --announce for a further command, after a blank. Empty without that option.
    std::string announce_option() const;
    /// The message, with its command or with the option that applies.
    std::string text_of(const patroni::Finding& finding, const std::string& cluster) const;
    /// Prints the notes and warnings. Returns the refusal, if there is one.
    patroni::Result<void> print_findings(const std::vector<patroni::Finding>& findings,
                                         const std::string& cluster);
    /// Prints one of several changes: a line that begins with `about`, or a document.
    void print_step(const std::string& about, std::string_view command,
                    const patroni::Progress& progress);
    /// Prints the document of a dry run that has no step, so that a script gets a fingerprint.
    void print_empty_plan(std::string_view command, const std::string& cluster,
                          const std::string& message);
    /// Prints an error like a step, and returns its exit code.
    int fail(const std::string& about, std::string_view command, const patroni::Error& error);
    /// Prints the warnings of a finished change, and returns its document.
    patroni::codec::OperationReport conclude(std::string_view command, const std::string& cluster,
                                             const patroni::ChangeReport& change);

private:
    std::string advice_for(const patroni::ChangeReport& change) const;

    const Options& options_;
    Terminal& terminal_;
    ClusterAccess access_;
    std::optional<patroni::maintenance::Changer> changer_;
};

int exit_code(const patroni::ChangeReport& report);
/// Returns the highest code of the steps, and at least 1 if the task has failed.
int exit_code(const patroni::StepsReport& report);

}  // namespace patctl
