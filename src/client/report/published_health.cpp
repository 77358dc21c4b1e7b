#include "report/published_health.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/pod_text.hpp"
#include "observe/member_kind.hpp"
#include "observe/replica_judgement.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::report {
namespace {

bool is_leading(const PublishedMember& holder, const Cluster& cluster) {
    return observe::kind_of(holder, cluster).serves_queries &&
           (holder.role_reported.empty() || observe::is_leader(parse_role(holder.role_reported)));
}

const PublishedMember* holder_of_lock(const Cluster& cluster) {
    return cluster.leader ? cluster.find(*cluster.leader) : nullptr;
}

void check_published(const PublishedMember& member, const Cluster& cluster, std::uint64_t max_lag,
                     std::vector<ClusterProblem>& problems) {
    const auto add = [&](const char* kind, std::string message) {
        problems.push_back({kind, member.name, std::move(message)});
    };
    // A pod keeps what its member last published.
    if (codec::is_down(member.pod)) {
        return add(problem_kind::not_running, codec::pod_problem(*member.pod));
    }
    if (member.state.empty()) {
        return add(problem_kind::bad_value, "has published no state");
    }
    const observe::MemberKind kind = observe::kind_of(member, cluster);
    if (!kind.serves_queries) {
        return add(problem_kind::not_running, "its PostgreSQL is \"" + member.state + "\"");
    }
    if (member.pod && !member.pod->fault.empty()) {
        add(problem_kind::pod_not_ready, codec::pod_problem(*member.pod));
    }
    const PublishedMember* leader = holder_of_lock(cluster);
    if (leader == nullptr || !observe::is_standby(member.role)) {
        return;
    }
    observe::DelayEvidence delay = observe::published_delay(member);
    if (member.timeline < leader->timeline) {
        delay.end_of_timeline =
            observe::end_of_timeline(observe::stored_history(cluster), member.timeline);
    }
    const observe::ReplicaJudgement found = observe::judge_replica(
        {.kind = kind,
         .timeline = member.timeline,
         .leader_timeline = observe::timeline_to_follow(*leader, cluster),
         .receipt = {.pending_bytes = member.lag},
         .delay = delay,
         .must_stream_from_upstream = observe::must_stream_from_upstream(cluster.config)},
        member.tags, max_lag);
    if (found.lacks_stream) {
        add(problem_kind::not_streaming, "is not streaming");
    }
    if (found.receipt == ReplicaProgress::behind) {
        add(problem_kind::lagging,
            "is " + byte_size_text(*member.lag) + " of WAL behind the leader");
    }
    if (found.is_on_other_timeline) {
        add(problem_kind::other_timeline, "is on timeline " + std::to_string(*member.timeline) +
                                              ", but the leader is on " +
                                              std::to_string(*leader->timeline));
    }
}

std::string service_remedy(const Cluster& cluster, const Pod& pod) {
    if (cluster.missing_labels && !cluster.missing_labels->empty()) {
        return "The Service selects " + joined(*cluster.missing_labels) +
               ", which this pod lacks. Correct the selector, or Patroni's "
               "kubernetes.leader_label_value";
    }
    if (!pod.fault.empty()) {
        return "A Service leaves out pods that are not ready";
    }
    if (cluster.missing_labels) {
        return "Compare the selector of the Service with the labels of this pod";
    }
    return "Restart its Patroni, which reads kubernetes.pod_ip only when it starts";
}

bool has_label_of_leader(const Pod& pod) {
    return pod.role_label.ends_with("=master") || pod.role_label.ends_with("=primary");
}

/// No Service routes to a pod that is not ready.
bool has_label_of_other_role(const PublishedMember& member, const PublishedMember& leader) {
    if (!member.pod || !member.pod->fault.empty()) {
        return false;
    }
    if (&member == &leader) {
        return member.pod->role_label.ends_with("=replica");
    }
    // If the leader has it too, `role` can be a fixed label, while Patroni uses another one.
    const bool may_be_fixed = member.pod->role_label.starts_with("role=") &&
                              member.pod->role_label == leader.pod->role_label;
    return has_label_of_leader(*member.pod) && !may_be_fixed;
}

}  // namespace

