#pragma once

#include "codec/roster_types.hpp"
#include "roster/placement.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patroni {

/// Where Patroni's keys can be in registrator's own etcd or Consul. The two APIs of etcd have
/// separate keys; v2 is the first.
std::vector<Seeds> stores_beside(Seeds registrator, std::string scope);

/// Patroni's own keys are often in the DCS that registrator writes to. They have the cluster of a
/// silent container, and the names that Patroni before 1.6.1 does not report. This class decides
/// when they are read: once for each container that lacks one of these facts. Only they show the
/// leader lock of such a Patroni, so they are read in every round while its holder is not listed.
class KeySearch {
public:
    /// Returns the sources to read now. `clusters` are those that matter. A change
    /// `needs_names` enough to look in every round.
    std::vector<Seeds> sources(const Seeds& registrator, const Census& polled,
                               const roster::Observations& observations,
                               const std::vector<observe::Group>& clusters, bool needs_names);
    void on_read(const Result<Discovery>& stored);

    /// True if a cluster without member keys is none of these. Any silent container can be its own.
    bool has_stopped_cluster_beside(const std::vector<RosterEntry>& members) const;

private:
    std::set<std::pair<std::string, bool>> sought_;  ///< Keys, and whether the member responded.
    std::set<std::string> stopped_;                  ///< Scopes.
};

/// The result points into `stored`.
std::vector<roster::ClusterRecords> records_of(const Discovery& stored);

}  // namespace patroni
