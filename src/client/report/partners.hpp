// Which clusters replicate from each other. Nothing here does I/O.
#pragma once

#include <patroni/status.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::report {

/// A cluster, and how it is recognized later.
struct SeenCluster {
    const ClusterStatus* status;
    Partnership::Site site;
    bool is_named = false;  ///< It is from the source that the user has named as the partner.
};

/// Another cluster with the data of the cluster that is promoted or demoted.
struct Partner {
    enum class Link {
        upstream,    ///< The cluster follows it or will do so, or the user has named it.
        downstream,  ///< It follows the cluster.
        former,      ///< One of the two has followed the other before.
        unknown,     ///< It has the same system identifier, as a restored copy has too.
        other_data,  ///< The same as `upstream`, but with another system identifier.
    };
    ClusterStatus status;
    Partnership::Site site;
    Link link = Link::unknown;
};

/// It is configured as one, or its leader is a standby leader.
bool is_standby_cluster(const ClusterStatus& cluster);

/// True if `upstream` names a member of the cluster. See `cluster_settings::upstream_of`.
bool has_server(const ClusterStatus& cluster, std::string_view upstream);

/// True if the leader of `standby` is configured to replicate from `source`, or is seen doing so.
bool follows(const ClusterStatus& standby, const ClusterStatus& source);

/// Those of `others` that are related to `own`, whose upstream is or becomes `upstream`. If the
/// user has named a source, and it has only one, that is a partner.
std::vector<Partner> find_partners(const SeenCluster& own, std::string_view upstream,
                                   std::vector<SeenCluster> others,
                                   const std::vector<Partnership>& known);

/// Returns nullopt if the two are not known to replicate from each other. A primary cluster is the
/// upstream even if it is about to be demoted.
std::optional<Partnership> partnership_of(const SeenCluster& own, const Partner& partner);

/// The sites that `known` has as partners of this cluster.
std::vector<Partnership::Site> known_partners(const SeenCluster& own,
                                              const std::vector<Partnership>& known);

/// The scopes of a DCS that can have a partner of `own`, the probable ones first. There are at most
/// eight.
std::vector<std::string> related_scopes(const Discovery& found, const ClusterStatus& own,
                                        std::string_view upstream);

}  // namespace patroni::report
