#pragma once

#include "console/watch/write_meter.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// `from` and `to` are equal if writes were interrupted without a leader change. After a move to
/// another site, both name that cluster.
struct LeaderChange {
    patroni::WallTime at{};
    std::optional<std::string> from;
    std::string to;
    std::chrono::milliseconds gap{0};  ///< How long the leader lock was free.
    /// True for a switchover, false for a failover; nullopt: the console was not running.
    std::optional<bool> is_planned = false;
    std::optional<Outage> outage = {};  ///< The one that has ended with this change.
};

/// Follows the leader lock of a cluster, and measures its outages.
class Leadership {
public:
    struct Memory {
        std::optional<std::string> leader;
        std::optional<patroni::WallTime> leaderless_since;
        bool is_switchover = false;
        WriteMeter::Memory writes;
    };

    /// From before a restart of this program. `failures`: see `recent_failures`.
    void restore(std::vector<patroni::WallTime> failures) { failures_ = std::move(failures); }
    void restore(Memory memory, patroni::WallTime watched_until);
    Memory memory() const;

    /// The console was running, but has not observed the cluster since that time.
    void on_absence(patroni::WallTime since);
    void on_clock_set_back(patroni::WallTime now) { writes_.on_clock_set_back(now); }

    /// `before`: the previous state in the DCS, or nullptr.
    void on_published(const patroni::Cluster* before, const patroni::Cluster& now,
                      patroni::WallTime at);
    void on_poll(const patroni::ClusterStatus& status, patroni::advice::Writes writes,
                 patroni::WallTime now);
    /// Returns true if the members should be polled immediately.
    bool on_test(const std::string& member, patroni::advice::Writes writes, WriteMeter::Span test) {
        return writes_.add_test(member, writes, test);
    }
    void on_store_down(const patroni::ClusterStatus& status) { writes_.on_store_down(status); }
    void on_test_impossible() { writes_.on_test_impossible(); }
    /// Finishes a change without a known outage if no new primary was seen within a minute.
    void expire_change(const patroni::ClusterStatus& status, patroni::WallTime now);

    const std::vector<LeaderChange>& changes() const noexcept { return changes_; }
    std::uint64_t change_count() const noexcept { return change_count_; }
    std::vector<LeaderChange> pop_finished_changes() {
        return std::exchange(finished_changes_, {});
    }
    /// Failovers and crashes of the primary in the last hour.
    std::size_t recent_failures(patroni::WallTime now);
    /// When the current outage was first seen.
    std::optional<patroni::WallTime> down_since() const { return writes_.memory().down_since; }
    /// The last test commit, if that was long ago.
    std::optional<patroni::WallTime> no_commit_since() const {
        return writes_.memory().lacks_commits ? writes_.memory().last_write_at : std::nullopt;
    }
    /// The old leader, until the new one accepts writes.
    std::optional<std::string> replaced_leader() const {
        return is_changing_ ? changes_.back().from : std::nullopt;
    }
    /// The holder of the leader lock, or the last one.
    const std::optional<std::string>& last_leader() const noexcept { return last_leader_; }
    /// From Patroni's history.
    std::optional<patroni::WallTime> leader_since() const noexcept { return leader_since_; }
    /// Now, soon, or at a scheduled time. Frequent polls then measure the outage.
    std::optional<patroni::WallTime> next_leader_change(const patroni::Cluster& published,
                                                        patroni::WallTime now) const;
    /// The REST API shows no request for an immediate switchover, so that looks like a failover.
    void set_sees_requests(bool sees_requests) { sees_requests_ = sees_requests; }

private:
    std::optional<bool> is_planned_change() const;
    void on_leader(const patroni::Cluster* before, const patroni::Cluster& now,
                   patroni::WallTime at);
    /// Returns the promotions during the absence of the console.
    std::vector<LeaderChange> on_history(const patroni::Cluster* before,
                                         const patroni::Cluster& now);
    void add_missed_changes(std::vector<LeaderChange> promotions, const patroni::Cluster& now);
    void finish_change(std::optional<Outage> outage);

    std::optional<patroni::WallTime> leader_since_;
    std::vector<LeaderChange> changes_;
    std::vector<LeaderChange> finished_changes_;
    std::vector<patroni::WallTime> failures_;
    std::uint64_t change_count_ = 0;
    bool is_changing_ = false;
    WriteMeter writes_;
    /// The begin of an absence of the console, until the DCS has been read.
    std::optional<patroni::WallTime> unseen_since_;
    std::optional<patroni::WallTime> changed_at_;  ///< When the lock was last taken.
    std::optional<std::string> last_leader_;
    std::optional<patroni::WallTime> leaderless_since_;
    bool is_switchover_ = false;
    bool sees_requests_ = true;
    std::optional<patroni::WallTime> requested_at_;
};

}  // namespace console
