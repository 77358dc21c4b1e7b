// What a ClusterStatus carries for the rules of the library.
#pragma once

#include <patroni/status.hpp>

#include <optional>

namespace patroni::report {

class CommitPath;

/// Since when a member is known to be able to take the free leader lock; nullopt if none is.
std::optional<WallTime> promotion_due_since(const ClusterStatus& cluster);
void set_promotion_due_since(ClusterStatus& cluster, std::optional<WallTime> since);

/// For report/commit_path. nullptr if the analysis has found none.
const CommitPath* noted_commit_path(const ClusterStatus& cluster);
void note_commit_path(ClusterStatus& cluster, CommitPath path);

}  // namespace patroni::report
