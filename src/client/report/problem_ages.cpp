#include "report/problem_ages.hpp"

#include "report/analysis/severity.hpp"

#include <algorithm>
#include <utility>

namespace patroni::report {

std::pair<std::string, std::string> ProblemAges::identity(const ClusterProblem& problem) {
    const std::string kind(common_kind(problem.kind));
    return {kind, kind == problem_kind::no_leader ? std::string() : problem.member};
}

void ProblemAges::update(StatusReport& report) {
    begin(report.observed_at);
    for (auto& cluster : report.clusters) {
        const std::string name = cluster.scope + "/" + cluster.system_identifier.value_or("");
        for (auto& problem : cluster.problems) {
            update(problem, name);
        }
    }
}

void ProblemAges::begin(WallTime now) {
    // A problem of the previous report continues, however long ago that report was.
    std::erase_if(seen_, [&](const auto& entry) {
        return entry.second.last < now_ && now - entry.second.last > k_gap;
    });
    now_ = now;
}

WallTime ProblemAges::update(ClusterProblem& problem, const std::string& cluster) {
    auto [kind, member] = identity(problem);
    Sighting& sighting =
        seen_.try_emplace({cluster, std::move(kind), std::move(member)}, Sighting{now_, now_})
            .first->second;
    sighting.last = now_;
    // The longest delay of all its kinds: a failover waits until the leader lock expires.
    sighting.hold = problem.hold = std::max(problem.hold, sighting.hold);
    problem.lasted = std::chrono::duration_cast<std::chrono::seconds>(now_ - sighting.first);
    // Patroni would have acquired the lock or demoted the member by now.
    if (problem.kind == problem_kind::without_lock && !problem.is_pending()) {
        problem.severity = Severity::critical;
    }
    return sighting.first;
}

void ProblemAges::remember(const ClusterProblem& problem, WallTime since, WallTime seen) {
    auto [kind, member] = identity(problem);
    seen_.insert_or_assign({"", std::move(kind), std::move(member)}, Sighting{since, seen});
}

}  // namespace patroni::report
