#include "topology/fleet_summary.hpp"

#include "codec/dynamic_config.hpp"
#include "codec/setting_value.hpp"
#include "topology/lag.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

namespace patroni::topology {
namespace {

/// Patroni >= 3.0.4 publishes how a standby receives its WAL instead of "running".
bool reports_wal_source(const PublishedMember& member) {
    return member.state == "streaming" || member.state == "in archive recovery";
}

bool is_running(const PublishedMember& member) {
    return member.state == "running" || reports_wal_source(member);
}

/// True if a standby receives no WAL, or a replica only from the archive. The PostgreSQL version is
/// not published, so another member must report its source.
bool lacks_stream(const PublishedMember& standby, bool is_leader, const Cluster& cluster) {
    return standby.state != "streaming" && !(is_leader && reports_wal_source(standby)) &&
           !codec::is_truthy(standby.tags.find("nostream")) &&
           knows_replication(standby.patroni_version) &&
           std::ranges::any_of(cluster.members, reports_wal_source);
}

bool is_leading(const PublishedMember& holder) {
    const Role role = parse_role(holder.role_reported);
    return is_running(holder) &&
           (holder.role_reported.empty() || role == Role::primary || role == Role::standby_leader);
}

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

void add_member(const PublishedMember& member, const PublishedMember* leader,
                const Cluster& cluster, std::int64_t max_lag, FleetCluster& summary,
                std::set<std::string>& reasons) {
    ++summary.members;
    if (member.state.empty()) {
        reasons.insert(problem_kind::bad_value);
        return;
    }
    if (!is_running(member)) {
        reasons.insert(problem_kind::not_running);
        return;
    }
    ++summary.running;
    const bool is_leader = &member == leader;
    if (leader != nullptr && (!is_leader || cluster.standby_cluster) &&
        lacks_stream(member, is_leader, cluster)) {
        reasons.insert(problem_kind::not_streaming);
    }
    if (is_leader || leader == nullptr) {
        return;
    }
    if (member.lag) {
        summary.lag_bytes = std::max(summary.lag_bytes.value_or(0), *member.lag);
        if (std::cmp_greater(*member.lag, max_lag)) {
            reasons.insert(problem_kind::lagging);
        }
    }
    if (member.timeline && leader->timeline && *member.timeline != *leader->timeline) {
        reasons.insert(problem_kind::other_timeline);
    }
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
    const auto max_lag = codec::number_in_effect(cluster.config, "maximum_lag_on_failover");
    for (const PublishedMember& member : cluster.members) {
        add_member(member, leader, cluster, max_lag, summary, reasons);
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
    if (!cluster.leader) {
        const bool may_have_primary =
            cluster.paused == true || codec::is_truthy(cluster.config.find("failsafe_mode"));
        reasons.insert(problem_kind::no_leader);
        summary.verdict = may_have_primary ? Verdict::unknown : Verdict::no_leader;
    } else if (leader == nullptr || leader->state.empty()) {
        reasons.insert(problem_kind::leader_unseen);
        summary.verdict = Verdict::unknown;
    } else if (!is_leading(*leader)) {
        reasons.insert(problem_kind::lock_without_primary);
        summary.verdict = Verdict::unknown;
    } else {
        summary.verdict = reasons.empty() ? Verdict::ok : Verdict::degraded;
    }
    summary.reasons.assign(reasons.begin(), reasons.end());
    return summary;
}

void sort_fleet(std::vector<FleetCluster>& clusters) {
    std::sort(clusters.begin(), clusters.end(), [](const FleetCluster& a, const FleetCluster& b) {
        return std::make_tuple(rank(a.verdict), std::cref(a.scope), a.group) <
               std::make_tuple(rank(b.verdict), std::cref(b.scope), b.group);
    });
}

}  // namespace patroni::topology
