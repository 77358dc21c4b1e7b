#include "report/without_keys.hpp"

#include "base/text.hpp"
#include "report/commit_path.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

namespace patroni::report {
namespace {

/// Patroni writes lost keys again in each HA loop.
constexpr std::chrono::seconds k_keys_return{30};

/// Without keys the limits of `lagging` are unknown.
void remove_store_problems(ClusterStatus& status, bool has_keys) {
    std::erase_if(status.problems, [&](const ClusterProblem& problem) {
        return problem.kind == problem_kind::store_silent ||
               problem.kind == problem_kind::cluster_unread ||
               (!has_keys && problem.kind == problem_kind::lagging);
    });
    if (status.verdict == Verdict::degraded && status.problems.empty()) {
        status.verdict = Verdict::ok;
    }
}

/// Patroni chooses no synchronous standby without the DCS. So if the last keys have named none,
/// commits cannot wait for one that is not connected.
void apply_last_sync_key(ClusterStatus& status, const Cluster& last_keys) {
    if (!last_keys.sync || last_keys.sync->standbys.empty()) {
        set_commit_path(status, commit_path(status).with_empty_sync_key());
    }
}

/// Patroni chooses a candidate by keys that cannot be read now.
void clear_candidates(ClusterStatus& status) {
    for (auto& member : status.members) {
        member.can_take_over.reset();
        member.takes_over = member.takes_switchover = false;
    }
    status.takes_switchover = false;
    status.succession.clear();
}

void add_lost_keys(ClusterStatus& status) {
    std::vector<std::string> running;
    for (const auto& member : status.members) {
        if (member.observed_at || member.postgres_listens == true) {
            running.push_back(member.name);
        }
    }
    status.problems.push_back(
        {.kind = std::string(k_keys_lost),
         .member = {},
         .message = "the DCS has lost all keys of this cluster" +
                    (running.empty()       ? ", and no member responds"
                     : running.size() == 1 ? ", but " + running.front() + " is still running"
                                           : ", but " + joined(running) + " are still running") +
                    ". The keys were deleted, or the members use another DCS",
         .severity = Severity::critical,
         .hold = k_keys_return});
}

}  // namespace

void correct_for_keys(ClusterStatus& status, const WatchedKeys& keys) {
    remove_store_problems(status, keys.are_current());
    if (!keys.are_current() && keys.last_read != nullptr) {
        apply_last_sync_key(status, *keys.last_read);
    }
    if (keys.are_lost || (keys.is_store_down && status.leader() == nullptr)) {
        clear_candidates(status);
    }
    if (keys.are_lost && !keys.is_store_down) {
        add_lost_keys(status);
    }
}

}  // namespace patroni::report
