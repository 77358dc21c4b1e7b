// What one poll shows about the commits of a cluster. `clock_lag` is that of the primary, whose
// clock has set the times of the commits.
#pragma once

#include <patroni/status.hpp>
#include <patroni/timestamp.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// A commit that is newer than this proves that writes go on.
constexpr std::chrono::milliseconds k_fresh_commit{1500};

std::optional<patroni::WallTime> time_of(const std::optional<patroni::Timestamp>& timestamp);

/// False for nullptr.
bool receives_wal(const patroni::MemberHealth* member);

/// The time of the last response. A poll can end seconds later, because of a silent member.
patroni::WallTime last_response(const patroni::ClusterStatus& status);

/// The last commit that any standby has replayed.
std::optional<patroni::WallTime> latest_commit(const patroni::ClusterStatus& status,
                                               std::chrono::seconds clock_lag);

/// The last commit that enough of these synchronous standbys have replayed. A commit on another
/// standby may still be waiting for them. Without `standbys`, any standby is enough.
std::optional<patroni::WallTime> confirmed_commit(const patroni::ClusterStatus& status,
                                                  const std::vector<std::string>& standbys,
                                                  std::chrono::seconds clock_lag);

/// The time of the standby's last commit, if that was made just before its response.
std::optional<patroni::WallTime> fresh_commit_of(const patroni::MemberHealth& member,
                                                 std::chrono::seconds clock_lag);

/// True if a commit was made just before the slowest member responded.
bool is_at_end_of_poll(std::optional<patroni::WallTime> commit,
                       const patroni::ClusterStatus& status);

/// The synchronous standbys whose loss would block commits. A standby that Patroni stops gets the
/// nosync tag first, and is replaced without an outage.
std::vector<std::string> needed_standbys(const patroni::ClusterStatus& status);

}  // namespace console
