#include "report/cluster_notes.hpp"

#include "codec/status_access.hpp"
#include "report/commit_path.hpp"

#include <utility>

namespace patroni {

struct [[gnu::visibility("hidden")]] ClusterStatus::Notes {
    std::optional<report::CommitPath> commits;
    std::optional<WallTime> promotion_due_since;
};

namespace report {

std::optional<WallTime> promotion_due_since(const ClusterStatus& cluster) {
    const auto* notes = StatusAccess::notes(cluster);
    return notes != nullptr ? notes->promotion_due_since : std::nullopt;
}

void set_promotion_due_since(ClusterStatus& cluster, std::optional<WallTime> since) {
    const auto* notes = StatusAccess::notes(cluster);
    StatusAccess::set_notes(cluster, notes != nullptr ? notes->commits : std::nullopt, since);
}

const CommitPath* noted_commit_path(const ClusterStatus& cluster) {
    const auto* notes = StatusAccess::notes(cluster);
    return notes != nullptr && notes->commits ? &*notes->commits : nullptr;
}

void note_commit_path(ClusterStatus& cluster, CommitPath path) {
    StatusAccess::set_notes(cluster, std::move(path), promotion_due_since(cluster));
}

}  // namespace report
}  // namespace patroni
