#pragma once

#include "maintenance/session.hpp"
#include "patctl/options/options.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"
#include "patctl/terminal.hpp"

#include <patroni/client.hpp>
#include <patroni/member.hpp>
#include <patroni/result.hpp>
#include <patroni/store.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace patctl {

/// Opens the source that the options name, for the tasks of the library.
///
///     ClusterAccess access(options, terminal);
///     auto cluster = access.open_cluster();
///     auto now = access.session().status(*cluster);
class ClusterAccess {
public:
    /// `on_step` gets the progress that is about the steps of a task.
    ClusterAccess(const Options& options, Terminal& terminal,
                  std::function<void(const patroni::Progress&)> on_step = {});

    /// Finds the source. Returns the name of the cluster from the command line or the
    /// configuration, with the group of a Citus cluster: "demo/0". Without a name, it is the only
    /// cluster of a DCS. Error `config` if there are several, or with `must_be_named`.
    patroni::Result<std::string> open_cluster(bool must_be_named = false);
    /// Finds the source for a command about all clusters of a DCS. Returns the cluster that the
    /// configuration names; empty: none.
    patroni::Result<std::string> open_all();

    /// Reads the source, but queries no member. An empty `scope` is all clusters.
    patroni::Result<patroni::Discovery> discover(const std::string& scope);

    const ResolvedSource& source() const { return source_; }
    Reporter& reporter() { return reporter_; }
    /// Only after the source was opened.
    patroni::maintenance::Session& session();
    /// From now on, a signal cancels the present operation instead of ending the program, because a
    /// change may still be carried out.
    void catch_signals();

    /// Completes a command of the library's advice for this cluster, with the options for the
    /// source and its credentials.
    std::string command_line(std::string_view command, const std::string& cluster) const;

    /// Prints once that members found earlier were asked, because the source did not respond.
    void warn_of_unresponsive_source(const std::string& reason);

private:
    patroni::Result<void> open();
    patroni::Result<std::string> only_cluster();
    void on_report(const patroni::Seeds& seeds, const patroni::StatusReport& report);

    const Options& options_;
    Terminal& terminal_;
    Reporter reporter_;
    std::stop_source stop_;
    patroni::maintenance::StepLoop loop_;
    ResolvedSource source_;
    patroni::MemberOptions member_options_;
    /// Keeps the login to Kubernetes, which everything in the runtime shares.
    std::optional<patroni::Store> login_;
    std::optional<patroni::maintenance::Session> session_;
    std::optional<StopSignals> signals_;
    bool has_warned_of_source_ = false;
};

}  // namespace patctl
