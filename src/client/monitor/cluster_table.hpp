#pragma once

#include "monitor/watched_cluster.hpp"
#include "monitor/write_permission.hpp"
#include "observe/cluster_choice.hpp"

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patroni::monitor {

using Name = std::pair<std::string, std::optional<int>>;  ///< Scope and Citus group.

/// As in a report or in the roster.
std::string text_of(const Name& name);
/// The reverse. Only a DCS has the group of Citus.
Name name_of(const std::string& text, const Seeds& source);

/// The clusters of a Monitor, and what its program uses of them. An empty scope means the default
/// cluster: the one that a selection without a scope has used, or else the only one. Leftover keys
/// count only if there is no other cluster.
class ClusterTable {
public:
    using Factory = std::function<std::unique_ptr<WatchedCluster>(const Name&)>;

    explicit ClusterTable(Factory make) : make_(std::move(make)) {}

    /// Creates the cluster if it is new.
    WatchedCluster& entry(const Name& name);
    bool contains(const Name& name) const { return clusters_.contains(name); }
    bool empty() const noexcept { return clusters_.empty(); }
    /// Without a group it returns the Citus coordinator. nullptr: none matches, or several do.
    WatchedCluster* find(const std::string& scope, std::optional<int> group) const;
    std::set<std::string> scopes() const;
    void set_leftover(const Name& name, bool is_leftover);
    void remove(const Name& name);
    /// Removes the clusters of this scope, with their choices and interests.
    void forget(const std::string& scope);
    void clear();

    using Visitor = std::function<void(const Name&, WatchedCluster&)>;
    /// The visitor may add and remove clusters.
    void for_each(const Visitor& visit);
    void for_each_of(const std::string& scope, const Visitor& visit);

    const std::string& default_scope() const noexcept { return default_scope_; }
    /// Replaces an empty scope with that of the default cluster, if there is one.
    std::string resolve(const std::string& scope) const;
    /// It never changes after that, even if the cluster is removed.
    void set_default_scope(const std::string& scope);

    /// Returns false if nothing has changed.
    bool add_interest(const std::string& scope, requests::Interest interest);
    /// For a program that listens to the events of all clusters.
    void set_observes_all(bool observes_all) { observes_all_ = observes_all; }
    bool has_selection() const noexcept { return has_selection_; }
    requests::Interest interest_in(const Topology& cluster) const;

    void publish(const routing::LiveCluster& cluster);
    /// Thread-safe.
    std::shared_ptr<const Topology> topology(const std::string& scope,
                                             std::optional<int> group) const;
    /// See `WritePermission::from_now`.
    requests::Duration write_permission(const std::string& scope, std::optional<int> group) const;
    /// False while the cluster has never had a permission. Thread-safe.
    bool has_lost_write_permission(const std::string& scope, std::optional<int> group) const;
    void renew_write_permissions();
    /// nullopt before the first renewal.
    const std::optional<Renewal>& last_renewal() const noexcept { return last_renewal_; }

    /// Without a DCS, a choice outlives its cluster, so that no other one takes its place.
    std::map<Name, observe::ClusterChoice> choices;

private:
    struct Published {
        std::shared_ptr<const Topology> cluster;
        WritePermission permission;
    };

    /// Replaces an empty scope with the default one, or with the only one that is not leftover.
    const std::string& or_implied(const std::string& scope) const;
    void visit_each(const std::vector<Name>& names, const Visitor& visit);

    Factory make_;
    std::map<Name, std::unique_ptr<WatchedCluster>> clusters_;
    std::map<std::string, requests::Interest> interests_;  ///< By scope.
    bool observes_all_ = false;
    bool has_selection_ = false;

    mutable std::mutex mutex_;  ///< For the fields below. Only the loop writes them.
    std::string default_scope_;
    std::set<Name> live_;  ///< All clusters that are not leftover.
    std::map<Name, Published> newest_;
    std::optional<Renewal> last_renewal_;
};

}  // namespace patroni::monitor
