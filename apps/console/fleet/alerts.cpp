#include "console/fleet/alerts.hpp"

#include "cluster_settings/member_tags.hpp"
#include "console/history/events.hpp"
#include "console/watch/write_outage.hpp"
#include "observe/member_health.hpp"
#include "observe/published_addresses.hpp"
#include "report/analysis/partner_problems.hpp"

#include <algorithm>
#include <utility>

namespace console {

namespace problem_kind = patroni::problem_kind;

namespace {

using patroni::ClusterProblem;
using patroni::MemberHealth;
using patroni::Severity;
using patroni::WallTime;

/// After the end of a cause, Patroni needs some HA loops to repair its effects.
constexpr std::chrono::seconds k_recovery_time{60};
/// For a DCS outage that has not stopped any writes.
constexpr std::chrono::seconds k_store_alert_delay{60};
/// While many clusters are failing, the first alerts wait this long for the others.
constexpr std::chrono::seconds k_grouping_delay{30};
/// All clusters are polled in this time, so it shows how many use a certificate.
constexpr std::chrono::seconds k_certificate_delay{60};
/// Clusters that fail later than this after many others have a cause of their own.
constexpr std::chrono::seconds k_max_spread{120};
constexpr std::size_t k_min_shared = 3;
constexpr std::size_t k_always_shared = 50;

// Names of causes.
constexpr const char* k_split_brain = "split brain";
constexpr const char* k_writes = "writes";
constexpr const char* k_certificate = "certificate";

/// The first critical problem of the cluster that other clusters can share, open or not.
const TimedProblem* find_failure(const WatchedCluster& cluster) {
    const auto found = std::ranges::find_if(cluster.problems(), [](const TimedProblem& problem) {
        return problem.what.severity == Severity::critical && !problem.is_silenced() &&
               !is_split_brain(problem.what);
    });
    return found == cluster.problems().end() ? nullptr : &*found;
}

bool has_open_failure(const WatchedCluster* cluster) {
    const TimedProblem* failure = find_failure(*cluster);
    return failure != nullptr && failure->is_open();
}

bool is_about_certificate(const WatchedCluster& cluster, const ClusterProblem& problem) {
    const MemberHealth* member = cluster.status().find(problem.member);
    return problem.kind == problem_kind::certificate_expires ||
           problem.kind == problem_kind::tls_failed ||
           (problem.kind == problem_kind::no_answer && member != nullptr &&
            patroni::observe::has_tls_error(*member));
}

bool has_certificate_problem(const WatchedCluster* cluster) {
    return std::ranges::any_of(cluster->problems(), [&](const TimedProblem& problem) {
        return is_about_certificate(*cluster, problem.what);
    });
}

/// Such a problem ends when an unhealthy member is repaired, which has an alert of its own.
bool follows_from_member(const WatchedCluster& cluster, const ClusterProblem& problem) {
    const auto could_help = [&](const MemberHealth& member) {
        return !member.healthy &&
               (problem.kind == problem_kind::no_candidate
                    ? patroni::cluster_settings::allows_promotion(member.tags)
                    : patroni::cluster_settings::allows_synchronous(member.tags));
    };
    return problem.kind == problem_kind::former_leader_unseen ||
           ((problem.kind == problem_kind::no_candidate ||
             problem.kind == problem_kind::not_synchronous ||
             problem.kind == problem_kind::few_standbys) &&
            std::ranges::any_of(cluster.status().members, could_help));
}

/// It has the first kind of the problem, which the history keeps during a restart.
Alert alert_of(const WatchedCluster& cluster, const TimedProblem& problem) {
    return {
        cluster.scope(),
        cluster.group(),
        {problem.first.kind, problem.first.member, sentence(problem.what), problem.what.severity}};
}

/// The cause and the alert of a warning.
std::pair<Alerts::Cause, Alert> warning_of(const StoreState& store, const WatchedCluster& cluster,
                                           const TimedProblem& warning, bool shares_certificate) {
    const ClusterProblem& problem = warning.what;
    const Alert alert = alert_of(cluster, warning);
    if (is_about_certificate(cluster, problem)) {
        if (!shares_certificate) {
            return {{cluster.name(), k_certificate}, alert};
        }
        return {{"", k_certificate},
                {.problem = {problem_kind::certificate_expires, "",
                             "Several clusters of " + store.name +
                                 " have a problem with a certificate, such as " + cluster.name() +
                                 ". " + alert.problem.message}}};
    }
    const MemberHealth* member = cluster.status().find(problem.member);
    if (member == nullptr || !member->has_reason(problem.kind)) {
        return {{cluster.name(), problem.kind + " " + problem.member}, alert};
    }
    const auto api = patroni::observe::published_api(*member);
    const std::string host = api ? api->address.host : "";
    if (store.lost_hosts.contains(host)) {
        return {{"", "host " + host},
                {.problem = {std::string(k_host_lost), host, lost_host_text(host)}}};
    }
    return {{cluster.name(), "member " + member->name}, alert};
}

}  // namespace

void Alerts::update(const StoreState& store, WallTime now) {
    before_ = std::exchange(firing_, {});
    std::erase_if(covers_, [now](const auto& cover) { return cover.second.until <= now; });
    std::erase_if(no_warning_until_, [now](const auto& delay) { return delay.second <= now; });
    add_outage(store, now);
    const bool are_many_failing = add_many_clusters(store, now);
    for (const TimedProblem& warning : store.warnings) {
        add({"", warning.what.kind + " of the DCS"}, {.problem = warning.what}, warning.is_open());
    }
    const bool shares_certificate =
        before_.contains({"", k_certificate}) ||
        std::cmp_greater_equal(std::ranges::count_if(store.clusters, has_certificate_problem),
                               k_min_shared);
    for (const WatchedCluster* cluster : store.clusters) {
        if (!cluster->problems().empty()) {
            add_critical(*cluster, are_many_failing, now);
            add_warnings(store, *cluster, shares_certificate, now);
        }
    }
}

void Alerts::add_outage(const StoreState& store, WallTime now) {
    const bool is_restored =
        store_lost_at_ == WallTime() && before_.contains({"", std::string(k_store_lost)});
    if (is_restored || (store.outage && store.outage->what.kind == k_store_lost)) {
        store_lost_at_ = now;
    }
    std::map<std::string, const WatchedCluster*> hidden;  // By cause: one with an open failure.
    for (const WatchedCluster* cluster : store.clusters) {
        // After a restart during the outage, the clusters are known only at its end.
        if (now < store_lost_at_ + k_recovery_time) {
            covers_[cluster->name()] = {store_lost_at_ + k_recovery_time,
                                        std::string(k_store_lost)};
        } else if (store.outage && store.unreachable.contains(cluster)) {
            covers_[cluster->name()] = {now + k_recovery_time, store.outage->what.kind};
        }
        const auto cover = covers_.find(cluster->name());
        if (cover == covers_.end() || !is_new_failure(*cluster)) {
            continue;
        }
        if (has_open_failure(cluster)) {
            hidden.try_emplace(cover->second.cause, cluster);
        } else if (cluster->has_pending_critical(Silenced::left_out)) {
            keep({"", cover->second.cause});
        }
    }
    if (store.outage) {
        const std::string& kind = store.outage->what.kind;
        add({"", kind}, {.problem = store.outage->what},
            hidden.contains(kind) || now - store.outage->since >= k_store_alert_delay);
    }
    // A cause has an alert while it hides a failure, even if the cause has ended without one.
    for (const auto& [cause, cluster] : hidden) {
        add({"", cause},
            {.problem = {cause, "",
                         cluster->name() + " has not recovered after an outage of " + store.name +
                             ". " + sentence(find_failure(*cluster)->what),
                         Severity::critical}},
            true);
    }
}

/// Returns true if so many clusters are failing that they have this alert, or may get it.
bool Alerts::add_many_clusters(const StoreState& store, WallTime now) {
    const Cause cause{"", std::string(k_many_clusters)};
    const bool was_firing = before_.contains(cause);
    // The alert can be one of an earlier run.
    many_failed_at_ = was_firing && many_failed_at_ != WallTime() ? many_failed_at_ : now;
    std::vector<const WatchedCluster*> failing;
    std::ranges::copy_if(store.clusters, std::back_inserter(failing), [&](const auto* cluster) {
        const TimedProblem* failure = find_failure(*cluster);
        if (failure == nullptr || failure->since > many_failed_at_ + k_max_spread) {
            return false;
        }
        const auto cover = covers_.find(cluster->name());
        return is_new_failure(*cluster) &&
               (cover == covers_.end() || cover->second.cause == cause.name);
    });
    const std::size_t many =
        was_firing ? k_min_shared
                   : std::clamp((store.clusters.size() + 1) / 2, k_min_shared, k_always_shared);
    if (std::cmp_greater_equal(std::ranges::count_if(failing, has_open_failure), many)) {
        add(cause,
            {.problem = {cause.name, "",
                         std::to_string(failing.size()) + " of " +
                             std::to_string(store.clusters.size()) + " clusters of " + store.name +
                             " have failed together. Check their DCS, hosts and network",
                         Severity::critical}},
            true);
        for (const WatchedCluster* cluster : failing) {
            covers_[cluster->name()] = {now + k_recovery_time, cause.name};
        }
    }
    return !was_firing && failing.size() >= many;
}

void Alerts::add_critical(const WatchedCluster& cluster, bool may_be_shared, WallTime now) {
    const std::string name = cluster.name();
    const bool has_split = std::ranges::any_of(cluster.problems(), [](const TimedProblem& problem) {
        return problem.is_critical() && is_split_brain(problem.what);
    });
    for (const TimedProblem& problem : cluster.problems()) {
        if (!problem.is_critical() || problem.is_silenced()) {
            continue;
        }
        no_warning_until_[name] = now + k_recovery_time;
        if (patroni::report::is_shared_with_upstream(cluster.status(), problem.what)) {
            continue;  // That cluster has the alert.
        }
        Alert alert = alert_of(cluster, problem);
        if (const auto outage = write_outage(cluster)) {
            alert.problem.message.insert(0, since_text(*outage) + " ");
        }
        const bool waits =
            may_be_shared && now - problem.since < problem.what.hold + k_grouping_delay;
        is_split_brain(problem.what)
            ? add({name, k_split_brain}, alert, true)
            : add({name, k_writes}, alert, !covers_.contains(name) && !has_split && !waits);
    }
    // The next problem of the same incident has a delay of its own, which must not leave a gap.
    if (!cluster.has_critical(Silenced::left_out) &&
        cluster.has_pending_critical(Silenced::left_out)) {
        keep({name, k_split_brain});
        keep({name, k_writes});
    }
}

void Alerts::add_warnings(const StoreState& store, const WatchedCluster& cluster,
                          bool shares_certificate, WallTime now) {
    const bool is_recovering =
        covers_.contains(cluster.name()) || no_warning_until_.contains(cluster.name());
    for (const TimedProblem& problem : cluster.problems()) {
        if (problem.what.kind == problem_kind::store_unwritable) {
            continue;  // The DCS has one alert for all of its clusters.
        }
        if (problem.is_open() && !problem.is_critical() && !problem.is_silenced() &&
            !follows_from_member(cluster, problem.what)) {
            const auto [cause, alert] = warning_of(store, cluster, problem, shares_certificate);
            const bool is_early =
                cause.name == k_certificate && now - problem.since < k_certificate_delay;
            add(cause, alert, !is_recovering && !is_early && !cluster.is_resolved(problem));
        }
    }
}

/// An alert that was firing continues unchanged.
void Alerts::add(const Cause& cause, const Alert& alert, bool may_begin) {
    if (const auto known = before_.find(cause); known != before_.end()) {
        firing_.insert(*known);
    } else if (may_begin) {
        firing_.try_emplace(cause, alert);
    }
}

void Alerts::keep(const Cause& cause) {
    add(cause, {}, false);
}

/// False if the cluster has a critical alert of its own.
bool Alerts::is_new_failure(const WatchedCluster& cluster) const {
    return !before_.contains({cluster.name(), k_writes}) &&
           !before_.contains({cluster.name(), k_split_brain});
}

}  // namespace console
