#pragma once

#include "change_steps/own_logins.hpp"
#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::change_steps {

/// Compares what works after a change with what worked before it: commits, our own login, and
/// replication. Blocked commits, a read-only primary and a refused login become the `problem`.
///
/// They are only warnings if the accepted plan has announced them, with one of these findings:
///
/// - `no_standby` for a member: commits are blocked while that member is the primary;
/// - `downtime` of a ChangeConfig: the primary becomes read-only;
/// - `risk` of a ChangeConfig: our own login is refused on its member, or on all.
class EffectCheck {
public:
    /// Observes the cluster, so the plan must not have been sent yet. `accepted` has the findings
    /// that the user has seen.
    EffectCheck(Session& session, const OperationPlan& plan, std::vector<Finding> accepted);

    /// Waits for the standbys that commits need. True if commits are blocked even then.
    bool stays_blocked();
    /// Completes the report of a change that was carried out. `now` is a status after the change;
    /// nullopt: none was read.
    void judge(ChangeReport& report, std::optional<ClusterStatus> now);

private:
    bool is_needed() const { return checks_commits_ || had_follower_ || !logins_.empty(); }
    std::optional<std::string> missing(const ClusterStatus& now) const;
    void await_standbys();
    void await_reload(const OperationPlan& plan, const ServerLogin& login);
    void judge_commits(ChangeReport& report) const;
    void judge_writes(ChangeReport& report, const std::string& read_only_primary) const;
    void judge_logins(ChangeReport& report, const LoginResults& results) const;

    Session& session_;
    std::string cluster_;
    std::chrono::seconds loop_wait_;
    std::vector<Finding> accepted_;

    bool checks_commits_ = false;
    bool had_commits_ = false;      ///< Commits were possible before the change.
    bool had_follower_ = false;     ///< A replica should stream from the new leader.
    bool was_writable_ = false;     ///< Our login has seen that the primary was not read-only.
    std::set<std::string> logins_;  ///< The members that accepted our login before the change.
    ClusterStatus before_;          ///< Only for a reload.
    std::map<std::string, std::string> load_times_;  ///< The same; see `LoginResults`.

    std::optional<ClusterStatus> after_;  ///< The last status after the change.
    std::optional<Error> error_;          ///< Why there is none.
    bool has_waited_ = false;             ///< `after_` is final.
};

}  // namespace patroni::change_steps
