#pragma once

#include "codec/roster_types.hpp"
#include "observe/observed_cluster.hpp"
#include "roster/merge.hpp"

#include <patroni/status.hpp>
#include <patroni/types/result.hpp>

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::roster {

/// What a client remembers about the members of one source: those that the source lists, and for a
/// day those that it no longer does.
///
/// A round of requests works on its own copy. It starts with `known`, applies roster/listing and
/// roster/placement, and ends with `remember`. A watch of the DCS calls `on_cluster` instead.
///
/// No I/O and no clock. Thread-safe.
class Roster {
public:
    /// With a scope, the containers of other clusters are packed. Only `known` shows them then.
    explicit Roster(RosterState known = {}, std::string scope = {});

    RosterState known() const;
    /// The same for a call about one cluster of registrator: the others are packed.
    RosterState known_for(const std::string& scope) const;
    /// What a round needs that reads only this cluster from a DCS.
    RosterState known_cluster(const std::string& scope) const;
    /// The containers that a round for this cluster queries, if it can do without a listing of
    /// registrator: the last one is recent for its size, and all of the cluster have responded.
    std::optional<RosterState> recently_listed(const std::string& scope, WallTime now) const;
    Members members_of(const std::string& scope) const;
    /// Those of a cluster that the source no longer lists, including the forgotten ones.
    Members missing(const std::string& scope) const;
    std::vector<std::string> scopes() const;
    /// It changes whenever a container may have changed.
    std::uint64_t version() const;
    KnownStore store() const;
    /// The last known dynamic configuration; null: unknown.
    Value config_of(const std::string& scope) const;

    /// Adds the result of a round, or of another roster.
    void remember(RosterState found);
    /// The same for a round that has read only this cluster from a DCS, with its groups of Citus.
    void remember_cluster(const std::string& scope, RosterState found);
    /// Notes which members can be forgotten, and which promotions are due. With a scope, the report
    /// is only about that cluster.
    void on_report(const StatusReport& report, const std::string& scope = {});
    /// The same for a Monitor, which makes no report.
    void on_observed(const std::vector<observe::ObservedCluster>& clusters);
    void on_cluster(const Cluster& cluster, WallTime now);
    void on_cluster_removed(const std::string& scope);
    /// The same, but its leftover containers stay as forgotten ones. Without an entry, the next
    /// listing would bring them back as new containers of any cluster.
    void on_cluster_forgotten(const std::string& scope, WallTime now);

    /// See `Client::forget_member`.
    Result<bool> forget(std::string_view name, std::string_view scope, WallTime now);
    /// See `Client::forget_cluster`.
    bool forget_cluster(std::string_view scope, WallTime now);
    /// Forgets a member by its scope and its name in the DCS, even if it was never listed.
    void forget_in_dcs(const std::string& name, const std::string& scope, WallTime now);

private:
    void add_absent(const observe::ClusterRef& cluster);
    void set(RosterState known);
    void find_shared_scopes();
    void on_change();
    RosterState copy_of_all() const;
    RosterState copy_of_cluster(const std::string& scope) const;
    std::size_t size() const;
    RosterEntry& entry_of(const std::string& name, const std::string& scope, WallTime now);

    std::string scope_;
    mutable std::mutex mutex_;
    std::uint64_t version_ = 0;
    RosterState facts_;  ///< All but the members.
    std::map<std::string, Members> by_scope_;
    /// Their containers can be in any cluster, or are partners of another one.
    std::set<std::string> shared_scopes_;
    /// The members of `packed_version_`, for `known_for`.
    mutable RosterState packed_;
    mutable std::uint64_t packed_version_ = 0;
    /// Members without a response in the last report, which have their name from Patroni.
    Members absent_;
};

}  // namespace patroni::roster
