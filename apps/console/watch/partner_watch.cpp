#include "console/watch/partner_watch.hpp"

#include "codec/partnerships.hpp"
#include "report/analysis/partner_problems.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::codec::site_of;

/// Twice the longest time between two polls. An older status proves nothing.
constexpr std::chrono::seconds k_max_status_age{60};

bool has_problem_of_partners(const patroni::ClusterStatus& status) {
    return std::ranges::any_of(status.problems, patroni::report::is_problem_of_partners);
}

}  // namespace

void PartnerWatch::compare(WatchedStore& store, const WatchedCluster& cluster,
                           patroni::ClusterStatus& status, patroni::WallTime now) {
    if (!status.system_identifier) {
        return;
    }
    Copies& copies = copies_[*status.system_identifier];
    const Place place{&store, {cluster.scope(), cluster.group()}};
    copies.by_scope[status.scope].insert(place);
    if (patroni::report::is_standby_cluster(status)) {
        copies.standby_clusters.insert(place);
    } else {
        copies.standby_clusters.erase(place);
    }
    const patroni::report::SeenCluster own{&status, site_of(status, store.name())};
    std::set<Place> places = possible_partners(copies, own);
    places.insert(place);
    std::vector<patroni::report::SeenCluster> seen;
    for (const auto& [other_store, name] : places) {
        const WatchedCluster& other = *other_store->clusters().at(name);
        if (other.checked_at() && now - *other.checked_at() < k_max_status_age) {
            seen.push_back({&other.status(), site_of(other.status(), other_store->name())});
        }
    }
    patroni::report::compare_with_partners(status, own.site, seen, known_);
    if (!has_problem_of_partners(status)) {
        return;
    }
    // The status of the partner may be outdated.
    for (const auto& [other_store, name] : places) {
        const WatchedCluster& other = *other_store->clusters().at(name);
        if (!other.status().partners.empty() && !has_problem_of_partners(other.status())) {
            other_store->poll_soon(other);
        }
    }
}

/// Two clusters become partners only while one of them is a standby cluster.
std::set<PartnerWatch::Place> PartnerWatch::possible_partners(
    Copies& copies, const patroni::report::SeenCluster& own) {
    std::set<Place> found;
    const auto add = [&](std::set<Place>& places) {
        std::erase_if(places,
                      [](const Place& one) { return !one.first->clusters().contains(one.second); });
        found.insert(places.begin(), places.end());
    };
    if (patroni::report::is_standby_cluster(*own.status)) {
        for (auto& [scope, places] : copies.by_scope) {
            add(places);
        }
        return found;
    }
    add(copies.standby_clusters);
    for (const auto& partner : patroni::report::known_partners(own, known_)) {
        add(copies.by_scope[partner.scope]);
    }
    return found;
}

bool PartnerWatch::forget(const WatchedStore& store, const WatchedCluster& cluster,
                          const std::string& scope) {
    return patroni::codec::remove_partner(known_, cluster.status(), store.name(), scope);
}

}  // namespace console
