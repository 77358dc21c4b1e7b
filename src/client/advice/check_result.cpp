#include "advice/check_result.hpp"

#include "advice/cluster_state.hpp"
#include "report/analysis/partner_problems.hpp"
#include "report/container_problems.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>

namespace patroni::advice {
namespace {

/// True if the cluster has a leader, but two servers may accept writes, or none does.
bool has_no_single_primary(const ClusterStatus& cluster) {
    return cluster.verdict == Verdict::degraded &&
           (cluster.has_problem(problem_kind::unfenced_leader) ||
            std::ranges::any_of(cluster.problems, report::is_problem_of_partners));
}

}  // namespace

CheckResult check_result(Verdict verdict) {
    switch (verdict) {
        case Verdict::ok:
            return CheckResult::ok;
        case Verdict::degraded:
            return CheckResult::degraded;
        case Verdict::no_leader:
        case Verdict::split:
            return CheckResult::critical;
        case Verdict::unknown:
            break;
    }
    return CheckResult::unknown;
}

CheckResult check_result(const ClusterStatus& cluster) {
    if (has_no_single_primary(cluster) || fails_writers(cluster)) {
        return CheckResult::critical;
    }
    if (cluster.has_problem(problem_kind::sql_unread)) {
        return CheckResult::unknown;
    }
    return check_result(cluster.verdict);
}

CheckResult check_result(const Problem& problem) {
    const bool hides_server = problem.kind == "partner_unread" || report::hides_container(problem);
    return hides_server ? CheckResult::unknown : CheckResult::ok;
}

CheckResult check_result(const StatusReport& report) {
    CheckResult worst = report.clusters.empty() ? CheckResult::unknown : CheckResult::ok;
    for (const Problem& problem : report.problems) {
        worst = std::max(worst, check_result(problem));
    }
    for (const ClusterStatus& cluster : report.clusters) {
        worst = std::max(worst, check_result(cluster));
    }
    return worst;
}

}  // namespace patroni::advice
