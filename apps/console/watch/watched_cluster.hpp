#pragma once

#include "codec/roster_types.hpp"
#include "console/watch/cluster_keys.hpp"
#include "console/watch/lag_samples.hpp"
#include "console/watch/lasting_problems.hpp"
#include "console/watch/leadership.hpp"
#include "console/watch/problem_list.hpp"
#include "console/watch/role_history.hpp"
#include "console/watch/silence_list.hpp"
#include "console/watch/watched_time.hpp"
#include "console/watch/write_stop.hpp"
#include "observe/grouping.hpp"
#include "roster/roster.hpp"
#include "sql_check/evidence.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace console {

/// The scope and the Citus group.
using ClusterId = std::pair<std::string, std::optional<int>>;

/// What a later run of the console needs to know about a cluster.
struct ClusterMemory {
    /// Only the addresses of the members, and the timing. It is used if the DCS is down.
    std::shared_ptr<const patroni::Cluster> published;
    Leadership::Memory leadership;
    std::vector<RoleSpan> roles;
    patroni::WallTime watched_until{};
    /// Only their kinds, members and begins. Those within their delays have no event yet.
    std::vector<TimedProblem> problems = {};
    WatchedTime::Memory watched = {};
};

/// The state of one cluster, derived from its keys in the DCS and from polls of its members. It has
/// no I/O and no clock.
class WatchedCluster {
public:
    WatchedCluster(std::string scope, std::optional<int> group,
                   std::shared_ptr<patroni::roster::Roster> roster =
                       std::make_shared<patroni::roster::Roster>())
        : scope_(std::move(scope)), group_(group), roster_(std::move(roster)) {}

    const std::string& scope() const noexcept { return scope_; }
    const std::optional<int>& group() const noexcept { return group_; }
    std::string name() const { return group_ ? scope_ + "/" + std::to_string(*group_) : scope_; }

    /// From before a restart of this program.
    void restore(std::vector<TimedProblem> problems, std::vector<patroni::WallTime> failures);
    void restore_vanished(const std::vector<patroni::RosterEntry>& members);
    /// The cluster is treated as one of a DCS that is down, until `on_published`.
    void restore(ClusterMemory memory);
    /// The same for members that were found while their DCS is down.
    void start_without_keys(std::shared_ptr<const patroni::Cluster> known) {
        keys_.restore(std::move(known));
    }
    ClusterMemory memory(patroni::WallTime now) const;
    bool is_remembered() const noexcept { return keys_.are_remembered(); }

    /// Replaces earlier work on the same member.
    void add_planned_work(PlannedWork work, patroni::WallTime now);
    /// The silences that have not ended.
    std::vector<PlannedWork> planned_work(patroni::WallTime now) const {
        return silences_.active(now);
    }
    /// Call it after a poll. See `SilenceList::end_finished`.
    std::vector<PlannedWork> end_finished_work(patroni::WallTime now) {
        return silences_.end_finished(status_, now);
    }
    /// True for a member that has no member key and does not respond.
    bool can_forget(const std::string& member) const;
    /// The member is no longer expected, until it has a member key again.
    void forget(const std::string& member, patroni::WallTime now);

    /// Returns true if the members should be polled immediately. New WAL positions are no reason.
    bool on_published(std::shared_ptr<const patroni::Cluster> now, patroni::WallTime at);
    /// The same for the result of a status, which has already updated the roster.
    bool on_listed(std::shared_ptr<const patroni::Cluster> now, patroni::WallTime at);
    void on_keys_lost(patroni::WallTime at, bool is_store_reset = false) {
        keys_.on_lost(at, is_store_reset);
    }
    bool has_lost_keys() const noexcept { return keys_.are_lost(); }
    /// For a cluster without keys.
    bool is_running(const patroni::Census& polled,
                    const std::vector<patroni::observe::Observation>& responses,
                    patroni::WallTime now);
    bool is_removed(patroni::WallTime now) const { return keys_.is_cluster_removed(now); }
    /// Also those whose keys have expired within a day.
    std::vector<patroni::RosterEntry> members() const;
    /// The members to poll. Without current keys, they are those that a status would query.
    patroni::Census census(bool is_store_down) const;
    /// Adds what only other clusters can show to a new status.
    using Compare = std::function<void(patroni::ClusterStatus&)>;
    /// While the DCS is down, only the responses count.
    void on_poll(patroni::Census polled,
                 const std::vector<patroni::observe::Observation>& responses, patroni::WallTime now,
                 bool is_store_down = false, const Compare& compare = nullptr);
    /// The same for a poll that has made its own status.
    void on_status(patroni::ClusterStatus status, patroni::WallTime now, bool is_store_down,
                   const Compare& compare);
    /// Polls that show a primary then do not count before the first `on_evidence`. They would end
    /// the problems of an earlier run that only a login finds.
    void expect_evidence() { expects_evidence_ = true; }
    /// Later polls include it. Returns true if the members should be polled immediately.
    bool on_evidence(const patroni::sql_check::Evidence& evidence);
    /// Names the primary to log in to, also before a poll has counted.
    const patroni::ClusterStatus& status_for_login() const noexcept {
        return checked_at_ ? status_ : status_before_login_;
    }

