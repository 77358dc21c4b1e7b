#include "report/cluster_notes.hpp"

#include "codec/status_access.hpp"
#include "report/commit_path.hpp"

#include <utility>

namespace patroni {

struct [[gnu::visibility("hidden")]] ClusterStatus::Notes {
    std::optional<report::CommitPath> commits;
    std::optional<WallTime> promotion_due_since;
    std::chrono::seconds race_backoff;
};

namespace report {

std::optional<WallTime> promotion_due_since(const ClusterStatus& cluster) {
    const auto* notes = StatusAccess::notes(cluster);
    return notes != nullptr ? notes->promotion_due_since : std::nullopt;
}

void set_promotion_due_since(ClusterStatus& cluster, std::optional<WallTime> since) {
    const auto* notes = StatusAccess::notes(cluster);
    StatusAccess::set_notes(cluster, notes != nullptr ? notes->commits : std::nullopt, since,
                            noted_race_backoff(cluster));
}

std::chrono::seconds noted_race_backoff(const ClusterStatus& cluster) {
    const auto* notes = StatusAccess::notes(cluster);
    return notes != nullptr ? notes->race_backoff : std::chrono::seconds(0);
}

void note_race_backoff(ClusterStatus& cluster, std::chrono::seconds backoff) {
    if (backoff == noted_race_backoff(cluster)) {
        return;
    }
    const auto* notes = StatusAccess::notes(cluster);
    StatusAccess::set_notes(cluster, notes != nullptr ? notes->commits : std::nullopt,
                            promotion_due_since(cluster), backoff);
}

const CommitPath* noted_commit_path(const ClusterStatus& cluster) {
    const auto* notes = StatusAccess::notes(cluster);
    return notes != nullptr && notes->commits ? &*notes->commits : nullptr;
}

void note_commit_path(ClusterStatus& cluster, CommitPath path) {
    StatusAccess::set_notes(cluster, std::move(path), promotion_due_since(cluster),
                            noted_race_backoff(cluster));
}

}  // namespace report
}  // namespace patroni
