#pragma once

#include "patctl/options/options.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"
#include "patctl/terminal.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/member.hpp>
#include <patroni/store.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>

namespace patctl {

/// Opens the source that the options name, for the tasks of the library.
///
///     ClusterAccess access(options, terminal);
///     auto cluster = access.open_cluster();
///     auto now = access.run(patroni::WaitFor{}, *cluster);
class ClusterAccess {
public:
    using OnStep = std::function<void(const patroni::Progress&)>;

    ClusterAccess(const Options& options, Terminal& terminal);

    /// Finds the source. Returns the name of the cluster from the command line or the
    /// configuration, with the group of a Citus cluster: "demo/0". Without a name, it is the only
    /// cluster of a DCS. Error `config` if there are several, or with `must_be_named`.
    patroni::Result<std::string> open_cluster(bool must_be_named = false);
    /// Finds the source for a command about all clusters of a DCS.
    patroni::Result<void> open_all();

    /// Reads the source, but queries no member. An empty `scope` is all clusters.
    patroni::Result<patroni::Discovery> discover(const std::string& scope);
    patroni::Result<patroni::ClusterStatus> status(const std::string& cluster,
                                                   std::chrono::milliseconds limit);
    /// After this call, `status` names members from registrator as a change does.
    void use_member_names() { source_.client.uses_member_names = true; }
    /// After this call, a task shares its known members with a `status` that has the same
    /// arguments.
    void use_cache_of_status();
    /// Returns the plan of an empty change, which has the dynamic configuration from any source.
    patroni::Result<patroni::OperationPlan> read_config(const std::string& cluster);
    /// Returns the checked plan of a change, without carrying it out.
    patroni::Result<patroni::OperationPlan> preview(const std::string& cluster,
                                                    patroni::ChangeConfig change);

    /// Runs a task with the options of the command line. `on_step` gets the progress that is about
    /// its steps.
    template <class Task>
    patroni::Result<typename Task::Report> run(Task task, std::string scope,
                                               patroni::AcceptedRisks accept = {},
                                               patroni::Dialog<typename Task::Report> dialog = {},
                                               OnStep on_step = {}) {
        return run_with(std::move(task), run_options(std::move(scope), accept, std::move(on_step)),
                        std::move(dialog));
    }
    /// Starts the time of --timeout again, for example after an editor.
    void restart_limit() { begun_ = std::chrono::steady_clock::now(); }

    const ResolvedSource& source() const { return source_; }
    Reporter& reporter() { return reporter_; }
    /// From now on, a signal stops the task instead of ending the program, because a change may
    /// still be carried out.
    void catch_signals();

    /// Completes a command of the library's advice for this cluster, with the options for the
    /// source and its credentials.
    std::string command_line(std::string_view command, const std::string& cluster) const;

    /// Prints once that members found earlier were asked, because the source did not respond.
    void warn_of_unresponsive_source(const std::string& reason);

private:
    template <class Task>
    patroni::Result<typename Task::Report> run_with(
        Task task, patroni::RunOptions options,
        patroni::Dialog<typename Task::Report> dialog = {}) {
        try {
            return maintenance().run(std::move(task), std::move(options), std::move(dialog));
        } catch (const patroni::Failure& failure) {
            return error_of_task(failure.error());
        }
    }
    /// An expired wait becomes a `conflict`, whose exit code differs from that of a server that
    /// does not respond.
    static patroni::Error error_of_task(patroni::Error error);
    patroni::Result<void> open();
    patroni::Result<std::string> only_cluster();
    patroni::Client client_of(const patroni::Seeds& seeds) const;
    patroni::Maintenance maintenance();
    patroni::RunOptions run_options(std::string scope, patroni::AcceptedRisks accept,
                                    OnStep on_step);
    std::stop_token stop_token() const { return terminal_.stop.value_or(stop_.get_token()); }
    /// nullopt without --timeout.
    std::optional<std::chrono::milliseconds> time_left() const;
    void on_status(const patroni::StatusReport& report);

    const Options& options_;
    Terminal& terminal_;
    Reporter reporter_;
    std::chrono::steady_clock::time_point begun_;
    std::stop_source stop_;
    ResolvedSource source_;
    std::optional<patroni::Seeds> cached_source_;  ///< nullopt: each cluster has its own file.
    patroni::MemberOptions member_options_;
    /// Keeps the login to Kubernetes, which the whole process shares.
    std::optional<patroni::Store> login_;
    std::optional<StopSignals> signals_;
    bool has_warned_of_source_ = false;
};

}  // namespace patctl
