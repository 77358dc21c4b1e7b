#pragma once

#include "change_steps/changer.hpp"
#include "change_steps/drained_host.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <string>
#include <utility>

namespace patroni::change_steps {

/// Carries out a Drain. The user can confirm between `plan` and `execute`. The seeds of a DCS must
/// have no scope, so that all its clusters are read.
class Drainer {
public:
    /// See DrainedHost for `named`.
    Drainer(Changer& changer, Drain task, std::string named)
        : changer_(changer),
          session_(changer.session()),
          task_(std::move(task)),
          named_(std::move(named)) {}

    /// Sets the members and the findings of the report. A refusal is one of them.
    Result<void> plan();
    /// True if at least one leader has passed the checks.
    bool has_work() const;
    /// Replaces those leaders. In a dry run, each switchover is only planned.
    void execute();

    const DrainReport& report() const { return report_; }

private:
    // drain_plan.cpp
    void check_source();
    void check_quorum();
    void check_clusters();
    void check_cluster(DrainedMember& local);
    std::optional<Finding> choose_candidate(DrainedMember& local);
    void check_remaining_members(DrainedMember& local, const ClusterStatus& now);
    static void check_limits(DrainedMember& local, const ClusterStatus& now);
    void check_switchover(DrainedMember& local, const ClusterStatus& now);
    bool is_led_elsewhere(const DrainedMember& local, const ClusterStatus& now) const;

    // drain.cpp
    void replace(DrainedMember& old);
    Result<MemberHealth> find_candidate(const DrainedMember& old, const ClusterStatus& now);
    Result<MemberHealth> await_other_candidate(const std::string& cluster);
    void refuse(const DrainedMember& old, const std::string& reason);
    void await_replica(const DrainedMember& old);
    void set_failed(OutcomeKind outcome = OutcomeKind::rejected);

    Changer& changer_;
    Session& session_;
    Drain task_;
    std::string named_;
    std::optional<DrainedHost> host_;  ///< Set by `plan`.
    DrainReport report_;
};

}  // namespace patroni::change_steps
