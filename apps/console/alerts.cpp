#include "console/alerts.hpp"

#include "console/events.hpp"
#include "console/write_outage.hpp"
#include "topology/member_health.hpp"

#include <algorithm>
#include <utility>

namespace console {
namespace {

using patroni::ClusterProblem;
using patroni::MemberHealth;
using patroni::Severity;
using patroni::WallTime;

/// After the end of a cause, Patroni needs some HA loops to repair its effects.
constexpr std::chrono::seconds k_recovery_time{60};
/// For a DCS outage that has not stopped any writes.
constexpr std::chrono::seconds k_outage_delay{60};
/// All clusters are polled in this time, so it shows how many use a certificate.
constexpr std::chrono::seconds k_certificate_delay{60};
/// Clusters that fail later than this after many others have a cause of their own.
constexpr std::chrono::seconds k_max_spread{120};
constexpr std::size_t k_min_shared = 3;
constexpr std::size_t k_always_shared = 50;

// Names of causes.
constexpr const char* k_split = "split brain";
constexpr const char* k_writes = "writes";
constexpr const char* k_certificate = "certificate";

bool is_split(const ClusterProblem& problem) {
    return problem.severity == Severity::critical &&
           (problem.kind == "two_primaries" || problem.kind == "unfenced_leader" ||
            problem.kind == "without_lock");
}

/// The first critical problem of the cluster that other clusters can share, open or not.
const TimedProblem* find_outage(const WatchedCluster& cluster) {
    const auto found = std::ranges::find_if(cluster.problems(), [](const TimedProblem& problem) {
        return problem.what.severity == Severity::critical && problem.work.empty() &&
               !is_split(problem.what);
    });
    return found == cluster.problems().end() ? nullptr : &*found;
}

bool has_open_outage(const WatchedCluster* cluster) {
    const TimedProblem* outage = find_outage(*cluster);
    return outage != nullptr && outage->is_open();
}

bool is_about_certificate(const WatchedCluster& cluster, const ClusterProblem& problem) {
    const MemberHealth* member = cluster.status().find(problem.member);
    return problem.kind == "certificate_expires" ||
           (member != nullptr && patroni::topology::has_tls_error(*member));
}

bool has_certificate_problem(const WatchedCluster* cluster) {
    return std::ranges::any_of(cluster->problems(), [&](const TimedProblem& problem) {
        return is_about_certificate(*cluster, problem.what);
    });
}

/// Such a problem ends when the unhealthy member is repaired, which has an alert of its own.
bool follows_from_member(const WatchedCluster& cluster, const ClusterProblem& problem) {
    return (problem.kind == "no_candidate" || problem.kind == "not_synchronous" ||
            problem.kind == "former_leader_unseen") &&
           !std::ranges::all_of(cluster.status().members, &MemberHealth::healthy);
}

/// The cause and the alert of a warning.
std::pair<Alerts::Cause, Alert> warning_of(const StoreState& store, const WatchedCluster& cluster,
                                           const ClusterProblem& problem, bool shares_certificate) {
    Alert alert{cluster.scope(), cluster.group(), problem};
    alert.problem.message = sentence(problem);
    if (is_about_certificate(cluster, problem)) {
        if (!shares_certificate) {
            return {{cluster.name(), k_certificate}, alert};
        }
        return {{"", k_certificate},
                {.problem = {"certificate_expires", "",
                             "Several clusters of " + store.name +
                                 " have a problem with a certificate, such as " + cluster.name() +
                                 ". " + alert.problem.message}}};
    }
    const MemberHealth* member = cluster.status().find(problem.member);
    if (member == nullptr || !member->has_reason(problem.kind)) {
        return {{cluster.name(), problem.kind + " " + problem.member}, alert};
    }
    const std::string host = member->discovered.api ? member->discovered.api->address.host : "";
    if (store.lost_hosts.contains(host)) {
        return {{"", "host " + host},
                {.problem = {std::string(k_host_lost), host, lost_host_text(host)}}};
    }
    return {{cluster.name(), "member " + member->name}, alert};
}

}  // namespace

void Alerts::update(const StoreState& store, WallTime now) {
    before_ = std::exchange(firing_, {});
    for (auto* delays : {&no_critical_until_, &no_warning_until_}) {
        std::erase_if(*delays, [now](const auto& delay) { return delay.second <= now; });
    }
    for (const WatchedCluster* cluster : add_shared_outage(store, now)) {
        no_critical_until_[cluster->name()] = now + k_recovery_time;
    }
    if (store.certificate) {
        add({"", "certificate of the DCS"}, {.problem = *store.certificate}, true);
    }
    const bool shares_certificate =
        before_.contains({"", k_certificate}) ||
        std::cmp_greater_equal(std::ranges::count_if(store.clusters, has_certificate_problem),
                               k_min_shared);
    for (const WatchedCluster* cluster : store.clusters) {
        add_cluster(store, *cluster, shares_certificate, now);
    }
}

/// Adds the alert for a DCS outage, or for many clusters that fail together. Returns the clusters
/// that it covers.
std::set<const WatchedCluster*> Alerts::add_shared_outage(const StoreState& store, WallTime now) {
    const Cause cause{"", k_writes};
    const bool was_firing = before_.contains(cause);
    std::set<const WatchedCluster*> failed;
    for (const WatchedCluster* cluster : store.clusters) {
        const TimedProblem* outage = find_outage(*cluster);
        if (outage != nullptr && !had_critical(*cluster) &&
            (!was_firing || outage->since <= shared_outage_at_ + k_max_spread)) {
            failed.insert(cluster);
        }
    }
    const bool is_open = std::ranges::any_of(failed, has_open_outage);
    shared_outage_at_ = was_firing && !store.outage ? shared_outage_at_ : now;
    if (store.outage) {
        add(cause, {.problem = store.outage->what},
            is_open || now - store.outage->since >= k_outage_delay);
        return {store.clusters.begin(), store.clusters.end()};
    }
    const std::size_t many =
        was_firing ? k_min_shared
                   : std::clamp((store.clusters.size() + 1) / 2, k_min_shared, k_always_shared);
    if (!is_open || failed.size() < many) {
        return {};
    }
    add(cause,
        {.problem = {std::string(k_many_clusters), "",
                     std::to_string(failed.size()) + " of " +
                         std::to_string(store.clusters.size()) + " clusters of " + store.name +
                         " have failed together. Check their DCS, hosts and network",
                     Severity::critical}},
        true);
    return failed;
}

void Alerts::add_cluster(const StoreState& store, const WatchedCluster& cluster,
                         bool shares_certificate, WallTime now) {
    if (cluster.problems().empty()) {
        return;
    }
    const std::string name = cluster.name();
    const bool is_covered = no_critical_until_.contains(name);
    if (store.outage || cluster.has_critical() || cluster.has_pending_critical()) {
        no_warning_until_[name] = now + k_recovery_time;
    }
    const bool has_split = std::ranges::any_of(cluster.problems(), [](const TimedProblem& problem) {
        return problem.is_open() && is_split(problem.what);
    });
    for (const TimedProblem& problem : cluster.problems()) {
        if (problem.is_critical()) {
            Alert alert{cluster.scope(), cluster.group(), problem.what};
            const auto outage = write_outage(cluster);
            alert.problem.message =
                (outage ? since_text(*outage) + " " : "") + sentence(problem.what);
            const bool is_own = is_split(problem.what);
            add({name, is_own ? k_split : k_writes}, std::move(alert),
                is_own || (!is_covered && !has_split));
        } else if (problem.is_open() && !follows_from_member(cluster, problem.what)) {
            auto [cause, alert] = warning_of(store, cluster, problem.what, shares_certificate);
            const bool is_early =
                cause.name == k_certificate && now - problem.since < k_certificate_delay;
            add(cause, std::move(alert),
                !is_covered && !no_warning_until_.contains(name) && !is_early);
        }
    }
}

/// An alert that was firing continues unchanged.
void Alerts::add(const Cause& cause, Alert alert, bool may_begin) {
    if (const auto known = before_.find(cause); known != before_.end()) {
        firing_.insert(*known);
    } else if (may_begin) {
        firing_.try_emplace(cause, std::move(alert));
    }
}

bool Alerts::had_critical(const WatchedCluster& cluster) const {
    return before_.contains({cluster.name(), k_writes}) ||
           before_.contains({cluster.name(), k_split});
}

}  // namespace console
