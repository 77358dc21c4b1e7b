#pragma once

#include "observe/contacts.hpp"
#include "observe/wal_movement.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/history.hpp>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::observe {

/// What a Monitor has seen of the timelines of a cluster's leaders. No I/O and no clock.
class LeaderHistory {
public:
    using Time = SampleTime;

    void on_keys(const Cluster& cluster, Time now);
    /// From `GET /cluster` of another member. It only counts while nothing else is known.
    void on_listed(const std::string& name, std::optional<std::int64_t> timeline);
    /// The contact must have a response of the lock holder, running as leader.
    void on_response(const std::string& name, const Contact& contact);

    /// True if its own REST API has not reported a position for a while.
    bool is_silent(Time now) const { return now - asked_at_ > k_leader_silence; }
    /// See `MemberStatus::clock_lag`. nullopt until a leader has responded.
    std::optional<std::chrono::seconds> clock_lag() const noexcept { return clock_lag_; }
    /// nullopt for a standby leader: Patroni can report the timeline of its last restart point.
    std::optional<std::int64_t> timeline() const noexcept { return timeline_; }
    /// When this client saw a new leader or timeline. nullopt: it has seen only one.
    std::optional<Time> changed_at() const noexcept { return changed_at_; }
    /// When a standby last connected to the leader, or lost its connection.
    std::optional<Time> standbys_changed_at() const noexcept { return standbys_changed_at_; }
    const std::optional<Timestamp>& started_at() const noexcept { return started_at_; }
    /// Patroni writes the history a moment after the promotion.
    std::optional<Lsn> end_of(std::optional<std::int64_t> timeline) const;

    /// Whether a position that a replica had at `seen_at` is outside the history of the primary.
    std::optional<bool> is_foreign(std::optional<std::int64_t> timeline, Lsn position,
                                   Time seen_at) const;

private:
    void set_leader(const std::string& name, std::optional<std::int64_t> timeline,
                    std::optional<Lsn> position, Time now);

    std::string name_;
    std::optional<std::int64_t> timeline_;
    std::optional<Lsn> first_on_timeline_;  ///< All earlier timelines end before it.
    std::optional<Time> changed_at_;
    StoredKey history_key_;
    std::vector<HistoryEntry> history_;

    // Of the last response
    std::optional<Lsn> end_of_wal_;
    std::optional<Timestamp> started_at_;  ///< Of its PostgreSQL.
    Time asked_at_{};
    std::optional<std::chrono::seconds> clock_lag_;
    std::optional<std::set<Standby>> standbys_;
    std::optional<Time> standbys_changed_at_;
};

}  // namespace patroni::observe
