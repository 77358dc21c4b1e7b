#pragma once

#include "observe/observed_cluster.hpp"

#include <patroni/status.hpp>
#include <patroni/types/result.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patroni::observe {

/// The clusters of one source that have the same scope.
using Namesakes = std::vector<const ObservedCluster*>;

/// For a Monitor whose cluster was deleted and created again.
inline constexpr const char* k_replaced_cluster_remedy =
    "restart this program. Or create a new pool after forget_cluster (ForgetCluster in Go)";

bool has_no_response(const ClusterRef& cluster);

/// Returns the scope of a call that names none. `scopes` are those of the whole source. The result
/// is empty if there is no cluster, and an Error of kind `config` if there are several.
Result<std::string> only_scope(const std::set<std::string>& scopes);
/// The same for the clusters of a DCS, by their names.
Result<std::string> only_scope(const std::map<std::string, Cluster>& clusters);

/// True for the keys that a removed cluster has left. They count only if there is no other cluster.
/// A cluster whose members the client remembers may only be down.
bool is_leftover(const Cluster& cluster);

/// Returns an error if a call without a scope must not take this cluster for the only one, because
/// a running container has not shown its cluster. An unreachable one is no reason to wait, because
/// registrator keeps the keys of a dead host.
std::optional<Error> doubt_of_only_scope(const ClusterRef& cluster);
/// The same for a change that has found the cluster `scope`. An unreachable container counts too.
std::optional<Error> doubt_of_change(const StatusReport& report, const std::string& scope);

/// Returns the cluster that a user has named; see `selects_cluster`. The Error is `not_found`
/// without such a cluster, and `config` with several. Without a name, it can also be the `timeout`
/// of `doubt_of_only_scope`.
Result<ClusterStatus> select_cluster(const std::vector<ClusterStatus>& clusters,
                                     const std::string& name);

/// The same with `doubt_of_change`.
Result<ClusterStatus> select_cluster_to_change(const StatusReport& report, const std::string& name);

/// Returns the cluster itself, or one of its Citus groups. Without keys in the DCS, it is empty.
Cluster pick_cluster(std::vector<Cluster> clusters, const std::string& scope,
                     std::optional<int> group);

/// Returns a text if `other` has the same name, and was passed over because it does not respond.
std::string namesake_warning(const ClusterRef& chosen, const ClusterRef& other);

/// Lists scopes for a message. A source can have thousands.
std::string some_scopes(std::vector<std::string> scopes);

/// Decides which cluster of a scope a Monitor follows, if no DCS says so. The first choice is
/// final. Only the cluster's own members can give it a new system identifier, as after
/// `pg_upgrade`.
class ClusterChoice {
public:
    /// Without an identifier, the source must at first have only one cluster of the scope.
    explicit ClusterChoice(std::string system_identifier = {})
        : identifier_(std::move(system_identifier)) {}

    /// Returns nullptr if none of them is the chosen cluster.
    const ObservedCluster* choose(const Namesakes& clusters);

    /// Empty before the choice.
    const std::string& system_identifier() const noexcept { return identifier_; }
    /// Why there is no choice, although the scope exists.
    const std::optional<Error>& refusal() const noexcept { return refusal_; }
    /// The text of `refusal`, or the `namesake_warning` of the first choice. Usually empty.
    const std::string& remark() const noexcept { return refusal_ ? refusal_->message : warning_; }
    /// True if no member of the chosen cluster responds, and another one has had its scope.
    bool is_outlived() const noexcept { return is_outlived_; }
    /// True if its own members report a new identifier that may still be accepted.
    bool may_be_upgraded() const noexcept { return may_be_upgraded_; }
    /// True if the cluster with this identifier can never be chosen.
    bool is_excluded(const std::string& system_identifier) const {
        return excluded_.contains(system_identifier);
    }

private:
    const ObservedCluster* choose_first(const Namesakes& clusters);
    const ObservedCluster* choose_again(const Namesakes& clusters);
    bool is_own(const MemberHealth& member) const;
    bool may_be_own(const ObservedCluster& cluster) const;
    bool has_only_own_members(const ObservedCluster& cluster) const;
    void note_members(const ObservedCluster& chosen, const Namesakes& clusters);

    std::string identifier_;
    std::optional<Error> refusal_;
    std::string warning_;
    bool is_outlived_ = false;
    bool may_be_upgraded_ = false;
    std::set<std::string> members_;   ///< The keys of its own members.
    std::set<std::string> excluded_;  ///< System identifiers.
};

}  // namespace patroni::observe