    const patroni::Cluster& published() const { return *keys_.last(); }
    /// Only valid after the first poll.
    const patroni::ClusterStatus& status() const noexcept { return status_; }
    std::optional<patroni::WallTime> checked_at() const noexcept { return checked_at_; }
    /// See `ProblemList::all`.
    const std::vector<TimedProblem>& problems() const noexcept { return problems_.all(); }
    bool is_resolved(const TimedProblem& problem) const { return problem.seen < checked_at_; }
    bool has_critical(Silenced silenced = Silenced::included) const {
        return problems_.has_critical(silenced);
    }
    bool has_open(Silenced silenced = Silenced::included) const {
        return problems_.has_open(silenced);
    }
    bool has_pending_critical(Silenced silenced = Silenced::included) const {
        return problems_.has_pending_critical(silenced);
    }
    /// nullopt if the cluster accepts writes, if that is unknown, and for a standby cluster.
    std::optional<patroni::WallTime> writes_down_since() const { return write_stop_.since(); }
    /// Commits were arriving when the primary was last seen to accept writes.
    bool is_busy() const noexcept { return is_busy_; }

    /// The highest lag, once a minute in the last hour; nullopt: unknown.
    const std::vector<std::optional<std::uint64_t>>& lags() const noexcept { return lags_.worst(); }
    const LagHistory* lag_history(const std::string& member) const { return lags_.of(member); }
    std::optional<patroni::WallTime> lost_since(const std::string& member) const;
    /// The members whose keys have expired within a day, and the forgotten ones.
    std::vector<patroni::RosterEntry> vanished() const { return roster_->missing(name()); }
    patroni::RosterState known() const { return roster_->known_cluster(name()); }
    const WatchedTime::Memory& watched() const noexcept { return watched_.memory(); }
    const RoleHistory& roles() const noexcept { return roles_; }
    const Leadership& leadership() const noexcept { return leadership_; }
    Leadership& leadership() noexcept { return leadership_; }

private:
    bool is_standby_cluster() const;
    patroni::ClusterStatus status_of(patroni::Census polled,
                                     const std::vector<patroni::observe::Observation>& responses,
                                     bool has_keys) const;
    bool awaits_first_login() const;
    void add_write_sample(patroni::WallTime now);
    void update_lost_members(patroni::WallTime now);

    std::string scope_;
    std::optional<int> group_;
    ClusterKeys keys_;
    bool is_busy_ = false;
    /// Members whose keys have expired. PostgreSQL may still run there if Patroni is hung.
    std::shared_ptr<patroni::roster::Roster> roster_;
    patroni::ClusterStatus status_;
    patroni::ClusterStatus status_before_login_;
    bool expects_evidence_ = false;
    std::optional<patroni::sql_check::Evidence> evidence_;  ///< The latest.
    std::optional<patroni::WallTime> checked_at_;
    ProblemList problems_;
    LastingProblems lasting_;
    SilenceList silences_;
    LagSamples lags_;
    std::map<std::string, patroni::WallTime> lost_;
    Leadership leadership_;
    RoleHistory roles_;
    WatchedTime watched_;
    WriteStop write_stop_;
};

}  // namespace console
