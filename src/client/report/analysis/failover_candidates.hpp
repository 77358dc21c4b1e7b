#pragma once

#include "observe/published_view.hpp"

#include <patroni/status.hpp>

#include <cstdint>
#include <string>

namespace patroni::report {

/// Sets for each member but the leader whether it is a failover candidate, and why not. The lags
/// must be known.
void check_candidates(ClusterStatus& cluster, const observe::PublishedView& published,
                      std::uint64_t max_lag);

/// True if a replica streams, and not from another replica: the primary may be running.
bool has_streaming_replica(const ClusterStatus& cluster);

/// Sets `promotion_due_since`, and adds the problem if that is long ago. `before` is its value in
/// the previous report. Needs the result of `check_candidates`.
void check_promotion(ClusterStatus& cluster, const observe::PublishedView& published,
                     std::optional<WallTime> before);
/// Returns the problem if the leader lock has been free for too long at `now`.
std::optional<ClusterProblem> overdue_promotion(const observe::PublishedView& published,
                                                WallTime free_since, WallTime now);

/// The member that Patroni promotes without a leader, or all equal ones: "pg2 or pg3". Empty: none.
std::string next_leader_names(const ClusterStatus& cluster);

/// What happens without a leader.
struct FailoverForecast {
    std::string text;  ///< "Patroni will promote pg2 in its next HA loop".
    std::optional<std::chrono::seconds> within = {};  ///< See `ClusterStatus::promotion_within`.
};
FailoverForecast forecast_failover(const ClusterStatus& cluster);

}  // namespace patroni::report
