#include "console/watch/partner_watch.hpp"

#include "codec/partnerships.hpp"
#include "topology/analysis/partner_problems.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::codec::site_of;

/// Twice the longest time between two polls. An older status proves nothing.
constexpr std::chrono::seconds k_max_status_age{60};

bool has_problem_of_partners(const patroni::ClusterStatus& status) {
    return std::ranges::any_of(status.problems, patroni::topology::is_problem_of_partners);
}

}  // namespace

void PartnerWatch::compare(WatchedStore& store, const WatchedCluster& cluster,
                           patroni::ClusterStatus& status, patroni::WallTime now) {
    if (!status.system_identifier) {
        return;
    }
    std::set<Place>& places = places_[*status.system_identifier];
    places.insert({&store, {cluster.scope(), cluster.group()}});
    std::erase_if(places,
                  [](const Place& one) { return !one.first->clusters().contains(one.second); });
    std::vector<patroni::topology::SeenCluster> copies;
    for (const auto& [other_store, name] : places) {
        const WatchedCluster& other = *other_store->clusters().at(name);
        if (other.checked_at() && now - *other.checked_at() < k_max_status_age) {
            copies.push_back({&other.status(), site_of(other.status(), other_store->name())});
        }
    }
    patroni::topology::compare_with_partners(status, site_of(status, store.name()), copies, known_);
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

bool PartnerWatch::forget(const WatchedStore& store, const WatchedCluster& cluster,
                          const std::string& scope) {
    return patroni::codec::remove_partner(known_, cluster.status(), store.name(), scope);
}

}  // namespace console
