#pragma once

#include "console/watch/problem_list.hpp"

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <optional>
#include <vector>

namespace console {

/// Since when a cluster accepts no writes. The time stays the same until a primary may have run.
class WriteStop {
public:
    /// `problems`: those of `status`. `has_keys`: the leader lock in it is current.
    void update(const patroni::ClusterStatus& status, const std::vector<TimedProblem>& problems,
                bool has_keys, patroni::WallTime now);
    /// For a cluster that is not meant to accept writes.
    void on_standby_cluster() noexcept { state_ = State::none; }

    /// nullopt if the cluster accepts writes, or if that is unknown.
    std::optional<patroni::WallTime> since() const {
        return state_ == State::down ? std::optional(since_) : std::nullopt;
    }

private:
    enum class State {
        unchecked,
        none,
        down,
        in_doubt,  ///< They were down, and a member that cannot be seen may have been promoted.
    };

    State state_ = State::unchecked;
    patroni::WallTime since_{};
    patroni::WallTime confirmed_at_{};
};

}  // namespace console
