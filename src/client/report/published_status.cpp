#include "report/published_status.hpp"

#include "base/proxy.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "codec/pod_text.hpp"
#include "observe/member_kind.hpp"
#include "report/analysis/cluster_problems.hpp"
#include "report/analysis/failover_candidates.hpp"
#include "report/analysis/severity.hpp"
#include "report/commit_path.hpp"
#include "report/published_health.hpp"

#include <algorithm>
#include <functional>
#include <iterator>

namespace patroni::report {
namespace {

bool was_not_queried(const MemberHealth& member) {
    return member.error && is_out_of_reach(*member.error);
}

bool holds_without_response(const ClusterProblem& problem) {
    return problem.kind == problem_kind::gone || problem.kind == problem_kind::bad_value ||
           problem.kind == problem_kind::switchover_waits;
}

void add_lock_problems(const Cluster& stored, WallTime now, ClusterStatus& cluster) {
    const bool has_candidate =
        std::ranges::any_of(stored.members, [&](const PublishedMember& member) {
            return observe::kind_of(member, stored).serves_queries &&
                   cluster_settings::allows_promotion(member.tags);
        });
    if (stored.lock_expired_at && has_candidate && cluster.paused != true) {
        if (auto overdue =
                overdue_promotion(observe::PublishedView(stored), *stored.lock_expired_at, now)) {
            cluster.problems.push_back(*std::move(overdue));
        }
    }
}

/// Returns a problem if the leader should have renewed its lock by now.
std::optional<ClusterProblem> late_renewal(const Cluster& stored, WallTime now) {
    const std::chrono::seconds retries(std::clamp<std::int64_t>(
        cluster_settings::number_in_effect(stored.config, "retry_timeout"), 0, 3600));
    if (!stored.leader || !stored.lock_renewed_at ||
        now - *stored.lock_renewed_at <= cluster_settings::loop_wait(stored.config) + retries) {
        return std::nullopt;
    }
    return ClusterProblem{problem_kind::leader_unseen, *stored.leader,
                          "has not renewed the leader lock for " +
                              duration_text(now - *stored.lock_renewed_at) +
                              ": its Patroni may be hung, or a clock is wrong"};
}

void judge_cluster(const Cluster& stored, WallTime now, ClusterStatus& cluster) {
    std::erase_if(cluster.problems, std::not_fn(holds_without_response));
    std::ranges::move(published_problems(stored), std::back_inserter(cluster.problems));
    add_lock_problems(stored, now, cluster);
    for (MemberHealth& member : cluster.members) {
        if (member.role == Role::gone) {
            continue;
        }
        member.reasons.clear();
        for (const ClusterProblem& problem : cluster.problems) {
            const bool is_of_service = problem.kind == problem_kind::service_address ||
                                       problem.kind == problem_kind::role_label;
            if (problem.member == member.name && !is_of_service) {
                member.reasons.push_back(problem.kind);
            }
        }
        member.healthy = member.reasons.empty();
        member.obstacle = "was not queried";
        if (!codec::is_down(member.pod)) {
            member.error.reset();
        }
    }
    cluster.verdict = published_verdict(stored, !cluster.problems.empty());
    const bool has_leader = cluster.verdict == Verdict::ok || cluster.verdict == Verdict::degraded;
    if (auto late = has_leader ? late_renewal(stored, now) : std::nullopt) {
        cluster.problems.insert(cluster.problems.begin(), *std::move(late));
        cluster.verdict = Verdict::unknown;
    } else if (has_leader) {
        (stored.standby_cluster ? cluster.standby_leader : cluster.primary) = stored.leader;
        set_commit_path(cluster, CommitPath(stored, stored.config));
        for (ClusterProblem& problem :
             find_sync_problems(cluster, observe::PublishedView(stored))) {
            add_late_problem(cluster, std::move(problem));
        }
        for (ClusterProblem& problem :
             find_fencing_problems(cluster, observe::PublishedView(stored))) {
            cluster.problems.insert(cluster.problems.begin(), std::move(problem));
            cluster.verdict = Verdict::degraded;
        }
    }
    cluster.succession = "the next leader is unknown, because no member was queried";
    for (ClusterProblem& problem : cluster.problems) {
        set_severity(problem, cluster, false);
    }
}

}  // namespace

void set_verdicts_from_pods(const Census& discovery, WallTime now, StatusReport& report) {
    std::string reason;
    for (ClusterStatus& cluster : report.clusters) {
        const auto stored = discovery.clusters.find(cluster.scope);
        const auto refused = std::ranges::find_if(cluster.members, was_not_queried);
        if (stored != discovery.clusters.end() && refused != cluster.members.end() &&
            std::ranges::none_of(cluster.members, [](const MemberHealth& member) {
                return member.observed_at.has_value();
            })) {
            reason = refused->error->message;
            judge_cluster(stored->second, now, cluster);
        }
    }
    if (!reason.empty()) {
        report.problems.push_back(
            {"not_queried", "pods",
             "not queried: " + reason +
                 ". This is what they have published. Not checked: a second primary, the current "
                 "lag, failover candidates. Only an SQL check shows whether PostgreSQL accepts "
                 "connections and commits"});
    }
}

}  // namespace patroni::report
