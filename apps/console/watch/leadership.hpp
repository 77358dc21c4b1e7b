#pragma once

#include <patroni/cluster.hpp>
#include <patroni/status.hpp>
#include <patroni/timestamp.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// `from` and `to` are equal if writes were interrupted without a leader change.
struct LeaderChange {
    patroni::WallTime at{};
    std::optional<std::string> from;
    std::string to;
    std::chrono::milliseconds gap{0};  ///< How long the leader lock was free.
    bool is_planned = false;           ///< A switchover, not a failover.
    /// The longest possible time without a primary.
    std::optional<std::chrono::milliseconds> outage = {};
};

class Leadership {
public:
    /// `failovers`: from before a restart of this program.
    void restore(std::vector<patroni::WallTime> failovers) { failovers_ = std::move(failovers); }
    /// `before`: the previous state in the DCS, or nullptr.
    void on_published(const patroni::Cluster* before, const patroni::Cluster& now,
                      patroni::WallTime at);
    void on_poll(const patroni::ClusterStatus& before, const patroni::ClusterStatus& now);
    /// Finishes a change without a known outage if no new primary was seen within a minute.
    void expire_change(const patroni::ClusterStatus& status, patroni::WallTime now);

    const std::vector<LeaderChange>& changes() const noexcept { return changes_; }
    std::uint64_t change_count() const noexcept { return change_count_; }
    std::vector<LeaderChange> pop_finished_changes() {
        return std::exchange(finished_changes_, {});
    }
    std::size_t recent_failovers(patroni::WallTime now);
    /// From Patroni's history.
    std::optional<patroni::WallTime> leader_since() const noexcept { return leader_since_; }
    /// Now, soon, or at a scheduled time. Frequent polls then measure the outage.
    std::optional<patroni::WallTime> next_leader_change(const patroni::Cluster& published,
                                                        patroni::WallTime now) const;

private:
    void on_leader(const patroni::Cluster* before, const patroni::Cluster& now,
                   patroni::WallTime at);
    void on_history(const patroni::Cluster* before, const patroni::Cluster& now);
    void finish_change(std::optional<patroni::WallTime> first_write_at);
    void update_interruption(const patroni::ClusterStatus& now);

    std::optional<patroni::WallTime> leader_since_;
    std::vector<LeaderChange> changes_;
    std::vector<LeaderChange> finished_changes_;
    std::vector<patroni::WallTime> failovers_;  ///< Of the last hour.
    std::uint64_t change_count_ = 0;
    bool is_changing_ = false;
    std::optional<patroni::WallTime> last_write_at_;  ///< The last evidence of a primary.
    std::string last_primary_;
    bool is_interrupted_ = false;  ///< `last_primary_` has reported that it accepts no writes.
    std::optional<patroni::WallTime> published_position_at_;
    std::optional<std::string> last_leader_;
    std::optional<patroni::WallTime> leaderless_since_;
    bool is_switchover_ = false;
    std::optional<patroni::WallTime> requested_at_;
};

}  // namespace console
