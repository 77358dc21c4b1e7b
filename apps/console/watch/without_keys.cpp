#include "console/watch/without_keys.hpp"

#include "base/text.hpp"
#include "report/commit_path.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

namespace console {
namespace {

namespace problem_kind = patroni::problem_kind;
using patroni::ClusterStatus;

/// Patroni writes lost keys again in each HA loop.
constexpr std::chrono::seconds k_keys_return{30};

}  // namespace

void remove_store_problems(ClusterStatus& status, bool has_keys) {
    std::erase_if(status.problems, [&](const patroni::ClusterProblem& problem) {
        return problem.kind == problem_kind::store_silent ||
               problem.kind == problem_kind::cluster_unread ||
               (!has_keys && problem.kind == problem_kind::lagging);
    });
    if (status.verdict == patroni::Verdict::degraded && status.problems.empty()) {
        status.verdict = patroni::Verdict::ok;
    }
}

void apply_last_sync_key(ClusterStatus& status, const patroni::Cluster& last_keys) {
    if (!last_keys.sync || last_keys.sync->standbys.empty()) {
        set_commit_path(status, patroni::topology::commit_path(status).with_empty_sync_key());
    }
}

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
         .message =
             "the DCS has lost all keys of this cluster" +
             (running.empty()       ? ", and no member responds"
              : running.size() == 1 ? ", but " + running.front() + " is still running"
                                    : ", but " + patroni::joined(running) + " are still running") +
             ". The keys were deleted, or the members use another DCS",
         .severity = patroni::Severity::critical,
         .hold = k_keys_return});
}

}  // namespace console
