#pragma once

#include "change/loss_check.hpp"
#include "codec/documents.hpp"
#include "patctl/cluster_access.hpp"

#include <patroni/operations.hpp>
#include <patroni/result.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patctl {

/// Why --announce is refused then.
constexpr std::string_view k_not_announced_when_paused =
    "Patroni announces nothing while the cluster is paused: resume it, or leave out "
    "--announce, which clients notice";

/// Makes changes to the clusters of a ClusterAccess.
///
///     auto plan = changer.plan(*cluster, action);
///     auto checked = changer.check_replication(*plan);
///     auto confirmed = changer.confirm(*cluster, false);
///     auto done = changer.execute(report);
class ClusterChanger {
public:
    ClusterChanger(const Options& options, Terminal& terminal, ClusterAccess& access)
        : options_(options), terminal_(terminal), access_(access) {}

    /// Must be called before `access` reads a cluster that will be changed. `plan` calls it.
    patroni::Result<void> prepare();
    /// Error `config` if a password would go to a member with an address that is not trusted.
    patroni::Result<patroni::OperationPlan> plan(const std::string& cluster,
                                                 patroni::Action action);
    /// Refuses the first plan for a cluster if --if-plan has other fingerprints. The later steps of
    /// a command belong to that plan.
    void check_approval(patroni::OperationPlan& plan);
    /// The fingerprint of the first plan for this plan's cluster; empty if this plan is refused.
    std::string fingerprint_for(const patroni::OperationPlan& plan) const;
    /// Waits until the candidate of a leader change has caught up, or refuses the plan. `execute`
    /// does this too, unless it has just been done.
    patroni::Result<void> check_replication(patroni::OperationPlan& plan);
    /// Returns the costs and risks of a change; `refused` if it is not possible.
    patroni::Result<std::vector<std::string>> warnings(const std::string& cluster,
                                                       const patroni::ClusterStatus& now,
                                                       patroni::Action action);
    /// Asks the user. If data can be lost, the user must type the name of the cluster. Error
    /// `cancelled` after a "no".
    patroni::Result<void> confirm(const std::string& name, bool is_destructive);
    /// Carries out `report.plan`, waits for the result, and completes the report. An Error means
    /// that nothing was sent.
    patroni::Result<void> execute(patroni::codec::OperationReport& report);
    /// The cluster in the DCS at the end of a leader change. nullptr if it was not watched.
    const patroni::Cluster* last_seen() const { return last_seen_.get(); }

    /// True if the last step has changed the leader, but failed because it lost commits.
    bool has_lost_commits() const { return has_lost_commits_; }

    /// One of several changes: plans it, carries it out (not with --dry-run), and prints a line
    /// that begins with `about`. Returns its exit code.
    int run_step(const std::string& about, std::string_view command, const std::string& cluster,
                 patroni::Action action);
    /// Prints an error as such a line, and returns its exit code.
    int fail(const std::string& about, std::string_view command, const patroni::Error& error) const;
    /// Which option can prevent this outcome; empty: none.
    std::string advice_for(const patroni::Outcome& outcome) const;
    /// Prints the report of one of several changes: a line that begins with `about`, or a document.
    void print_step(const std::string& about, patroni::codec::OperationReport report) const;

private:
    patroni::Result<void> send(patroni::codec::OperationReport& report);
    /// If members require a client certificate, a pod of the cluster may have it. Returns true if
    /// patronictl ran there.
    bool change_in_pod(const patroni::OperationPlan& plan, patroni::OperationResult& result);
    void verify(patroni::codec::OperationReport& report, const patroni::OperationResult& result);
    void report_loss(patroni::codec::OperationReport& report);
    patroni::Operation start_watch(const patroni::OperationPlan& plan);

    std::chrono::seconds notice_for(const patroni::OperationPlan& plan) const;
    void check_announcement(patroni::OperationPlan& plan) const;
    void announce(patroni::OperationPlan& plan);
    void await_announced(patroni::codec::OperationReport& report);

    const Options& options_;
    Terminal& terminal_;
    ClusterAccess& access_;
    std::optional<patroni::Operations> operations_;
    std::shared_ptr<const patroni::Cluster> last_seen_;
    bool has_lost_commits_ = false;
    std::map<std::string, std::string> fingerprints_;   ///< By cluster.
    std::optional<patroni::change::CatchUp> catch_up_;  ///< nullopt if there is no recent one.
    std::shared_ptr<patroni::change::LossCheck> loss_check_;  ///< During a leader change.
};

}  // namespace patctl
