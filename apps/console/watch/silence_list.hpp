#pragma once

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <string>
#include <vector>

namespace console {

/// A silence.
struct PlannedWork {
    std::string user;
    std::string member;  ///< Empty: the whole cluster.
    patroni::WallTime until{};
    std::string reason = {};
    /// What ends it before `until`. A silence of `drain` waits for both, one after the other.
    enum class Awaits { nothing, shutdown, recovery };
    Awaits awaits = Awaits::nothing;

    /// False for a split brain. The silence of a member covers no critical problem.
    bool explains(const patroni::ClusterProblem& problem) const;
};

/// The silences of one cluster.
class SilenceList {
public:
    /// Replaces earlier work on the same member.
    void add(PlannedWork work, patroni::WallTime now);
    void remove_ended(patroni::WallTime now);
    /// Returns the silences that now end early, because their members have been down and are
    /// healthy again.
    std::vector<PlannedWork> end_finished(const patroni::ClusterStatus& status,
                                          patroni::WallTime now);

    std::vector<PlannedWork> active(patroni::WallTime now) const;
    /// See `TimedProblem::work`.
    std::string note_for(const patroni::ClusterProblem& problem) const;

private:
    std::vector<PlannedWork> works_;
};

/// True if another server than the leader may accept writes.
bool is_split_brain(const patroni::ClusterProblem& problem);

}  // namespace console
