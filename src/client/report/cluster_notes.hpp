// What a ClusterStatus carries for the rules of the library.
#pragma once

#include <patroni/status.hpp>

#include <chrono>
#include <optional>

namespace patroni::report {

class CommitPath;

/// Since when a member is known to be able to take the free leader lock; nullopt if none is.
std::optional<WallTime> promotion_due_since(const ClusterStatus& cluster);
void set_promotion_due_since(ClusterStatus& cluster, std::optional<WallTime> since);

/// See `cluster_settings::race_backoff`.
std::chrono::seconds noted_race_backoff(const ClusterStatus& cluster);
void note_race_backoff(ClusterStatus& cluster, std::chrono::seconds backoff);

/// For report/commit_path. nullptr if the analysis has found none.
const CommitPath* noted_commit_path(const ClusterStatus& cluster);
void note_commit_path(ClusterStatus& cluster, CommitPath path);

}  // namespace patroni::report