std::vector<ClusterProblem> published_problems(const Cluster& cluster) {
    std::vector<ClusterProblem> problems;
    const auto max_lag = cluster_settings::maximum_lag_on_failover(cluster.config);
    for (const PublishedMember& member : cluster.members) {
        check_published(member, cluster, max_lag, problems);
    }
    const PublishedMember* leader = holder_of_lock(cluster);
    if (!cluster.leader) {
        problems.push_back({problem_kind::no_leader, "", "the leader lock is free"});
    } else if (leader == nullptr || leader->state.empty()) {
        problems.push_back({problem_kind::leader_unseen, *cluster.leader,
                            "holds the leader lock, but has published no state"});
    } else if (!is_leading(*leader, cluster)) {
        problems.push_back({problem_kind::lock_without_primary, leader->name,
                            "holds the leader lock, but is not a running primary"});
    } else {
        std::ranges::move(service_problems(cluster), std::back_inserter(problems));
        std::ranges::move(read_only_problems(leader->name, cluster.config),
                          std::back_inserter(problems));
    }
    return problems;
}

std::vector<ClusterProblem> read_only_problems(const std::string& leader, const Value& config) {
    if (!cluster_settings::is_read_only(config) || cluster_settings::is_standby_cluster(config)) {
        return {};
    }
    return {{problem_kind::read_only, leader,
             "is read-only: default_transaction_read_only is on in the dynamic configuration. "
             "Remove that parameter with patctl edit-config"}};
}

std::vector<ClusterProblem> service_problems(const Cluster& cluster) {
    std::vector<ClusterProblem> problems;
    const PublishedMember* leader = holder_of_lock(cluster);
    if (leader == nullptr || !leader->pod) {
        return problems;
    }
    if (!leader->pod->ip.empty() && cluster.service_addresses &&
        std::ranges::count(*cluster.service_addresses, leader->pod->ip) == 0) {
        const std::string addresses = joined(*cluster.service_addresses);
        problems.push_back(
            {problem_kind::service_address, leader->name,
             "has the address " + leader->pod->ip + ", but the Service of the cluster routes to " +
                 (addresses.empty() ? "no address" : addresses) +
                 ". Clients cannot reach the leader. " + service_remedy(cluster, *leader->pod)});
    }
    for (const PublishedMember& member : cluster.members) {
        if (has_label_of_other_role(member, *leader)) {
            problems.push_back(
                {problem_kind::role_label, member.name,
                 "has the label " + member.pod->role_label + ", but " +
                     (&member == leader ? "it" : leader->name) +
                     " is the leader. Services route clients to the wrong role. Check that its "
                     "Patroni works, and that nothing else sets this label"});
        }
    }
    return problems;
}

Verdict published_verdict(const Cluster& cluster, bool has_problem) {
    if (!cluster.leader) {
        const bool may_have_primary =
            cluster.paused == true ||
            cluster_settings::is_truthy(cluster.config.find("failsafe_mode"));
        return may_have_primary ? Verdict::unknown : Verdict::no_leader;
    }
    const PublishedMember* leader = holder_of_lock(cluster);
    if (leader != nullptr && leader->pod && leader->pod->is_running == false &&
        std::ranges::none_of(cluster.members, [&](const PublishedMember& member) {
            return is_leading(member, cluster);
        })) {
        return Verdict::no_leader;  // PostgreSQL has ended with its container.
    }
    if (leader == nullptr || !is_leading(*leader, cluster)) {
        return Verdict::unknown;
    }
    return has_problem ? Verdict::degraded : Verdict::ok;
}

}  // namespace patroni::report
