#pragma once

#include "advice/candidate_choice.hpp"
#include "change_steps/requests.hpp"
#include "change_steps/server_files.hpp"
#include "change_steps/step_loop.hpp"
#include "entry_points/cluster_reader.hpp"

#include <patroni/maintenance.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace patroni::change_steps {

/// Returns what is missing until the cluster is as required: "pg2 needs a restart". Empty: the
/// headline of the cluster says it. nullopt: nothing.
using Missing = std::function<std::optional<std::string>(const ClusterStatus&)>;

/// The Error of a wait whose time has passed. Its delivery is `answered`, because it has read the
/// `last` state.
Error expired_wait(const std::string& last);

/// One task's access to the clusters of a source. All functions block.
class Session {
public:
    struct Options {
        MaintenanceOptions maintenance = {};
        RunOptions run = {};
        bool accepts_published = false;              ///< See `ClientOptions::accepts_published`.
        PartnerOptions partners = {};                ///< For each status.
        std::shared_ptr<Runtime> runtime = nullptr;  ///< See `StepLoop`.
    };

    Session(const Seeds& seeds, Options options);

    StepLoop& loop() { return loop_; }
    ClusterReader& reader() { return *reader_; }
    /// Calls `use_member_names`. Throws Failure (config) if the DCS cannot be opened.
    Requests& requests();
    const MaintenanceOptions& options() const { return options_; }
    const ClientOptions& client_options() const { return reading_.client; }
    ServerLogin login(const std::string& cluster) const;
    const Seeds& seeds() const { return seeds_; }
    bool has_dcs() const { return is_store(seeds_.kind); }
    /// `observe::address_advice` for the last status; nullopt: none was read.
    const std::optional<std::string>& address_advice() const { return address_advice_; }
    /// The limit for a request outside the loop.
    std::chrono::milliseconds request_timeout() const;

    /// Must be called before a change. Members then have the same names as in a plan. If the source
    /// is a member that is down, the REST APIs of the other members replace it.
    void use_member_names();
    /// Error `config` if a request of the plan would send the password to an untrusted member.
    Result<void> check_trust(const OperationPlan& plan) const;
    /// Names the clusters that may have been meant. Empty if they cannot be listed.
    std::string missing_cluster_hint(const std::string& scope) const;

    /// See `ClusterReader::status`. Error `cancelled` if a stop interrupts it. After a stop, it has
    /// a short limit.
    Result<ClusterStatus> status(const std::string& cluster,
                                 std::chrono::milliseconds limit = k_status_timeout,
                                 const Cluster* published = nullptr);
    /// Reads the status repeatedly until nothing is missing. Error `timeout` at the time limit,
    /// and `cancelled` after a stop.
    Result<ClusterStatus> await(const std::string& cluster, const Missing& missing);
    /// The same for a short time, by default what replicas need to connect to a new leader. Returns
    /// the last status even if something is missing.
    Result<ClusterStatus> settle(const std::string& cluster, const Missing& missing,
                                 std::chrono::milliseconds limit = k_reconnect_time);
    /// `planned_candidate`, after `settle`.
    Result<MemberHealth> await_candidate(const std::string& cluster,
                                         const advice::MemberFilter& filter = nullptr);

private:
    void replace_dead_seed();
    /// Shortens the limit of a status to what the task has left.
    std::chrono::milliseconds status_limit(std::chrono::milliseconds limit) const;
    Result<ClusterStatus> await(const std::string& cluster, const Missing& missing,
                                Result<ClusterStatus> now);

    StepLoop loop_;
    const Seeds given_seeds_;  ///< Before `use_member_names` has replaced a member that is down.
    Seeds seeds_;
    MaintenanceOptions options_;
    RequestLimits limits_;
    std::shared_ptr<TaskContainers> containers_;
    ClusterReader::Options reading_;
    std::optional<ClusterReader> reader_;  ///< Always set.
    std::optional<Requests> requests_;
    std::optional<std::string> address_advice_;
};

}  // namespace patroni::change_steps
