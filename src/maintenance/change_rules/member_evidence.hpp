#pragma once

#include "change_rules/member_statuses.hpp"
#include "change_rules/operation_result.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <map>
#include <set>
#include <string>

namespace patroni::change_rules {

/// Collects what the members of a plan report about its effect on them. No I/O.
class MemberEvidence {
public:
    using Names = std::set<std::string>;

    /// `plan` must outlive this object.
    MemberEvidence(const OperationPlan& plan, const OperationResult& result);

    void on_statuses(const Statuses& statuses);
    void on_cluster(const Cluster& now);

    /// Their PostgreSQL has been down since the request. For CancelRestarts: they report no
    /// scheduled restart.
    const Names& affected() const { return affected_; }

private:
    bool cancels_restarts() const { return std::holds_alternative<CancelRestarts>(plan_.action); }
    void record_start(const std::string& member, const MemberStatus& status);

    const OperationPlan& plan_;
    /// The start of PostgreSQL in the first status; empty: it was not running.
    std::map<std::string, std::string> started_;
    Names affected_;
};

/// The replicas that must stream again after the restarts of a plan. Otherwise a switchover that
/// follows immediately would not find them.
std::set<std::string> awaited_standbys(const OperationPlan& plan);

}  // namespace patroni::change_rules
