#include "monitor/cluster_table.hpp"

#include "base/clock.hpp"
#include "base/cluster_name.hpp"
#include "base/wall_now.hpp"

#include <algorithm>

namespace patroni::monitor {
namespace {

template <class Clusters>
const typename Clusters::value_type* find_in(const Clusters& clusters, const std::string& scope,
                                             std::optional<int> group) {
    if (clusters.empty()) {
        return nullptr;
    }
    const std::string& first = clusters.begin()->first.first;
    if (scope.empty() && first != clusters.rbegin()->first.first) {
        return nullptr;
    }
    const std::string& wanted = scope.empty() ? first : scope;
    const auto found = clusters.lower_bound({wanted, group});
    const bool matches = found != clusters.end() && found->first.first == wanted &&
                         (!group || found->first.second == group);
    return matches ? &*found : nullptr;
}

}  // namespace

std::string text_of(const Name& name) {
    return ClusterName{name.first, name.second}.text();
}

Name name_of(const std::string& text, const Seeds& source) {
    if (!is_store(source.kind) || text == source.scope) {
        return {text, std::nullopt};
    }
    ClusterName name = ClusterName::parse(text);
    return {std::move(name.scope), name.group};
}

WatchedCluster& ClusterTable::entry(const Name& name) {
    auto found = clusters_.find(name);
    if (found == clusters_.end()) {
        found = clusters_.emplace(name, make_(name)).first;
        set_leftover(name, false);
    }
    found->second->live.set_clock(wall_now(), steady_now());
    return *found->second;
}

WatchedCluster* ClusterTable::find(const std::string& scope, std::optional<int> group) const {
    const auto* found = find_in(clusters_, or_implied(scope), group);
    return found != nullptr ? found->second.get() : nullptr;
}

std::set<std::string> ClusterTable::scopes() const {
    std::set<std::string> scopes;
    for (const auto& [name, cluster] : clusters_) {
        scopes.insert(name.first);
    }
    return scopes;
}

const std::string& ClusterTable::or_implied(const std::string& scope) const {
    if (!scope.empty()) {
        // Each commit comes here, so it makes no copy. No caller keeps the result.
        return scope;  // NOLINT(bugprone-return-const-ref-from-parameter)
    }
    const bool has_one = !live_.empty() && live_.begin()->first == live_.rbegin()->first;
    return default_scope_.empty() && has_one ? live_.begin()->first : default_scope_;
}

void ClusterTable::set_leftover(const Name& name, bool is_leftover) {
    const std::lock_guard lock(mutex_);
    if (is_leftover) {
        live_.erase(name);
    } else {
        live_.insert(name);
    }
}

void ClusterTable::remove(const Name& name) {
    clusters_.erase(name);
    const std::lock_guard lock(mutex_);
    live_.erase(name);
    newest_.erase(name);
}

void ClusterTable::forget(const std::string& scope) {
    if (resolve("") == scope) {
        interests_.erase("");
    }
    interests_.erase(scope);
    std::erase_if(choices, [&](const auto& entry) { return entry.first.first == scope; });
    for_each_of(scope, [this](const Name& name, WatchedCluster&) { remove(name); });
}

void ClusterTable::clear() {
    clusters_.clear();
    const std::lock_guard lock(mutex_);
    live_.clear();
    newest_.clear();
}

void ClusterTable::for_each(const Visitor& visit) {
    std::vector<Name> names;
    for (const auto& [name, cluster] : clusters_) {
        names.push_back(name);
    }
    visit_each(names, visit);
}

void ClusterTable::for_each_of(const std::string& scope, const Visitor& visit) {
    const auto* first = find_in(clusters_, or_implied(scope), std::nullopt);
    if (first == nullptr) {
        return;
    }
    std::vector<Name> names;
    for (auto next = clusters_.find(first->first);
         next != clusters_.end() && next->first.first == first->first.first; ++next) {
        names.push_back(next->first);
    }
    visit_each(names, visit);
}

void ClusterTable::visit_each(const std::vector<Name>& names, const Visitor& visit) {
    for (const Name& name : names) {
        if (contains(name)) {
            visit(name, entry(name));
        }
    }
}

std::string ClusterTable::resolve(const std::string& scope) const {
    if (!scope.empty()) {
        return scope;
    }
    const auto* usual = find_in(clusters_, or_implied(""), std::nullopt);
    return usual != nullptr ? usual->first.first : default_scope_;
}

void ClusterTable::set_default_scope(const std::string& scope) {
    const std::lock_guard lock(mutex_);
    default_scope_ = scope;
}

bool ClusterTable::add_interest(const std::string& scope, requests::Interest interest) {
    has_selection_ = has_selection_ || interest.is_selected;
    requests::Interest& known = interests_[scope];
    const requests::Interest before = std::exchange(known, known | interest);
    return known != before;
}

requests::Interest ClusterTable::interest_in(const Topology& cluster) const {
    const auto stated_for = [this](const std::string& scope) {
        const auto found = interests_.find(scope);
        return found != interests_.end() ? found->second : requests::Interest();
    };
    requests::Interest interest = stated_for(cluster.scope);
    const auto* usual = find_in(clusters_, or_implied(""), std::nullopt);
    if (usual != nullptr && usual->first.first == cluster.scope) {
        interest = interest | stated_for("") | requests::Interest{.is_selected = true};
    }
    if (interest.is_selected) {
        return interest | requests::Interest{.is_observed = observes_all_};
    }
    // A program that selects nothing can only want the topologies. One that selects must not turn
    // to the members of all clusters when the DCS fails.
    return interest | requests::Interest{.is_observed = !has_selection_ ||
                                                        (observes_all_ && !cluster.store_lost)};
}

void ClusterTable::publish(const routing::LiveCluster& cluster) {
    const auto& now = cluster.topology();
    const std::lock_guard lock(mutex_);
    newest_[{now->scope, now->group}] = {now, WritePermission(cluster)};
}

requests::Duration ClusterTable::write_permission(const std::string& scope,
                                                  std::optional<int> group) const {
    const auto* found = find_in(newest_, or_implied(scope), group);
    return (found != nullptr ? found->second.permission : WritePermission()).from_now();
}

bool ClusterTable::has_lost_write_permission(const std::string& scope,
                                             std::optional<int> group) const {
    const std::lock_guard lock(mutex_);
    const auto* found = find_in(newest_, or_implied(scope), group);
    return found != nullptr && last_renewal_ && !found->second.permission.is_valid(*last_renewal_);
}

void ClusterTable::renew_write_permissions() {
    const std::lock_guard lock(mutex_);
    last_renewal_ = Renewal::now();
}

std::shared_ptr<const Topology> ClusterTable::topology(const std::string& scope,
                                                       std::optional<int> group) const {
    const std::lock_guard lock(mutex_);
    const auto* found = find_in(newest_, or_implied(scope), group);
    return found != nullptr ? found->second.cluster : nullptr;
}

}  // namespace patroni::monitor
