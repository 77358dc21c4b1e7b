#include "report/fleet_summary.hpp"

#include "observe/member_kind.hpp"
#include "report/analysis/cluster_problems.hpp"
#include "report/published_health.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

namespace patroni::report {
namespace {

int rank(Verdict verdict) {
    switch (verdict) {
        case Verdict::split:
            return 0;
        case Verdict::no_leader:
            return 1;
        case Verdict::unknown:
            return 2;
        case Verdict::degraded:
            return 3;
        case Verdict::ok:
            break;
    }
    return 4;
}

}  // namespace

FleetCluster summarize(const Cluster& cluster, std::string scope) {
    FleetCluster summary;
    summary.scope = std::move(scope);
    summary.group = cluster.group;
    summary.leader = cluster.leader;
    summary.paused = cluster.paused;
    summary.standby_cluster = cluster.standby_cluster;
    const PublishedMember* leader = cluster.leader ? cluster.find(*cluster.leader) : nullptr;
    std::set<std::string> reasons;
    for (const PublishedMember& member : cluster.members) {
        ++summary.members;
        const bool is_running = observe::kind_of(member, cluster).serves_queries;
        summary.running += is_running ? 1 : 0;
        if (leader != nullptr && is_running) {
            summary.lag_bytes = std::max(summary.lag_bytes, member.lag);
        }
    }
    for (ClusterProblem& problem : published_problems(cluster)) {
        reasons.insert(std::move(problem.kind));
    }
    if (leader != nullptr) {
        summary.timeline = leader->timeline;
    }
    if (!cluster.gone.empty()) {
        reasons.insert(problem_kind::gone);
    }
    for (const Problem& problem : cluster.problems) {
        reasons.insert(problem.kind);
    }
    summary.verdict = published_verdict(cluster, !reasons.empty());
    summary.reasons.assign(reasons.begin(), reasons.end());
    return summary;
}

void add_alarm(StoreAlarm alarm, Fleet& fleet) {
    const ClusterProblem problem = alarm_problem(alarm);
    fleet.problems.push_back({problem.kind, "DCS", problem.message});
    for (FleetCluster& cluster : fleet.clusters) {
        cluster.reasons.push_back(problem.kind);
        std::ranges::sort(cluster.reasons);
        if (cluster.verdict == Verdict::ok) {
            cluster.verdict = Verdict::degraded;
        }
    }
    sort_fleet(fleet.clusters);
}

void sort_fleet(std::vector<FleetCluster>& clusters) {
    std::sort(clusters.begin(), clusters.end(), [](const FleetCluster& a, const FleetCluster& b) {
        return std::make_tuple(rank(a.verdict), std::cref(a.scope), a.group) <
               std::make_tuple(rank(b.verdict), std::cref(b.scope), b.group);
    });
}

}  // namespace patroni::report
