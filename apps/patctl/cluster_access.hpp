#pragma once

#include "advice/candidate_choice.hpp"
#include "patctl/operation_loop.hpp"
#include "patctl/options.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source.hpp"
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

/// Returns what is missing until the cluster is as required: "pg2 needs a restart". Empty: the
/// headline of the cluster says it. nullopt: nothing.
using Missing = std::function<std::optional<std::string>(const patroni::ClusterStatus&)>;

/// Reads clusters from the source that the options name.
///
///     ClusterAccess access(options, terminal);
///     auto cluster = access.open_cluster();
///     auto now = access.status(*cluster);
class ClusterAccess {
public:
    static constexpr std::chrono::milliseconds k_status_timeout{2500};

    ClusterAccess(const Options& options, Terminal& terminal)
        : options_(options), terminal_(terminal), reporter_(options, terminal) {}

    /// Finds the source. Returns the name of the cluster from the command line or the
    /// configuration, with the group of a Citus cluster: "demo/0". Without a name, it is the only
    /// cluster of a DCS. Error `config` if there are several, or with `must_be_named`.
    patroni::Result<std::string> open_cluster(bool must_be_named = false);
    /// Finds the source for a command about all clusters of a DCS. Returns the cluster that the
    /// configuration names; empty: none.
    patroni::Result<std::string> open_all();
    /// Must be called before a change. Members then have the same names as in a plan. If the source
    /// is a member that is down, the REST APIs of the other members replace it.
    patroni::Result<void> use_member_names();

    /// Must be called after a change. Without a DCS, `status` reuses an earlier `GET /cluster`.
    void forget_overview();

    const ResolvedSource& source() const { return source_; }
    const patroni::MemberOptions& member_options() const { return member_options_; }
    Reporter& reporter() { return reporter_; }
    OperationLoop& loop() { return loop_; }

    /// Returns the state of the cluster as its members report it. Error `not_found` without a
    /// cluster of that name, `config` with several. `published`: the cluster if it was just read
    /// from the source. A DCS is then not read again.
    patroni::Result<patroni::ClusterStatus> status(
        const std::string& cluster, std::chrono::milliseconds limit = k_status_timeout,
        const patroni::Cluster* published = nullptr);
    /// Reads the status repeatedly until nothing is missing; `refused` at the time limit.
    patroni::Result<patroni::ClusterStatus> await(const std::string& cluster,
                                                  const Missing& missing);
    /// The same for the time that replicas need to connect to a new leader. Returns the last status
    /// even if something is missing.
    patroni::Result<patroni::ClusterStatus> settle(const std::string& cluster,
                                                   const Missing& missing);
    /// `choose_candidate`, after `settle`.
    patroni::Result<patroni::MemberHealth> await_candidate(
        const std::string& cluster, const patroni::advice::MemberFilter& filter = nullptr);

    /// "patctl COMMAND ..." for this cluster, with the options for the source and its credentials.
    std::string command_line(std::string_view command, const std::string& cluster) const;

    /// Prints a hint if pods cannot be reached from outside Kubernetes.
    void suggest_api_server();
    /// Prints once that members found earlier were asked, because the source did not respond.
    void warn_of_unresponsive_source(const std::string& reason);

private:
    patroni::Result<void> open();
    patroni::Result<std::string> only_cluster();
    void choose_route(const std::string& scope);
    patroni::Client& client_for(const std::string& scope);

    const Options& options_;
    Terminal& terminal_;
    Reporter reporter_;
    OperationLoop loop_{options_, reporter_};
    ResolvedSource source_;
    patroni::MemberOptions member_options_;
    std::optional<patroni::Client> client_;
    /// Keeps the login to Kubernetes, which everything in the runtime shares.
    std::optional<patroni::Store> login_;
    patroni::Seeds client_seeds_;  ///< Those of `client_`.
    bool has_suggested_api_server_ = false;
    bool has_warned_of_source_ = false;
};

}  // namespace patctl
