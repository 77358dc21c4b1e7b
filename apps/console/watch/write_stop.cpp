#include "console/watch/write_stop.hpp"

#include "advice/cluster_state.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;

bool shows_running_leader(const ClusterStatus& status) {
    if (status.primary || !status.primaries_seen.empty()) {
        return true;
    }
    const MemberHealth* holder = status.find(status.lock_holder.value_or(""));
    return status.lock_holder && (holder == nullptr || holder->postgres_listens != false);
}

bool runs_without_patroni(const MemberHealth& member) {
    return !patroni::advice::is_responding(member) && member.postgres_listens == true;
}

}  // namespace

void WriteStop::update(const ClusterStatus& status, const std::vector<TimedProblem>& problems,
                       bool has_keys, patroni::WallTime now) {
    const bool was_down = state_ == State::down || state_ == State::in_doubt;
    const auto problem = std::ranges::find_if(problems, [&](const TimedProblem& one) {
        return patroni::advice::stops_writes(status, one.what);
    });
    if (problem != problems.end()) {
        if (state_ == State::unchecked) {
            since_ = problem->since;  // It continues the problem of an earlier run.
        } else if (!was_down) {
            // A leader that was unreachable for longer than its ttl has renewed its lock.
            since_ = std::max(problem->since, now - status.ttl);
        }
        state_ = State::down;
        confirmed_at_ = now;
    } else if (!was_down || shows_running_leader(status)) {
        state_ = State::none;
    } else if (has_keys && std::ranges::none_of(status.members, runs_without_patroni)) {
        state_ = State::down;
        confirmed_at_ = now;
    } else if (now - confirmed_at_ > patroni::report::ProblemAges::k_gap) {
        state_ = State::in_doubt;  // Patroni often ends some seconds before its PostgreSQL.
    }
}

}  // namespace console
