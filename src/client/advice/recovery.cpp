#include "advice/recovery.hpp"

#include "advice/cluster_state.hpp"
#include "observe/member_health.hpp"
#include "report/analysis/partner_problems.hpp"
#include "report/analysis/severity.hpp"
#include "report/commit_path.hpp"

#include <algorithm>

namespace patroni::advice {
namespace {

bool is_patroni_blocked(const ClusterStatus& cluster) {
    return cluster.paused == true || cluster.verdict == Verdict::split ||
           find_dcs_alarm(cluster) != nullptr || has_dcs_problem(cluster) ||
           cluster.has_problem(problem_kind::failsafe);
}

/// Patroni is starting or promoting the holder of the leader lock, or can promote another member.
bool expects_leader(const ClusterStatus& cluster) {
    const MemberHealth* holder = cluster.lock_holder ? cluster.find(*cluster.lock_holder) : nullptr;
    const bool is_holder_coming = holder != nullptr && is_responding(*holder) &&
                                  (holder->state == "running" || is_starting(*holder));
    return is_holder_coming || cluster.starting_leader() != nullptr || awaits_failover(cluster);
}

}  // namespace

bool recovers_on_its_own(const ClusterStatus& cluster, const ClusterProblem& problem) {
    const MemberHealth* member = cluster.find(problem.member);
    if (is_patroni_blocked(cluster) || report::is_problem_of_partners(problem) ||
        (member != nullptr && observe::has_tls_error(*member))) {
        return false;
    }
    if (report::common_kind(problem.kind) == problem_kind::no_leader) {
        return expects_leader(cluster);
    }
    if (cluster.leader() == nullptr) {
        return false;
    }
    if (problem.kind == problem_kind::writes_wait || problem.kind == problem_kind::standby_unseen) {
        const report::CommitPath& commits = report::commit_path(cluster);
        const auto is_missing = [&](const std::string& name) {
            const MemberHealth* standby = cluster.find(name);
            return standby == nullptr || !standby->healthy;
        };
        // Patroni chooses another standby. Without strict mode, it needs none.
        return commits.is_synchronous_mode() && commits.without(is_missing).is_open();
    }
    // A member without a key has no Patroni that could repair it.
    return problem.severity != Severity::critical && problem.kind != problem_kind::gone &&
           problem.kind != problem_kind::unfenced_leader && !fails_writers(cluster);
}

}  // namespace patroni::advice
